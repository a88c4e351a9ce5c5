// Goal: no lease read is stale under any fault of the simulator: crashes, lost disks, cuts, pauses, changes to the members and
// the window, snapshots, hung disks, forged replays, and clocks that jump or run at any rate. Only the wall clock is correct.
// Method: leaders read all the time. A read must see every round that any node knew to be committed when the read began, and the
// simulator checks that reads and appends together are linearizable.
import type { PaxakosNode } from '@paxakos/core';
import { campaign } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { masterLeases } from '../../src/index.ts';

test('H23: masterLeases: lease reads are served under all faults, and none is stale', async (t) => {
  const seen = { served: 0, refused: 0 };
  let nodes = new Set<PaxakosNode>();
  const { failures, coverage } = await campaign({
    seeds: seedCount(12, 2),
    requires: [],
    consistencies: ['lease', 'laxLease', 'linearizable'],
    onResult() {
      nodes = new Set();
      return true;
    },
    decorate: (builder, { worldMs }) =>
      builder.with(masterLeases({ leaseMs: 250, driftMax: 0.1, measuresDrift: false, wallClock: worldMs })),
    drive(node, { clock, reportViolation, signal }) {
      nodes.add(node as never);
      signal.addEventListener('abort', () => nodes.delete(node as never));
      const look = (): void => {
        if (signal.aborted) return;
        clock.after(7, look);
        if (node.status !== 'leading') return;
        for (const consistency of ['lease', 'laxLease'] as const) {
          const floor = Math.max(...[...nodes].map(({ committed }) => committed));
          node
            .read((_, round) => round, { consistency })
            .then(
              (round) => {
                seen.served += 1;
                if (round < floor)
                  reportViolation(`${consistency}: saw round ${round}, but not the committed round ${floor}`);
              },
              () => {
                seen.refused += 1;
              },
            );
        }
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => ({ seed, violation })),
    [],
  );
  t.true(
    seen.served > coverageFloor(3_000) && (coverage.get('read: lease') ?? 0) > coverageFloor(10),
    JSON.stringify([seen, [...coverage].filter(([name]) => name.startsWith('read'))]),
  );
});
