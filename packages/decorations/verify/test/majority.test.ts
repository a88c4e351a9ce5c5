// Goal: `verify` never keeps a connected majority from committing, and a copy of a state is no second opinion. Method: clusters with
// `catchUp` on a virtual clock, in which nodes need a snapshot while other voters are down.
import { catchUp } from '@paxakos/catch-up';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add, type Sum, setMembers } from './test-state.ts';

async function started(ids = ['a', 'b', 'c'], place = 'below') {
  const cluster = new TestCluster({ ids });
  const disks = new Map(ids.map((id) => [id, new TestDisk()]));
  const start = (id: string, more: StartOptions = {}) =>
    cluster.start(id, { disk: disks.get(id) as TestDisk, [place]: catchUp(), ...more });
  const crash = (id: string): void => {
    cluster.kill(id);
    disks.get(id)?.crash();
  };
  const eject = (...some: string[]) => cluster.clock.run(Promise.all(some.map((id) => cluster.node(id).eject('test'))));
  await Promise.all(ids.map((id) => start(id)));
  await cluster.appendTo('a', 5);
  await cluster.level();
  return { cluster, disks, start, crash, eject };
}

for (const place of ['below', 'above'])
  test(`verify: two of three nodes commit after a restart, although one is far behind (catchUp ${place})`, async (t) => {
    const { cluster, disks, start } = await started(undefined, place);
    await cluster.stop('c');
    await cluster.appendTo('a', 60);
    for (const id of ['a', 'b']) await cluster.stop(id);
    const tuning = { acceptAheadMax: 16 };
    const storage = Object.assign((disks.get('a') as TestDisk).storage(), { retainedFrom: 61 });
    await Promise.all([start('a', { node: { tuning, storage } }), start('c', { node: { tuning } })]);
    await cluster.append('a', add());
    await cluster.level();
    t.is(cluster.events('c', 'install').length, 1);
    t.is(cluster.state('c').sum, 61);
    await cluster.clock.pass(200_000);
    const { round } = cluster.node('a');
    await cluster.clock.pass(200_000);
    t.is(cluster.node('a').round, round, 'the idle cluster writes nothing');
    await cluster.stopAll();
  });

test('verify: a leader that has committed its own removal serves the only state', async (t) => {
  const { cluster, eject } = await started();
  await cluster.append('a', setMembers('b', 'c'));
  await cluster.clock.pass(2_000);
  await eject('b', 'c');
  await cluster.level('b', 'c');
  await cluster.append('b', add());
  t.is(cluster.state('b').sum, 6);
  await cluster.stopAll();
});

test('verify: the only state reaches a majority that is connected through one node without a state', async (t) => {
  const { cluster, crash, eject } = await started(['a', 'b', 'c', 'd', 'e']);
  for (const id of ['d', 'e']) crash(id);
  cluster.network.cut('a', 'c');
  await eject('b', 'c');
  await cluster.level();
  await cluster.append('b', add());
  t.is(cluster.state('b').sum, 6);
  await cluster.stopAll();
});

test('verify: a state that another voter contradicts is not served', async (t) => {
  const { cluster, eject } = await started();
  cluster.state('a').sum += 100;
  await eject('c');
  await cluster.clock.pass(60_000);
  t.is(cluster.node('c').status, 'disoriented');
  await cluster.stopAll();
});

for (const event of ['nothing', 'a stop', 'a crash'])
  test(`H61: a copy of a wrong state does not outvote the member that returns, after ${event}`, async (t) => {
    const { cluster, start, crash, eject } = await started();
    await cluster.stop('b');
    cluster.state('a').sum += 100;
    await eject('c');
    await cluster.level();
    t.is(cluster.state('c').sum, 105);
    await cluster.clock.run(cluster.node('c').verify.confirms());
    if (event === 'a stop' || event === 'a crash') {
      if (event === 'a stop') await cluster.stop('c');
      else crash('c');
      await start('c');
    }
    await start('b');
    const warnings: unknown[] = [];
    cluster.node('b').on('trouble', ({ trouble }) => warnings.push(trouble.reason));
    await cluster.append('a', add());
    await cluster.level();
    t.false(await cluster.clock.run(cluster.node('b').verify.confirms()));
    t.deepEqual(cluster.events('b', 'eject'), []);
    await cluster.clock.pass(2_000);
    t.regex(warnings.join(), /differs from that of a/);
    await eject('a', 'c');
    await cluster.level();
    for (const id of cluster.ids) t.is(cluster.state(id).sum, 6);
    await cluster.stopAll();
  });

/** Returns the members that are unhealthy because of different states. */
async function complaining(cluster: TestCluster, ids: readonly string[] = cluster.ids): Promise<readonly string[]> {
  const all = await cluster.clock.run(Promise.all(ids.map((id) => cluster.node(id).health())));
  return ids.filter((_, at) => !all[at]?.isHealthy && all[at]?.details.some(({ code }) => code === 'statesDiffer'));
}

for (const event of ['nothing', 'a restart of each', 'a crash of the copy', 'a copy of the copy'])
  test(`H61: a copy does not confirm its source, and all members report the difference, after ${event}`, async (t) => {
    const { cluster, start, crash, eject } = await started();
    const replace = async (id: string): Promise<void> => {
      await eject(id);
      await cluster.level();
    };
    await cluster.stop('b');
    cluster.state('a').sum += 100;
    await replace('c');
    if (event === 'a copy of the copy') await replace('a');
    await cluster.append('a', add());
    await cluster.clock.pass(70_000);
    t.false(await cluster.clock.run(cluster.node('a').verify.confirms()));
    t.deepEqual(await complaining(cluster, ['a', 'c']), []);
    await start('b');
    await cluster.append('a', add());
    await cluster.level();
    await cluster.clock.pass(15_000);
    t.deepEqual(await complaining(cluster), ['a', 'b', 'c']);
    for (const id of { 'a restart of each': cluster.ids, 'a crash of the copy': ['c'] }[event] ?? []) {
      if (event === 'a restart of each') await cluster.stop(id);
      else crash(id);
      await start(id);
      await cluster.clock.pass(15_000);
      t.deepEqual(await complaining(cluster), ['a', 'b', 'c'], id);
    }
    await cluster.append('a', add());
    await cluster.clock.pass(70_000);
    t.deepEqual(await complaining(cluster), ['a', 'b', 'c']);
    for (const id of cluster.ids) {
      t.deepEqual([...cluster.checks(id, 'equal'), ...cluster.checks(id, 'diverged')], [], id);
      t.not(cluster.checks(id, 'undecided').length, 0, id);
    }
    const { details } = await cluster.clock.run(cluster.node('a').health());
    t.regex(`${details[0]?.message}: ${details[0]?.remedy}`, /differs from that of b .*eject.*usual causes .*clock/);
    await eject('a', 'c');
    await cluster.level();
    await cluster.clock.pass(15_000);
    t.deepEqual(await complaining(cluster), []);
    for (const id of cluster.ids) t.is(cluster.state(id).sum, 8);
    await cluster.stopAll();
  });

test('verify: a difference is reported while the third member is down, and ends when that member decides it', async (t) => {
  const { cluster, start } = await started();
  await cluster.stop('b');
  cluster.state('a').sum += 100;
  await cluster.clock.pass(70_000);
  t.deepEqual(await complaining(cluster, ['a', 'c']), ['a', 'c']);
  await start('b');
  await cluster.append('a', add());
  await cluster.clock.pass(30_000);
  t.deepEqual(await complaining(cluster), []);
  t.regex(cluster.checks('a', 'diverged')[0]?.error.message ?? '', /usual causes .*random numbers/);
  t.is(cluster.state('a').sum, 6);
  await cluster.stopAll();
});

test('verify: a copy counts once the member that returns has agreed, also after a restart', async (t) => {
  const { cluster, start, eject } = await started();
  await cluster.stop('b');
  await eject('c');
  await cluster.level();
  await start('b');
  await cluster.append('a', add());
  await cluster.level();
  t.true(await cluster.clock.run(cluster.node('b').verify.confirms()));
  await cluster.clock.pass(1_000);
  await cluster.stop('c');
  await start('c');
  await cluster.clock.pass(1_000);
  cluster.state('b').sum += 100;
  await cluster.clock.run(cluster.node('b').verify.confirms());
  t.is(cluster.checks('b', 'diverged').length, 1);
  await cluster.stopAll();
});

test('verify: a copy of a confirmed state counts at once', async (t) => {
  const { cluster, eject } = await started();
  await eject('c');
  await cluster.level();
  cluster.state('b').sum += 100;
  await cluster.clock.run(cluster.node('b').verify.confirms());
  t.is(cluster.checks('b', 'diverged').length, 1);
  await cluster.stopAll();
});

for (const [ids, down] of [
  ['abc', ''],
  ['abc', 'b'],
  ['abcde', 'be'],
] as const)
  test(`verify and catchUp: repair a node with round trips of 1.5 s, while ${down.length} of ${ids.length} are down`, async (t) => {
    const { cluster, crash, eject } = await started(ids.split(''));
    for (const id of down) crash(id);
    cluster.network.setAll({ delayMs: 750 });
    cluster.network.cut('a', 'd');
    await eject('c');
    await cluster.level('a', 'c');
    t.is(cluster.state('c').sum, 5);
    await cluster.stopAll();
  });

test('verify: the default answerMs follows a slow network, and a given one does not', async (t) => {
  for (const verify of [{}, { answerMs: 1_000 }]) {
    const cluster = await new TestCluster({ verify }).startAll();
    cluster.network.setAll({ delayMs: 750 });
    await cluster.appendTo('a', 4);
    cluster.network.cut('a');
    const askedAt = cluster.clock.now;
    t.false(await cluster.clock.run(cluster.node('a').verify.confirms()));
    t.is(cluster.clock.now - askedAt > 5_000, verify.answerMs === undefined);
    await cluster.stopAll();
  }
});

/** Returns a cluster whose node c gets another digest than its peers for each state that it has thawed, as with the header of a database file. */
async function withWrongCopies() {
  const all = await started();
  const { cluster, start } = all;
  await cluster.stop('c');
  const verify = { everyRounds: 20, digest: ({ sum }: Sum) => `${sum}` };
  for (const id of ['a', 'b']) {
    await cluster.stop(id);
    await start(id, { verify });
  }
  await start('c', { verify: { ...verify, digest: ({ sum }) => `${sum}, thawed` } });
  for (let round = 20; round <= 200; round += 20) {
    await cluster.appendTo('a', round);
    await cluster.clock.pass(6_000);
  }
  return all;
}

test('verify: a node whose fetched states keep differing backs off, and names digest', async (t) => {
  const { cluster } = await withWrongCopies();
  const { length } = cluster.events('c', 'install');
  t.true(length >= 3 && length <= 8, `${length} snapshots`);
  t.regex(cluster.checks('c', 'diverged').at(-1)?.error.message ?? '', /fetched.*pass digest/);
  const { details } = await cluster.clock.run(cluster.node('c').health());
  t.regex(details.find(({ code }) => code === 'copiesDiffer')?.remedy ?? '', /pass digest/);
  await cluster.stopAll();
});

test('verify: a node that backs off fetches a state at once if the majority needs it', async (t) => {
  const { cluster, crash } = await withWrongCopies();
  const installs = (): number => cluster.events('c', 'install').length;
  // The pause after this snapshot lasts for a minute or more.
  for (const before = installs(); installs() === before || cluster.node('c').status !== 'disoriented';)
    await cluster.clock.pass(1_000);
  const before = installs();
  crash('b');
  await cluster.clock.pass(20_000);
  t.true(installs() > before);
  await cluster.stopAll();
});
