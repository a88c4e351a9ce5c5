// Goal: members can revoke the lock of a client of the previous release (H26). Method: the recorded client and the members of the working
// tree share a network in memory and a virtual clock.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { memoryNetwork } from '@paxakos/core/memory';
import { seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { startNode } from 'paxakos';
import { importPrevious } from '../../releases/releases.mjs';

const durationMs = 6_000;
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const scratch = mkdtempSync(join(tmpdir(), 'paxakos-revoke-'));
const { connect } = await importPrevious(scratch);
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

async function startCluster() {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view(), random: seeded(1) });
  const partsOf = (id, seed) => ({
    id,
    members,
    transport: network.transport(id),
    clock: clock.view(),
    random: seeded(seed),
  });
  const [node] = await Promise.all(
    members.map(({ id }, at) => startNode({ ...partsOf(id, at), storage: false, locks: true, logger: false })),
  );
  await clock.pass(5_000);
  const parts = { ...partsOf('old', 9), locks: { durationMs, label: 'old' } };
  return { clock, network, node, client: await clock.run(connect(parts)), clientClock: parts.clock };
}

const faults = {
  runs: () => {},
  'is cut off': ({ network }) => network.cut('old'),
  'is paused': ({ network, clientClock }) => {
    network.pause('old');
    clientClock.freeze();
  },
};

for (const [fault, begin] of Object.entries(faults))
  test.serial(
    `H26: a client of the previous release that ${fault} loses a revoked lock before the next holder gets it`,
    async (t) => {
      const cluster = await startCluster();
      const { clock, node, client } = cluster;
      const [held, other] = await clock.run(Promise.all([client.locks.take('x'), client.locks.take('other')]));
      const overlaps = node.locks.take('x').then(() => held.isHeld);
      await clock.pass(1_000);
      begin(cluster);
      const from = clock.now;
      t.like(await clock.run(node.locks.revoke('x')), [{ label: 'old', ageMs: 1_000, token: held.token }]);
      t.false(await clock.run(overlaps));
      t.true(clock.now - from < durationMs + 2_000, `${clock.now - from} ms`);
      t.deepEqual([held.signal.aborted, other.isHeld], [true, fault === 'runs']);
    },
  );
