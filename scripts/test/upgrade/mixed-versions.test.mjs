// Goal: users can upgrade or downgrade the nodes of a cluster one at a time (H41). Method: run the packages of the previous release and the
// tarballs of the working tree in one cluster of real processes. Members and clients append entries, take a lock and change a map all the
// time. Each release must read the log, the snapshots and the messages of the other release, and nodes of both releases must be able to
// lead. `npm run test:upgrade -- COMMIT` builds that commit, and runs it instead of the previous release.
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newKey } from '@paxakos/authenticated';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { archivePackages, buildCommit } from '../../releases/build-commit.mjs';
import { installRelease, previousFormatMax, previousPath } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';
import { MixedCluster } from './mixed-cluster.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-upgrade-'));
const commit = process.env.PAXAKOS_UPGRADE_FROM;
const former = { name: commit ?? 'the previous release', folder: join(scratch, 'former') };
const present = { name: 'the working tree', folder: join(scratch, 'present') };
/** Writes no newer format than the previous release even if all members read it, so that the way back stays open. */
const reversible = { ...present, env: { FORMAT_MAX: `${previousFormatMax}` } };

test.before('both releases can be installed', async () => {
  const archive = commit === undefined ? previousPath('packages.tar.br') : join(scratch, 'packages.tar.br');
  if (commit !== undefined) archivePackages(buildCommit(commit, scratch), archive);
  installRelease(archive, former.folder);
  await installWorkingTree(present.folder);
  for (const { folder } of [former, present])
    copyFileSync(join(root, 'scripts/test/upgrade/upgrade-node.mjs'), join(folder, 'upgrade-node.mjs'));
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

/** Replaces the release of each member, one member at a time, under load. */
async function roll(cluster, from, to) {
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
}

/** Returns each member to a release with its own disk, which the other release has written since. */
async function rollBack(cluster, to) {
  await cluster.restart('a', to);
  await cluster.restart('b', to, { isCrash: true });
  await cluster.restart('c', to);
  await cluster.everyoneLeads();
}

/** Founds a cluster with the release `first`, and starts a client of each release. */
async function foundedCluster(t, first, key) {
  const cluster = new MixedCluster(t, key);
  await cluster.startAll(first);
  await cluster.startClients(former, present);
  await cluster.everyoneLeads();
  return cluster;
}

/** Checks that no acknowledged change is missing, and that all members have applied each entry once, in the same order. */
async function assertNothingIsLost(t, cluster) {
  const { states, appended, counted } = await cluster.finish();

  const [first] = states;
  for (const { ids = first.ids, holders } of states) {
    t.deepEqual(ids, first.ids);
    t.deepEqual(holders, ['old-client', 'new-client']);
  }
  const applied = new Set(first.ids);
  t.is(applied.size, first.ids.length);
  t.deepEqual(
    appended.filter((id) => !applied.has(id)),
    [],
  );
  t.is(new Set(counted).size, counted.length, 'no two holders of the lock have written the same value');
  t.true(first.counter >= Math.max(...counted));
  t.log(`${appended.length} entries were appended, and the counter was raised ${counted.length} times`);
}

test.serial('H41: a cluster rolls from the previous release under load, and back, and forward again', async (t) => {
  const cluster = await foundedCluster(t, former, newKey());
  await roll(cluster, former, reversible);
  await rollBack(cluster, former);
  // The members switch to the newer formats with the last restart, and the old client goes on.
  await cluster.restart('c', present);
  await cluster.restart('b', present);
  await cluster.nextTick();
  await cluster.restart('a', present);
  await cluster.nextTick();
  await cluster.everyoneLeads();
  await assertNothingIsLost(t, cluster);
});

test.serial('H41: both releases go on working while a member is down and another one restarts', async (t) => {
  const cluster = await foundedCluster(t, former);
  await cluster.restart('a', present);
  await cluster.restartWhileDown('c', 'b', [former, present]);
  await assertNothingIsLost(t, cluster);
});

if (isVerifying)
  test.serial('H41: a cluster that this release has founded can be downgraded under load', async (t) => {
    const cluster = await foundedCluster(t, reversible);
    await roll(cluster, reversible, former);
    await assertNothingIsLost(t, cluster);
  });
