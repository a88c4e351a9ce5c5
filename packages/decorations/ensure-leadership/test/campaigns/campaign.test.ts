// Goal: `ensureLeadership` breaks nothing under any fault, and the cluster has a leader soon after the faults end. Method:
// simulated clusters; every node checks every 20 ms whether there is a leader.
import type { PaxakosNode } from '@paxakos/core';
import { campaign } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { ensureLeadership } from '../../src/index.ts';

const intervalMs = 400;

type Seen = Pick<PaxakosNode, 'status' | 'participation' | 'members'>;

/** Returns true if the nodes that follow or lead are a majority of the voters, according to each of their member lists. */
const isAble = (nodes: ReadonlyMap<string, Seen>): boolean => {
  const able = [...nodes].filter(
    ([, { status, participation }]) =>
      participation.type === 'active' && (status === 'following' || status === 'leading'),
  );
  return (
    able.length > 0 &&
    able.every(([, { members }]) => {
      const voters = members.all.filter(({ votes }) => votes !== false);
      return voters.filter(({ id }) => able.some(([name]) => name === id)).length * 2 > voters.length;
    })
  );
};

test('ensureLeadership: a cluster has a leader within two intervals after all faults have ended', async (t) => {
  let nodes = new Map<string, Seen>();
  let quietFrom: number | undefined;
  const seen = { attempts: 0, quiet: 0, looks: 0 };
  const { failures } = await campaign({
    seeds: seedCount(12, 6),
    requires: [],
    decorate: (builder) => builder.with(ensureLeadership({ intervalMs })),
    onResult: () => {
      nodes = new Map();
      quietFrom = undefined;
      return true;
    },
    drive(node, { clock, id, isHealed, reportViolation, signal, worldMs }) {
      nodes.set(id, node);
      signal.addEventListener('abort', () => {
        if (nodes.get(id) === node) nodes.delete(id);
      });
      const startedAt = clock.now();
      let attempts = 0;
      const look = (): void => {
        if (signal.aborted) return;
        seen.looks += 1;
        const { ensureLeadership: ensuring } = node;
        if (ensuring.attempts > (clock.now() - startedAt) / intervalMs)
          reportViolation(`${id} tried to lead ${ensuring.attempts} times in ${clock.now() - startedAt} ms`);
        seen.attempts += ensuring.attempts - attempts;
        attempts = ensuring.attempts;
        const leads = [...nodes.values()].some(({ status }) => status === 'leading');
        if (leads || !isHealed() || !isAble(nodes)) quietFrom = undefined;
        else quietFrom ??= worldMs();
        if (quietFrom !== undefined) seen.quiet += 1;
        if (worldMs() - (quietFrom ?? worldMs()) > intervalMs * 2)
          reportViolation(`nobody has led for ${worldMs() - (quietFrom ?? 0)} ms`);
        clock.after(20, look);
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => ({ seed, violation })),
    [],
  );
  t.true(seen.attempts > coverageFloor(20) && seen.quiet > 0, JSON.stringify(seen));
});
