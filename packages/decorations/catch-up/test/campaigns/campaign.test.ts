// Goal: under every fault, all nodes catch up without an operator who installs snapshots. Method: simulated clusters, whose nodes
// must be up to date soon after the faults end; in many runs, they retain only a small part of the log.

import { campaign } from '@paxakos/simulator';
import { cases } from '@paxakos/testing';
import test from 'ava';
import { catchUp } from '../../src/index.ts';

const seen = { installs: 0, transfers: 0, stranded: 0, ejects: 0 };
/** The simulator accepts that a node discards its state if this is the reason. */
const ejectedOnPurpose = 'the simulation ejects the state';

/** The nodes of this run that have a state. At least one must keep its state. */
let oriented = new Map<string, () => boolean>();
let before = Number.POSITIVE_INFINITY;

const run = (from: number, seeds = 4, ejects = true) =>
  campaign({
    seeds,
    from,
    horizonMs: 5_000,
    operatorInstallsSnapshots: false,
    requires: [],
    decorate: (builder) => builder.with(catchUp({ chunkBytes: 1_024, stalledMs: 3_000, retryMsMax: 2_000 })),
    drive(node, { clock, id, isHealed, random, reportViolation, signal, worldMs }) {
      if (worldMs() < before) oriented = new Map();
      before = worldMs();
      oriented.set(id, () => !signal.aborted && (node.status === 'following' || node.status === 'leading'));
      node.on('stranded', () => {
        seen.stranded += 1;
      });
      node.on('eject', () => {
        seen.ejects += 1;
      });
      node.on('install', () => {
        seen.installs += 1;
      });
      let last = node.catchUp.progress;
      node.catchUp.onProgress((progress) => {
        if (progress !== undefined && progress.bytesReceived > progress.bytesTotal)
          reportViolation('received more bytes than the snapshot has');
        if (last !== undefined && progress === undefined) seen.transfers += 1;
        last = progress;
      });
      let idleFor = 0;
      const look = (): void => {
        if (signal.aborted) return;
        const isLost = node.status === 'disoriented' && !node.catchUp.isCatchingUp;
        idleFor = isLost ? idleFor + 1 : 0;
        if (idleFor > 3) reportViolation(`${id} has no state, and is not looking for a snapshot`);
        if (isHealed() && node.status === 'following' && node.catchUp.progress !== undefined)
          reportViolation(`${id} is up to date, but still fetches a snapshot`);
        const hasOthers = [...oriented].some(([other, isSo]) => other !== id && isSo());
        if (ejects && !isHealed() && random.chance(0.1) && hasOthers) void node.eject(ejectedOnPurpose).catch(() => {});
        clock.after(1_000, look);
      };
      look();
    },
  });

for (const from of cases([0], [4, 8]))
  test.serial(
    `catchUp: stranded nodes and nodes without a state recover without an operator (seeds from ${from})`,
    async (t) => {
      const { failures } = await run(from);
      t.deepEqual(
        failures.map(({ seed, violation }) => ({ seed, violation })),
        [],
      );
    },
  );

test.serial('catchUp: the campaign includes snapshot transfers and stranded nodes', async (t) => {
  // Few seeds strand a node, and each change to the protocol moves them. An eject often comes first.
  for (let seed = 11; seed < 80 && seen.stranded === 0; seed += 1)
    t.deepEqual((await run(seed, 1, false)).failures, []);
  t.true(seen.transfers >= 10 && seen.stranded >= 1, JSON.stringify(seen));
});
