// Goal: users can upgrade or downgrade the nodes of a cluster one at a time (H41). Method: pack the packages of the working tree and of an
// earlier commit. Run both releases in one cluster of real processes while entries are appended. Each release must read the log, the
// snapshots and the messages of the other release, and nodes of both releases must be able to lead. `npm run test:upgrade -- COMMIT`
// chooses the earlier commit.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { formatDifferences } from './format-differences.mjs';
import { MixedCluster } from './mixed-cluster.mjs';
import { packCommit, packWorkspace } from './pack-commit.mjs';

const commit = process.env.PAXAKOS_UPGRADE_FROM ?? 'HEAD~1';
const scratch = mkdtempSync(join(tmpdir(), 'paxakos-upgrade-'));
const former = { name: `commit ${commit.slice(0, 9)}`, folder: '' };
const present = { name: 'the working tree', folder: '' };

test.before('both releases can be packed', async (t) => {
  t.timeout(600_000);
  former.folder = await packCommit(t, commit, join(scratch, 'former'));
  present.folder = await packWorkspace(t, root, join(scratch, 'present'));
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

/** Replaces the release of each node, one node at a time, while all nodes append entries. */
async function roll(t, from, to) {
  const hasTcp = existsSync(join(former.folder, 'node_modules/@paxakos/transport-tcp'));
  const cluster = new MixedCluster(t, hasTcp ? 'tcp+unix' : 'zmq+ipc');
  await cluster.startAll(from);
  await cluster.everyoneLeads();
  // The new release can start with a snapshot from the old one.
  await cluster.restart('c', to, { losesDisk: true });
  await cluster.everyoneLeads();
  // After a crash, the new release can continue with the disk of the old one.
  await cluster.restart('b', to, { isCrash: true });
  await cluster.everyoneLeads();
  // The old release can start with a snapshot from the new one.
  await cluster.restart('a', from, { losesDisk: true });
  await cluster.everyoneLeads();
  await cluster.restart('a', to);
  await cluster.everyoneLeads();
  return await cluster.finish();
}

/** Checks that no acknowledged entry is missing, and that all nodes have applied each entry once, in the same order. */
async function assertRolls(t, from, to) {
  t.timeout(600_000);
  const { states, appended } = await roll(t, from, to).catch(({ message }) => {
    t.log(message);
    t.log(formatDifferences(commit));
    t.fail(`${former.name} and ${present.name} do not work together`);
  });
  const [first, ...others] = states;
  for (const state of others) t.deepEqual(state, first);
  const applied = new Set(first);
  t.is(applied.size, first.length);
  t.deepEqual(
    appended.filter((id) => !applied.has(id)),
    [],
  );
  t.log(`${appended.length} entries were appended`);
}

test.serial('H41: the nodes of a cluster can be upgraded one at a time under load', async (t) => {
  await assertRolls(t, former, present);
});

test.serial('H41: the nodes of a cluster can be downgraded one at a time under load', async (t) => {
  await assertRolls(t, present, former);
});
