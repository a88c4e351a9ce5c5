// Goal: a new member neither stops the cluster nor leaves it exposed, and all nodes say what it is doing. Method: stories that the table of
// changes does not cover, with nodes of `startNode` on a virtual clock.
import type { Health } from '@paxakos/core';
import test from 'ava';
import type { StartedNode } from '../../src/index.ts';
import { ChangingCluster, wholeLog } from '../changes/changing-cluster.ts';

const founded = (ids: string, stateBytes?: number) => new ChangingCluster(ids.split('')).found(stateBytes);
const healthOf = (cluster: ChangingCluster, id: string) => cluster.clock.run(cluster.node(id).health());
const textOf = ({ details }: Health): string =>
  details.map(({ code, message, remedy }) => `${code}: ${message}: ${remedy}`).join('\n');

for (const source of ['a snapshot', 'the log'])
  test(`P10: no write times out while a second member fetches ${source} over a narrow link`, async (t) => {
    const cluster = new ChangingCluster(['a']);
    cluster.options = {
      snapshotEveryBytes: 7_000_000,
      tuning: source === 'the log' ? {} : { recentBytesMax: 5_000_000 },
    };
    await cluster.found(8_000_000);
    await cluster.clock.run(cluster.node('a').members.add('n'));
    cluster.narrow('n', 400_000);
    cluster.keepWriting(20, 2_000);
    let installs = 0;
    (await cluster.boot('n')).on('install', () => (installs += 1));
    // If each byte travels once, the transfer takes 27 s.
    t.true(await cluster.within(40_000, () => cluster.votes('n')));
    await cluster.clock.pass(3_000);
    t.is(installs > 0, source === 'a snapshot');
    t.is(cluster.failedWrites, 0);
  });

test('P10: no write times out if a learner is promoted that lacks few rounds, but many bytes', async (t) => {
  const cluster = new ChangingCluster(['a']);
  cluster.options = { tuning: {} };
  await cluster.found();
  const { members } = cluster.node('a');
  await cluster.clock.run(members.add({ id: 'n', votes: false }));
  await cluster.boot('n');
  await cluster.clock.pass(5_000);
  cluster.kill('n');
  cluster.keepWriting(100, 10_000);
  await cluster.clock.pass(20_000);
  cluster.narrow('n', 400_000);
  await cluster.boot('n');
  await cluster.clock.run(members.promote('n'));
  await cluster.clock.pass(3_000);
  t.is(cluster.failedWrites, 0);
});

for (const order of ['before', 'after'])
  test(`P10: a replacement survives a failure after all founders have left, if the new member starts ${order} the call`, async (t) => {
    const cluster = await founded('abc');
    for (const [leaving, id] of ['ax', 'by', 'cz'] as unknown as [string, string][]) {
      await cluster.clock.run(cluster.node(id === 'x' ? 'c' : 'x').members.replace(leaving, id));
      cluster.kill(leaving);
      await cluster.boot(id, { members: cluster.running });
      await cluster.clock.until(() => cluster.votes(id));
    }
    cluster.kill('y');
    for (const id of 'xz') cluster.network.link(id, 'n').set({ bytesPerSecond: 100_000 });
    const start = () => cluster.boot('n', { members: ['x', 'z'] });
    if (order === 'before') await start();
    await cluster.clock.pass(5_000);
    await cluster.clock.run(cluster.node('x').members.replace('y', 'n'));
    if (order === 'after') await start().then(() => cluster.clock.pass(500));
    cluster.kill('z');
    cluster.keepWriting();
    t.true(await cluster.commits(60_000));
  });

for (const force of [false, true])
  test(`P10: a second replacement waits for the first new member, and says so, with force: ${force}`, async (t) => {
    const cluster = await founded('abc', 800_000);
    const { members } = cluster.node('c');
    await cluster.clock.run(members.replace('b', 'n'));
    cluster.kill('b');
    cluster.narrow('n');
    await cluster.boot('n');
    cluster.keepWriting();
    await cluster.clock.pass(500);
    await cluster.clock.run(members.replace('c', 'm', { force }));
    t.true(await cluster.commits());
    t.true(cluster.stallMs < 1_000, `${cluster.stallMs} ms`);
    t.regex(cluster.warnings.join('\n'), /a change of the members waits for .*\bn\b/);
  });

for (const ids of ['a', 'ab', 'abc'])
  test(`health: all nodes name a new member of ${ids.split('').join(', ')} that is catching up`, async (t) => {
    const cluster = await founded(ids, 800_000);
    await cluster.clock.run(cluster.node('a').members.add('n'));
    t.regex(
      textOf(await healthOf(cluster, 'a')),
      /^memberJoining: n does not vote yet, because it is new, and does not answer/,
    );
    cluster.narrow('n');
    await cluster.boot('n');
    await cluster.clock.pass(4_000);
    const own = textOf(await healthOf(cluster, 'n'));
    t.regex(own, /notVoting: .*is catching up/);
    t.notRegex(own, /members\.add|notMember/);
    for (const id of ids) {
      const health = await healthOf(cluster, id);
      t.true(health.isHealthy);
      t.regex(textOf(health), /^memberJoining: n does not vote yet, because it is catching up/);
    }
    await cluster.clock.until(() => cluster.votes('n'));
    await cluster.clock.pass(1_000);
    cluster.kill('n');
    for (const id of ids) t.notRegex(textOf(await healthOf(cluster, id)), /memberJoining/);
  });

test('P10: the versions of a member with an advance vote are known before it has joined', async (t) => {
  const cluster = new ChangingCluster(['a', 'b']);
  cluster.options = { maps: { notes: true } };
  await cluster.found();
  await cluster.clock.run(cluster.node('a').members.add('n'));
  await cluster.boot('n');
  await cluster.clock.pass(100);
  cluster.kill('n');
  for (const id of 'ab') {
    const node = cluster.node(id) as unknown as StartedNode<{ maps: { notes: number } }>;
    t.deepEqual([...node.versions.members.values()], [1, 1, 1]);
    // An expiry needs a newer format on all members.
    await cluster.clock.run(node.maps.notes.set(id, 1, { ttlMs: 1_000 }));
  }
});

test('P10: the only remaining voter gets its snapshot from a removed member', async (t) => {
  const cluster = await founded('abc');
  cluster.kill('c');
  for (const id of 'xyz') await cluster.clock.run(cluster.put('a', id, 100_000));
  for (const id of 'ab')
    cluster
      .node('a')
      .members.remove(id)
      .catch(() => {});
  await cluster.clock.pass(5_000);
  await cluster.boot('c');
  cluster.keepWriting();
  t.true(await cluster.commits(60_000));
  t.deepEqual(cluster.node('c').members.all, [{ id: 'c' }]);
});

for (const bytesPerSecond of [25_000, 50_000])
  test(`H83: a snapshot travels about once over ${bytesPerSecond / 1_000} kB/s, although each chunk outlasts answerMs`, async (t) => {
    const cluster = await founded('a', 2_000_000);
    await cluster.clock.run(cluster.node('a').members.add('n'));
    cluster.narrow('n', bytesPerSecond);
    await cluster.boot('n');
    t.true(await cluster.within((1.3 * 2_000_000 * 1_000) / bytesPerSecond, () => cluster.votes('n')));
  });

for (const first of ['remove', 'replace'])
  for (const gapMs of [100, 130, 155])
    test(`P10: a removal ${gapMs} ms after a call of ${first} does not leave the majority to an advance voter`, async (t) => {
      const cluster = await founded('abc', 800_000);
      if (first === 'remove') await cluster.clock.run(cluster.node('a').members.add('n'));
      cluster.narrow('n', 10_000);
      await cluster.boot('n');
      for (const id of 'ab') {
        cluster.network.link(id, 'c').set({ delayMs: 40 });
        cluster.network.link('c', id).set({ delayMs: 40 });
      }
      await cluster.clock.pass(8_000);
      const { members } = cluster.node('c');
      (first === 'remove' ? members.remove('b') : members.replace('b', 'n')).catch(() => {});
      await cluster.clock.pass(gapMs);
      members.remove('a').catch(() => {});
      await cluster.clock.pass(3_000);
      await t.notThrowsAsync(cluster.clock.run(cluster.put('c', 'later')));
    });

test('members: an addition does not overtake a removal of the same node that waits for a voter', async (t) => {
  const cluster = await founded('ab');
  await cluster.clock.run(cluster.node('a').members.add('n'));
  await cluster.boot('n');
  await cluster.clock.pass(15_000);
  cluster.network.cut('n');
  cluster.kill('a');
  const { members } = await cluster.boot('a');
  await cluster.clock.pass(8_000);
  cluster.clock.view().after(1_000, () => cluster.network.heal());
  await cluster.clock.run(Promise.all([members.remove('b'), members.add({ id: 'b', votes: false })]));
  t.deepEqual(
    members.all.find(({ id }) => id === 'b'),
    { id: 'b', votes: false },
  );
});

/** Founds a cluster that keeps its whole log. The code of `n` lacks the type of the entries in that log. */
function foundedWithOutdatedN(ids: string): Promise<ChangingCluster> {
  const cluster = new ChangingCluster(ids.split(''));
  cluster.options = wholeLog;
  cluster.outdated.add('n');
  return cluster.found(100_000);
}

async function upgradeN(cluster: ChangingCluster): Promise<void> {
  cluster.outdated.delete('n');
  cluster.kill('n');
  await cluster.boot('n');
}

for (const moment of ['while it fetches', 'after it has fetched', 'after a restart of the caller'])
  test(`P10: a removal waits for a new member that cannot apply the log, ${moment}`, async (t) => {
    const cluster = await foundedWithOutdatedN('abc');
    cluster.kill('b');
    await cluster.clock.run(cluster.node('a').members.replace('b', 'n'));
    await cluster.boot('n');
    await cluster.clock.pass(moment === 'while it fetches' ? 500 : 10_000);
    if (moment === 'after a restart of the caller') {
      cluster.kill('a');
      await cluster.boot('a');
    }
    const removal = cluster.node('a').members.remove('c');
    await cluster.clock.pass(10_000);
    t.is(cluster.node('n').status, 'outdated');
    const own = [textOf(await healthOf(cluster, 'n')), ...cluster.warnings].join('\n');
    t.notRegex(own, /outdated.* votes,? but/);
    await t.notThrowsAsync(cluster.clock.run(cluster.put('a', 'meanwhile')));
    t.regex(cluster.warnings.join('\n'), /a change of the members waits for .*n does not vote.*cannot apply the log/);
    for (const id of 'ac')
      t.regex(
        textOf(await healthOf(cluster, id)),
        /^memberJoining: n does not vote.*cannot apply the log.*already counts.*restart n with the current code/,
      );
    await upgradeN(cluster);
    await cluster.clock.run(removal);
    await t.notThrowsAsync(cluster.clock.run(cluster.put('a', 'later')));
    t.is(textOf(await healthOf(cluster, 'a')), '');
  });

test('P10: a promotion waits for a learner that cannot apply the log', async (t) => {
  const cluster = new ChangingCluster(['a']);
  cluster.options = wholeLog;
  await cluster.found(0);
  const { members } = cluster.node('a');
  await cluster.clock.run(members.add({ id: 'n', votes: false }));
  await cluster.boot('n');
  await cluster.clock.pass(5_000);
  cluster.kill('n');
  await cluster.writeState(100_000);
  cluster.outdated.add('n');
  await cluster.boot('n');
  const promotion = members.promote('n');
  await cluster.clock.pass(10_000);
  await t.notThrowsAsync(cluster.clock.run(cluster.put('a', 'meanwhile')));
  t.regex(cluster.warnings.join('\n'), /a change of the members waits for .*"n".*cannot apply the log/);
  await upgradeN(cluster);
  await cluster.clock.run(promotion);
  await t.notThrowsAsync(cluster.clock.run(cluster.put('a', 'later')));
});

test('health: a new member that cannot apply the log is not said to need a snapshot once the log is trimmed', async (t) => {
  const cluster = new ChangingCluster(['a', 'b', 'c']);
  cluster.options = { features: { catchUp: false } };
  cluster.outdated.add('n');
  await cluster.found(0);
  await cluster.clock.run(cluster.put('a', 'first'));
  await cluster.clock.run(cluster.node('a').members.add('n'));
  await cluster.boot('n');
  await cluster.clock.pass(5_000);
  await cluster.writeState(600_000);
  await cluster.clock.pass(10_000);
  t.regex(textOf(await healthOf(cluster, 'a')), /^memberJoining: .*cannot apply the log.*does not count.*$/);
});

for (const role of ['voter', 'learner'])
  for (const order of ['before', 'after'])
    test(`P10: a former ${role} that starts with its old disk ${order} it is added again gets an advance vote`, async (t) => {
      const cluster = await founded(role === 'voter' ? 'abc' : 'ac');
      const { members } = cluster.node('a');
      if (role === 'learner') {
        await cluster.clock.run(members.add({ id: 'b', votes: false }));
        await cluster.boot('b');
        await cluster.clock.pass(10_000);
      }
      cluster.retire('b');
      await cluster.clock.run(members.remove('b'));
      await cluster.writeState(900_000);
      cluster.narrow('b', 50_000);
      if (order === 'before') await cluster.boot('b').then(() => cluster.clock.pass(1_000));
      await cluster.clock.run(members.add('b'));
      if (order === 'after') await cluster.boot('b');
      await cluster.clock.pass(4_000);
      t.false(cluster.hasFetched('b'));
      cluster.keepWriting();
      await cluster.clock.pass(300);
      cluster.kill('c');
      t.regex(textOf(await healthOf(cluster, 'a')), /memberJoining: b does not vote yet.*already counts/);
      t.true(await cluster.commits(60_000));
      t.deepEqual(await cluster.lostWrites(), []);
    });

test('health: says whether a joining member already counts, also if it has died in its transfer', async (t) => {
  const cluster = await founded('abc', 800_000);
  const a = cluster.node('a');
  cluster.kill('b');
  await cluster.clock.run(a.members.replace('b', 'n'));
  cluster.narrow('n');
  await cluster.boot('n');
  await cluster.clock.pass(4_000);
  t.regex(
    textOf(await healthOf(cluster, 'a')),
    /n does not vote yet, because it is catching up, but it already counts/,
  );
  cluster.kill('n');
  await cluster.clock.run(a.members.add('m'));
  await cluster.clock.pass(6_000);
  const health = await cluster.clock.run(a.health({ progress: true }));
  t.regex(textOf(health), /n counts towards the majority, but has not caught up, and does not answer/);
  t.regex(textOf(health), /m does not vote yet, because it is new, and does not answer, and it does not count/);
  t.regex(textOf(health), /start n, or remove it before you add another member/);
  const counted = Object.fromEntries(health.members.map(({ id, isCounted }) => [id, isCounted]));
  t.deepEqual(counted, { c: undefined, m: false, n: true });
});

for (const [ids, vote] of [
  ['abc', 'an advance vote'],
  ['a', 'no vote'],
] as const)
  test(`members: an aborted removal has no effect, and names the new member with ${vote} and the way out`, async (t) => {
    const cluster = await founded(ids, 800_000);
    const { members } = cluster.node('a');
    await cluster.clock.run(ids === 'a' ? members.add('n') : members.replace('b', 'n'));
    cluster.narrow('n', 10_000);
    await cluster.boot('n');
    await cluster.clock.pass(3_000);
    const [before, aborting] = [members.all, new AbortController()];
    cluster.clock.view().after(10_000, () => aborting.abort());
    const error = await cluster.clock.failure(members.remove(ids.slice(-1), { signal: aborting.signal }));
    t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'none' });
    t.regex(String(error), /waited for .*\bn\b.*to go on without "n", remove it first/);
    t.deepEqual(members.all, before);
  });

test('P10: a removal waits for a new member whose applied log ends before the caller got its vote', async (t) => {
  const cluster = new ChangingCluster(['a', 'b', 'c']);
  cluster.options = wholeLog;
  cluster.outdated.add('n');
  await cluster.found(0);
  const { members } = cluster.node('a');
  await cluster.clock.run(members.replace('b', 'm'));
  cluster.kill('b');
  // n stops at this entry. So it takes m for a new member, and answers each `progress` of m with `founded`.
  await cluster.clock.run(cluster.put('a', 'first'));
  await cluster.boot('m');
  await cluster.clock.until(() => cluster.votes('m'));
  await cluster.clock.run(members.replace('c', 'n'));
  cluster.kill('c');
  await cluster.boot('n');
  await cluster.clock.pass(10_000);
  const removal = cluster.node('m').members.remove('a');
  await cluster.clock.pass(10_000);
  await t.notThrowsAsync(cluster.clock.run(cluster.put('m', 'meanwhile')));
  await upgradeN(cluster);
  await cluster.clock.run(removal);
});
