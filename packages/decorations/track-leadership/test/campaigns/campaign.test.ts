// Goal: both views of `trackLeadership` are consistent under every fault. Method: simulated clusters; each view is checked on every
// change, and every 20 ms.
import type { PaxakosNode } from '@paxakos/core';
import { campaign } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { type LeadershipView, type TrackLeadership, trackLeadership } from '../../src/index.ts';
import { compareNumbers } from '../../src/leadership-ranges.ts';

type Tracked = Pick<PaxakosNode, 'id' | 'status' | 'committed'> & { readonly trackLeadership: TrackLeadership };

const rangesMax = 4;

/** Returns the first problem of a view, if any. */
function problemOf(node: Tracked, view: LeadershipView): string | undefined {
  const { ranges, leader, isSuspended } = view;
  const isClear = node.status === 'following' || node.status === 'leading';
  if (isSuspended === isClear) return `isSuspended is ${isSuspended}, but the status is ${node.status}`;
  if (isSuspended && (ranges.length > 0 || leader !== undefined)) return 'a suspended view names a leader';
  if (ranges.length > rangesMax) return `${ranges.length} ranges`;
  for (const [index, range] of ranges.entries()) {
    const next = ranges[index + 1];
    if (range.to !== undefined && range.to < range.from) return `an empty range of ${range.leader}`;
    if (range.number.node !== range.leader) return `the range of ${range.leader} has a number of ${range.number.node}`;
    if (view.leaderOf(range.from) !== range.leader) return `leaderOf(${range.from}) is not ${range.leader}`;
    if (next === undefined) continue;
    if (range.to === undefined || range.to >= next.from) return `ranges overlap at ${next.from}`;
    if (compareNumbers(range.number, next.number) >= 0) return `numbers do not ascend at ${next.from}`;
  }
  const last = ranges.at(-1);
  if (leader !== undefined && leader !== last?.leader) return `${leader} leads, but not in the last range`;
  return undefined;
}

test('trackLeadership: under all faults, ranges ascend without overlap, and a leading node always names a leader', async (t) => {
  const seen = { changes: 0, leading: 0, agreed: 0, looks: 0 };
  const { failures } = await campaign({
    seeds: seedCount(8, 2),
    requires: [],
    decorate: (builder) => builder.with(trackLeadership({ rangesMax })),
    drive(node, { clock, reportViolation, signal }) {
      const { lax, strict } = node.trackLeadership;
      const look = (): void => {
        for (const [name, view] of Object.entries({ lax, strict })) {
          const problem = problemOf(node, view);
          if (problem !== undefined) reportViolation(`${node.id}, ${name}: ${problem}`);
        }
      };
      for (const view of [lax, strict]) {
        view.onChange(() => {
          seen.changes += 1;
          look();
        });
      }
      const poll = (): void => {
        if (signal.aborted) return;
        look();
        seen.looks += 1;
        if (node.status === 'leading') {
          seen.leading += 1;
          // The view may name a different node, because this node may have seen a greater coordination number since it began to
          // lead.
          const isMember = node.members.all.some(({ id }) => id === node.id);
          if (strict.leader === undefined && isMember) reportViolation(`${node.id} leads, but names no leader`);
        }
        if (strict.leader !== undefined && strict.leader === lax.leader) seen.agreed += 1;
        clock.after(20, poll);
      };
      poll();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => ({ seed, violation })),
    [],
  );
  t.true(Math.min(seen.changes, seen.leading, seen.agreed) > coverageFloor(100), JSON.stringify(seen));
});
