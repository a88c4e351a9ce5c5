// Goal: a connected majority commits, and keeps a working leader, on slow disks and bad links. Method: nodes with the defaults of
// `startNode` write and hold locks on a virtual clock. `liveness.test.ts` tries the whole range that docs/liveness.md promises.
import test from 'ava';
import { strainedCluster } from '../strained-cluster.ts';

const calm = { elections: 0, lost: [], errors: [] };

for (const [syncMs, roundTripMs] of [
  [400, 0],
  [1_500, 0],
  [0, 500],
  [0, 1_000],
] as const)
  test(`with syncs of ${syncMs} ms and round trips of ${roundTripMs} ms, only a dead leader causes an election`, async (t) => {
    const { ids, kill, slow, work } = await strainedCluster(3);
    slow(syncMs, roundTripMs);
    const before = await work(20_000);
    t.like(before, calm);
    kill(ids[0]);
    const after = await work(30_000);
    t.like(after, { ...calm, elections: 1 });
    t.true(Math.min(before.writes, after.writes) >= 5);
  });

test('after a slow period, a dead leader is again replaced within a second', async (t) => {
  const { clock, ids, kill, nodeOf, slow, work } = await strainedCluster(3);
  slow(3_000, 1_500);
  await work(20_000);
  slow(0, 0);
  await work(15_000);
  kill(ids[0]);
  await clock.pass(1_000);
  t.true(ids.slice(1).some((id) => nodeOf(id).status === 'leading'));
});

for (const [name, links] of Object.entries({ to: ['10'], from: ['01'], 'to and from': ['01', '10'] }))
  test(`a follower without a link ${name} the leader keeps the leader and its lock, and names the link`, async (t) => {
    const { cut, ids, nodeOf, work } = await strainedCluster(3);
    const reasons: unknown[] = [];
    nodeOf(ids[1]).on('trouble', ({ trouble }) => reasons.push(trouble.reason));
    cut(links);
    t.like(await work(15_000), calm);
    t.true((await work(5_000)).slowestMs < 50);
    t.is(reasons.length, 1);
    t.regex(String(reasons[0]), new RegExp(`reaches the leader "${ids[0]}" only through "${ids[2]}"`));
  });

test('a follower whose network flaps causes no election', async (t) => {
  const { flap, ids, work } = await strainedCluster(3);
  flap(ids[1], 1_000);
  t.like(await work(30_000), calm);
});

test('a leader that hears nobody is replaced, and does not depose its successor', async (t) => {
  const { cut, ids, work } = await strainedCluster(3);
  cut(['10', '20']);
  const result = await work(30_000, ids.slice(1));
  t.like(result, { ...calm, elections: 1 });
  t.true(result.slowestMs < 5_000);
});

test('a candidate that dies delays the next election only briefly, however long intervalMs is', async (t) => {
  const { clock, ids, kill, nodeOf } = await strainedCluster(5, 1, { ensureLeadership: { intervalMs: 3_600_000 } });
  nodeOf(ids[2]).on('directive', ({ kind }) => kind === 'prepare' && kill(ids[1]));
  kill(ids[0]);
  void nodeOf(ids[1]).maps.config.set('key', 'lost');
  const since = clock.now;
  await clock.pass(3_000);
  await clock.run(nodeOf(ids[2]).maps.config.set('key', 'new'));
  t.true(clock.now - since < 10_000);
});

test('H56: a node that cannot send follows the log, although it has never heard the formats of the restarted voters', async (t) => {
  const { clock, cut, ids, kill, nodeOf, revive, slow, work } = await strainedCluster(3);
  const others = ids.slice(1);
  others.forEach(kill);
  cut(['01', '02']);
  slow(400, 0);
  for (const id of others) await revive(id);
  await work(20_000);
  const { round } = nodeOf(ids[1]);
  await clock.pass(1_000);
  t.true(nodeOf(ids[0]).round >= round);
});

const both = (links: string): string[] => links.split(' ').flatMap((link) => [link, `${link[1]}${link[0]}`]);

for (const [name, links] of Object.entries({ star: '02 03 04 23 24 34', chain: '02 03 04 13 14 24' }))
  test(`if five nodes form a ${name}, one with a majority takes over, and all write and keep their locks`, async (t) => {
    const { cut, work } = await strainedCluster(5);
    cut(both(links));
    const result = await work(20_000);
    t.like(result, { ...calm, elections: 1 });
    t.true(result.writes >= 10);
  });

test('P11: a linearizable read through a peer sees a commit that has reached neither node', async (t) => {
  const { clock, cut, ids, network, nodeOf, work } = await strainedCluster(5);
  cut(both('04 14 24'));
  await work(3_000, ids.slice(0, 3));
  for (const id of ids.slice(0, 3)) network.link(id, ids[3]).set({ delayMs: 400 });
  await clock.pass(5_000);
  await clock.run(nodeOf(ids[0]).maps.config.set('key', 'new'));
  t.like(await clock.run(nodeOf(ids[4]).maps.config.get('key', { consistency: 'linearizable' })), { value: 'new' });
});

for (const [syncMs, msMax] of [
  [0, 50],
  [1_500, 10_000],
] as const)
  test(`a transfer waits for no canvass, with syncs of ${syncMs} ms`, async (t) => {
    const { clock, ids, nodeOf, slow, work } = await strainedCluster(3);
    slow(syncMs, 0);
    await work(5_000);
    t.is(await clock.run(nodeOf(ids[0]).leadership.transfer(ids[2]), msMax), ids[2]);
  });

test('a leader whose disk hangs still notices within 2 s that it is cut off', async (t) => {
  const { ids, network, nodeOf, slow, work } = await strainedCluster(3);
  slow(600_000, 0, [ids[0]]);
  network.cut(ids[0]);
  await work(2_000);
  t.is(nodeOf(ids[0]).status, 'cutOff');
});

test('a node is not healthy while the disks of the other voters hang', async (t) => {
  const { clock, ids, nodeOf, slow, work } = await strainedCluster(3);
  slow(600_000, 0, ids.slice(1));
  await work(15_000);
  const { isHealthy, problems } = await clock.run(nodeOf(ids[0]).health());
  t.false(isHealthy);
  t.regex(problems.join(), /answer, but do not vote/);
});

test('a leader stays if one write to its slow disk takes three syncs, as that of a new segment does', async (t) => {
  const { ids, nodeOf, slow, work } = await strainedCluster(3);
  slow(3_000, 0);
  await work(15_000);
  slow(9_000, 0);
  await work(4_000);
  slow(3_000, 0);
  t.like(await work(20_000), { elections: 0, errors: [] });
  t.is(nodeOf(ids[0]).status, 'leading');
});

test('a member that has lost its disk votes again without an election, although disks and links are slow', async (t) => {
  const { ids, kill, loseDisk, nodeOf, revive, slow, work } = await strainedCluster(3);
  slow(3_000, 1_500);
  await work(10_000);
  kill(ids[2]);
  loseDisk(ids[2]);
  await revive(ids[2]);
  t.like(await work(60_000, ids.slice(0, 2)), { elections: 0, errors: [] });
  t.is(nodeOf(ids[2]).participation.type, 'active');
});

test('a member that has lost its disk votes again, although the leader does not hear it', async (t) => {
  const { cut, ids, kill, loseDisk, nodeOf, revive, work } = await strainedCluster(3);
  kill(ids[2]);
  loseDisk(ids[2]);
  cut(['02', '20']);
  await revive(ids[2]);
  t.like(await work(60_000, ids.slice(0, 2)), { ...calm, elections: 1 });
  t.is(nodeOf(ids[2]).participation.type, 'active');
});
