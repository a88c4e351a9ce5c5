// Goal: each action has its effect on the real nodes, and the checkers watch them. Method: run short scripts, and read the recording.
import { readdirSync } from 'node:fs';
import test from 'ava';
import { Cluster } from '../../src/engine/cluster.ts';
import { Run } from '../../src/engine/run.ts';
import { decorationNames, initialSettings, switched } from '../../src/engine/settings.ts';
import { corruptedIds, leaderOf } from '../../src/engine/view.ts';
import { callsOf, nodeAt, runOf } from './runs.ts';

/** Switches decorations at time 0. Node a then leads before 2,000 ms, because it appends first. The first amounts are 9, 1 and 9. */
const start = (...switches: readonly string[]) => ['0.delay.10', ...switches, '100.append.a'].join('_');

test('a cut-off node reads an old value only if the read is stale, and only the leader reads under a lease', async (t) => {
  const reads = '2500.read.e.stale_2500.read.e.linearizable_2500.read.a.lease_2500.read.a.laxLease_2500.read.b.lease';
  const run = await runOf(`${start('0.on.masterLeases')}_2000.isolate.e_2000.append.a_${reads}_2600.heal`, 3_500);
  const calls = callsOf(run).slice(1);
  t.deepEqual(calls.slice(0, 5), [
    'a append(+1): committed in round 2',
    "e read('stale'): 9, as of round 1",
    "e read('linearizable'): 10, as of round 2",
    "a read('lease'): 10, as of round 2",
    "a read('laxLease'): 10, as of round 2",
  ]);
  t.regex(calls[5] ?? '', /PAXAKOS_NO_LEASE/);
  t.true((nodeAt(run, 2_500, 'a')?.leaseUntil ?? 0) > 3_500);
  t.true(run.recording.flights.some(({ isLost, kind, to }) => isLost && kind === 'proposal' && to === 'e'));
});

test('a member is added and removed, and comes back with its old disk', async (t) => {
  const run = await runOf(`${start()}_2000.add.f_5000.remove.f_6000.add.f`, 7_000);
  t.like(nodeAt(run, 4_999, 'f'), { status: 'following', participation: { type: 'active' } });
  t.is(run.recording.momentAt(5_999).members.join(''), 'abcde');
  t.is(nodeAt(run, 5_999, 'f')?.process, 'stopped');
  t.like(nodeAt(run, 7_000, 'f'), { status: 'following', participation: { type: 'active' } });
  t.is(leaderOf(run.present)?.id, 'a');
  t.is(run.present.violation, undefined);
});

test('a stop hands over the lock and the leadership, and a transfer moves the leadership back', async (t) => {
  const run = await runOf(`${start()}_2000.lock.a_2100.lock.c_2300.restart.a_3000.transfer.a_3200.unlock.c`, 4_500);
  t.is(nodeAt(run, 2_299, 'c')?.lock, 'waiting');
  t.is(run.recording.momentAt(2_999).database?.accepted.from, 'c');
  t.not(leaderOf(run.recording.momentAt(2_999))?.id ?? 'a', 'a');
  t.like(leaderOf(run.present), { id: 'a', state: { lock: undefined } });
});

test('without catchUp, a node that verify has ejected gets its state from the snapshot of the user', async (t) => {
  const repair = '2500.takeSnapshot.a_2600.installSnapshot.c';
  const run = await runOf(`${start('0.off.catchUp')}_2000.append.a_2100.corrupt.c_2200.verify.a_${repair}`, 2_700);
  t.like(nodeAt(run, 2_100, 'c')?.state, { total: 522, isCorrupted: true });
  t.like(nodeAt(run, 2_599, 'c'), { status: 'disoriented', state: undefined });
  t.like(nodeAt(run, 2_700, 'c'), { status: 'following', state: { total: 10, isCorrupted: false } });
  t.is(run.present.violation, undefined);
});

test('the journal says if a restart has erased a corruption, and is silent if a snapshot has kept it', async (t) => {
  const losersOf = async (actions: string, until: number) => {
    const run = await runOf(`${start('0.off.verify')}_2000.corrupt.c_${actions}`, until);
    const losers = run.recording.notes.filter(({ text }) => text.startsWith('lost its corruption'));
    return { losers: losers.map(({ who }) => who), corrupted: corruptedIds(run.present) };
  };
  const erased = { losers: ['c'], corrupted: [] };
  t.deepEqual(await losersOf('2100.kill.c_2200.restart.c_2400.kill.c_2500.restart.c', 2_800), erased);
  t.deepEqual(await losersOf('2100.on.verify_2100.on.maps', 2_500), erased);
  // A clean stop takes a snapshot.
  t.deepEqual(await losersOf('2100.restart.c', 2_600), { losers: [], corrupted: ['c'] });
});

test('a corruption shows even before the first entry', async (t) => {
  const run = await runOf('0.delay.10_0.off.ensureLeadership_1000.corrupt.c', 1_100);
  t.deepEqual(corruptedIds(run.present), ['c']);
});

test('a schedule runs on the virtual clock, and switches on what it needs', async (t) => {
  const run = await runOf(`${start('0.on.schedules')}_2000.schedule.b`, 11_000);
  t.regex(callsOf(run).join('\n'), /^b schedules.run\('report', 8000\): first ran the tick of 8 s$/m);
});

test('all decorations work together, and the disks survive the restart that switches them', async (t) => {
  const on = ['clients', 'maps', 'elections', 'presence', 'schedules', 'releaser']
    .map((name) => `2200.on.${name}`)
    .join('_');
  const calls = '4500.appendAsClient_4500.setKey.b_4500.appendInvalid.c_4500.joinGroup.e';
  const run = await runOf(`${start('0.on.masterLeases')}_2000.append.a_${on}_${calls}`, 6_500);
  t.deepEqual(run.present.settings.decorations, decorationNames);
  t.regex(
    callsOf(run).join('\n'),
    /client append\(\+9\): committed.*\nb maps.*: version 1\nc append\(−99\): PAXAKOS_INVALID/,
  );
  t.is(callsOf(run).at(-1), "e presence.join('api'): 1 in the group");
  t.is(nodeAt(run, 6_500, 'd')?.state?.total, 19);
  t.truthy(nodeAt(run, 6_500, 'd')?.state?.elected);
  t.is(run.present.violation, undefined);
});

test('each package of decorations has a switch', (t) => {
  const names = readdirSync('../packages/decorations').map((folder) =>
    folder === 'leaser' ? 'locks' : folder.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
  );
  // These two only export figures to servers, which a page does not have.
  t.deepEqual(
    names.filter((name) => !(decorationNames as readonly string[]).includes(name)),
    ['metrics', 'tracing'],
  );
});

test('a switch also moves the decorations that it needs, or that need it', (t) => {
  const off = switched(initialSettings, 'trackLeadership', false);
  t.false(off.decorations.includes('delegation'));
  t.deepEqual(switched(off, 'delegation', true), initialSettings);
});

test('an action on a node that does not run has no effect', async (t) => {
  const run = await runOf('0.append.a_0.kill.g_0.resume.b_0.lock.f_0.unlock.a_0.cut.a.a_0.appendAsClient', 0);
  t.deepEqual(callsOf(run), []);
  t.deepEqual([run.present.nodes.length, run.present.cuts], [5, []]);
});

test('the checkers watch the run: they report a commit that no majority has accepted', async (t) => {
  const cluster = new Cluster(1);
  const { scheduler, referee, network } = cluster.world;
  const lives = new Set<Parameters<typeof network.transport>[0]>();
  const transport = network.transport.bind(network);
  network.transport = (life) => lives.add(life) && transport(life);
  await scheduler.runUntil(5);
  const [life] = lives;
  if (life === undefined) return t.fail('no process has started');
  t.is(referee.violation, undefined);
  const number = { counter: 1, node: 'a', life: life.id ?? '' };
  cluster.world.observe({ type: 'event', life, event: { type: 'commit', round: 1, number } });
  t.regex(referee.violation ?? '', /^quorum: a reports/);
});

test('a run ends at its limit of events, at the same moment however it is played', async (t) => {
  const script = [{ at: 0, action: ['load', 20] as const }];
  const [atOnce, inSteps] = [new Run(1, script, 1_000), new Run(1, script, 1_000)];
  await atOnce.advanceTo(180_000);
  for (let time = 0; time < 5_000; time += 70) await inSteps.advanceTo(time);
  t.true(atOnce.end < 5_000);
  t.deepEqual([inSteps.head, inSteps.present.fingerprint], [atOnce.end, atOnce.present.fingerprint]);
});
