// Goal: users can upgrade or downgrade the nodes of a cluster one at a time (H41). Method: run the recorded packages of a release and the
// tarballs of the working tree in one cluster of real processes. Members and clients append entries, take a lock and change a map all the
// time. Each release must read the log, the snapshots and the messages of the other release, and nodes of both releases must be able to
// lead. `npm run test:upgrade -- COMMIT` builds that commit, and runs it instead of the releases.
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newKey } from '@paxakos/authenticated';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { archivePackages, buildCommit } from '../../releases/build-commit.mjs';
import { installRelease } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';
import { MixedCluster } from './mixed-cluster.mjs';
import { runningReleases } from './running-releases.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-upgrade-'));
const commit = process.env.PAXAKOS_UPGRADE_FROM;
// Only an upgrade from 0.6 switches the format of tickets under load.
const archives =
  commit === undefined ? runningReleases('aac1d530') : [{ name: commit, path: join(scratch, 'packages.tar.br') }];
const withSchedules = { SCHEDULES: 'true' };
/** `formatMax` is the highest format of the entries of a release. `knownFailure` is a bug that stops its nodes, fixed since. */
const traits = {
  // A snapshot ends just after the last segment is sealed.
  e08190f3: { knownFailure: /Cannot destructure property 'number' of 'writer\.segments\[dropped\.length\]'/ },
  a4d013c6: { formatMax: 3, env: withSchedules },
  '9238eb6e': { formatMax: 3, env: withSchedules },
  '9ab94b9a': { formatMax: 4, env: withSchedules },
  '3ff7b0b6': { formatMax: 7, env: withSchedules },
  aac1d530: { formatMax: 8, env: withSchedules },
  '1e06c992': { formatMax: 9, env: withSchedules },
  '3316240c': { formatMax: 9, env: withSchedules },
  '1a6b931b': { formatMax: 9, env: withSchedules },
};
const formers = archives.map(({ name, path }, at) => ({
  name: `commit ${name}`,
  path,
  folder: join(scratch, `${at}`),
  ...traits[name],
}));
const present = { name: 'the working tree', folder: join(scratch, 'present'), env: withSchedules };
/** Writes no newer format than a release even if all members read it, so that the way back stays open. */
const reversibleTo = ({ formatMax = 1 }) => ({ ...present, env: { ...present.env, FORMAT_MAX: `${formatMax}` } });

test.before('all releases can be installed', async () => {
  if (commit !== undefined) archivePackages(buildCommit(commit, scratch), archives[0].path);
  for (const { path, folder } of formers) installRelease(path, folder);
  await installWorkingTree(present.folder);
  for (const { folder } of [...formers, present])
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

/** Founds a cluster with the release `first`, and starts a client of `former` and one of the working tree. */
async function foundedCluster(t, first, former, key) {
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

for (const former of formers) {
  const reversible = reversibleTo(former);

  test.serial(`H41: ${former.name}: the nodes of a cluster can be upgraded one at a time under load`, async (t) => {
    // CI has no downgrade, so there this cluster also covers the frames with a key.
    const cluster = await foundedCluster(t, former, former, isVerifying ? undefined : newKey());
    if (isVerifying) {
      await roll(cluster, former, reversible);
      await rollBack(cluster, former);
    }
    // The members switch to the newer formats with the last restart, and the old client goes on.
    await cluster.restart('c', present, { losesDisk: !isVerifying });
    await cluster.restart('b', present, { isCrash: !isVerifying });
    await cluster.nextTick();
    await cluster.restart('a', present);
    await cluster.nextTick();
    await cluster.everyoneLeads();
    await assertNothingIsLost(t, cluster);
  });

  if (isVerifying)
    test.serial(`H41: ${former.name}: the nodes of a cluster can be downgraded one at a time under load`, async (t) => {
      const cluster = await foundedCluster(t, reversible, former, newKey());
      await roll(cluster, reversible, former);
      await assertNothingIsLost(t, cluster);
    });
}
