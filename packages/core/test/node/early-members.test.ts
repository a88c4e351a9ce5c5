// A state of the early release names its members with `cluster()`. Each test runs such states on virtual time, and gives some nodes other
// constants than the cluster was founded with.
import test from 'ava';
import { InvalidError, type NodeInfo } from '../../src/index.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add, Ledger, ledgers, type Op } from './test-state.ts';

/** Names its constant, changed by the entries whose ids are `+id`, `+id=address`, `-id` or `#concurrency`. */
function early(constant: readonly string[], size?: number): StartOptions {
  const extend = (ledger: Ledger) =>
    Object.assign(ledger, {
      cluster: (): NodeInfo[] => {
        const members = new Map<string, NodeInfo>(constant.map((id) => [id, { id }]));
        for (const change of ledger.log.flatMap((id) => id.split(' '))) {
          const [id = '', address] = change.slice(1).split('=');
          if (change.startsWith('+')) members.set(id, { id, ...(address && { address }) });
          if (change.startsWith('-')) members.delete(id);
        }
        return [...members.values()];
      },
      concurrency: () => Number(ledger.log.findLast((id) => id.startsWith('#'))?.slice(1) ?? size ?? 8),
    });
  return { members: undefined as never, state: ledgers(extend) };
}

const change = (text: string): Op => add(0, text);
const membersOf = (cluster: TestCluster) =>
  cluster.nodes.map(({ members }) => members.all.map(({ id }) => id).join(''));
const sizeOf = (cluster: TestCluster, id: string) => cluster.openRounds(id).to - cluster.node(id).round;

async function started(ids = ['a', 'b', 'c']): Promise<TestCluster> {
  const cluster = new TestCluster({ ids, disks: true });
  await cluster.startAll(early(ids));
  await cluster.append('a', add());
  return cluster;
}

async function settle(cluster: TestCluster, leader = 'a'): Promise<void> {
  await cluster.append(leader, add());
  await cluster.clock.pass(5_000);
  await cluster.level();
}

test('early state: cluster() and concurrency() name the founders if the members option is absent', async (t) => {
  const cluster = await started();
  await cluster.level();
  t.deepEqual(membersOf(cluster), ['abc', 'abc', 'abc']);
  t.is(sizeOf(cluster, 'b'), 8);
  t.deepEqual(cluster.events('a', 'trouble'), []);
  await cluster.stopAll();
});

test('early state: a result that changes during an apply is in the log once applied() resolves', async (t) => {
  const cluster = await started();
  await cluster.append('a', change('+d -c +b=there'));
  t.deepEqual(cluster.node('a').members.all, [{ id: 'a' }, { id: 'b', address: 'there' }, { id: 'd' }]);
  await cluster.stop('c');
  const d = await cluster.start('d', { ...early(['a', 'b', 'c']), starting: { as: 'join' } });
  await cluster.clock.until(() => d.participation.type === 'active');
  await cluster.append('a', change('#32'));
  await cluster.stop('b');
  await settle(cluster, 'd');
  t.deepEqual(membersOf(cluster), ['abd', 'abd']);
  t.is(sizeOf(cluster, 'd'), 32);
  await cluster.stopAll();
});

test('early state: one entry removes several members, among them the leader and one that is down', async (t) => {
  const cluster = await started(['a', 'b', 'c', 'd', 'e']);
  for (const id of ['c', 'e']) cluster.kill(id);
  await cluster.clock.pass(1_000);
  await cluster.append('a', change('-a -e'));
  await cluster.clock.pass(5_000);
  await cluster.stop('a');
  await settle(cluster, 'b');
  t.deepEqual(membersOf(cluster), ['bcd', 'bcd']);
  await cluster.stopAll();
});

for (const end of ['kill', 'stop'] as const) {
  test(`P9 early state: an edited constant changes nothing after a ${end}, not even on the leader`, async (t) => {
    const cluster = await started();
    for (const id of cluster.ids) await cluster[end](id);
    await cluster.start('a', early(['a', 'x'], 64));
    for (const id of ['b', 'c']) await cluster.start(id, early(cluster.ids));
    await settle(cluster);
    t.deepEqual(membersOf(cluster), ['abc', 'abc', 'abc']);
    t.is(sizeOf(cluster, 'a'), 8);
    await cluster.append('a', change('+d'));
    await settle(cluster);
    t.deepEqual(membersOf(cluster), ['abcd', 'abcd', 'abcd']);
    await cluster.stopAll();
  });

  test(`P9 early state: a node whose edited constant hides a change keeps the members of the log after a ${end}`, async (t) => {
    const cluster = await started();
    await cluster.append('a', change('+d'));
    await cluster.level();
    await cluster[end]('c');
    await cluster.start('c', early(['a', 'b', 'c', 'd', 'e']));
    await cluster.append('a', change('+e'));
    await settle(cluster, 'c');
    t.deepEqual(membersOf(cluster), ['abcde', 'abcde', 'abcde']);
    await cluster.stopAll();
  });

  test(`early state: a change reaches the log even if a ${end} of all nodes comes first`, async (t) => {
    const cluster = await started();
    const applied = () => cluster.events('a', 'apply').some(({ entry }) => entry?.id === '+d');
    for (const from of cluster.ids) for (const to of cluster.ids) cluster.network.link(from, to).set({ delayMs: 5 });
    cluster.node('a').on('apply', () => cluster.network.cut('a'));
    await cluster.clock.run(cluster.node('a').append(change('+d')));
    await cluster.clock.until(applied);
    for (const id of cluster.ids) await cluster[end](id);
    cluster.network.heal();
    // Without a, which may have stored its proposal of the change.
    for (const id of ['b', 'c']) await cluster.start(id, early(cluster.ids));
    await settle(cluster, 'b');
    t.deepEqual(membersOf(cluster), ['abcd', 'abcd']);
    await cluster.stopAll();
  });
}

test('early state: a removal that waits for a new member ends once the state drops that member', async (t) => {
  const cluster = await started(['a', 'b']);
  for (let count = 0; count < 10; count += 1)
    await cluster.append('a', { ...add(), padding: 'x'.repeat(100_000) } as Op);
  await cluster.append('a', change('+n'));
  for (const id of 'ab') cluster.network.link(id, 'n').set({ bytesPerSecond: 2_000 });
  await cluster.start('n', { ...early(['a', 'b']), starting: { as: 'join' } });
  await cluster.clock.pass(5_000);
  await cluster.append('a', change('-b'));
  t.is(membersOf(cluster)[0], 'abn');
  await cluster.append('a', change('-n'));
  await cluster.clock.pass(70_000);
  t.is(membersOf(cluster)[0], 'a');
  await cluster.stopAll();
});

test('early state: a change that only a snapshot contains reaches the log', async (t) => {
  // With the members option, the nodes ignore the change, and their final snapshots contain it.
  const cluster = new TestCluster({ disks: true });
  await cluster.startAll();
  await cluster.append('a', change('+d'));
  await cluster.level();
  await cluster.stopAll();
  await cluster.startAll(early(cluster.ids));
  await settle(cluster);
  t.deepEqual(membersOf(cluster), ['abcd', 'abcd', 'abcd']);
  await cluster.stopAll();
});

test('P9 early state: a constant that is edited while the nodes run changes nothing', async (t) => {
  const cluster = new TestCluster();
  const constant = ['a', 'b', 'c'];
  await cluster.startAll(early(constant));
  await settle(cluster);
  constant.push('x');
  await settle(cluster);
  t.deepEqual(membersOf(cluster), ['abc', 'abc', 'abc']);
  await cluster.stopAll();
});

test('early state: node.members changes a member that no entry has changed, and a restart keeps that', async (t) => {
  const cluster = await started();
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd' }));
  await cluster.stopAll();
  await cluster.startAll(early(cluster.ids));
  await settle(cluster);
  t.deepEqual(membersOf(cluster), ['abcd', 'abcd', 'abcd']);
  await cluster.stopAll();
});

test('early state: an invalid result is reported and changes nothing', async (t) => {
  const cluster = await started();
  await cluster.append('a', change('-a -b -c'));
  t.is(cluster.events('a', 'hookError')[0]?.hook, 'state.cluster, state.concurrency');
  await cluster.append('a', change('+a +b'));
  t.is(membersOf(cluster)[0], 'ab');
  await cluster.stopAll();
});

test('early state: the state in a backup names the founders of the restored cluster', async (t) => {
  const old = await started();
  await old.append('a', change('+d -c'));
  const snapshot = await old.node('a').takeSnapshot();
  await old.stopAll();
  const cluster = new TestCluster({ ids: ['a', 'b', 'd'], seed: 2 });
  await cluster.startAll({ ...early(['a', 'b', 'c']), starting: { as: 'founder', snapshot } });
  t.is(await cluster.append('d', add()), 2);
  t.deepEqual(membersOf(cluster), ['abd', 'abd', 'abd']);
  await cluster.stopAll();
});

test('early state: a node that the initial state does not name is refused as a founder, unless it has a log', async (t) => {
  const cluster = await started();
  cluster.disks.set('d', new TestDisk());
  await t.throwsAsync(cluster.start('d', early(cluster.ids)), {
    instanceOf: InvalidError,
    message: /^id is "d": state/,
  });
  await cluster.append('a', change('+d'));
  await cluster.start('d', { ...early(cluster.ids), starting: { as: 'join' } });
  const d = await cluster.restart('d', early(cluster.ids));
  await cluster.clock.until(() => d.participation.type === 'active');
  await cluster.stopAll();
});

test('with the members option, a method cluster() is reported and never called, and a field of that name is ignored', async (t) => {
  const cluster = new TestCluster({ ids: ['a', 'b'] });
  const stateWith = (value: unknown) => ({
    state: { ...ledgers(), create: () => Object.assign(new Ledger(), { cluster: value }) },
  });
  await cluster.start(
    'a',
    stateWith(() => t.fail()),
  );
  await cluster.start('b', stateWith('eu-west'));
  t.is(await cluster.append('a', add()), 1);
  t.regex(cluster.events('a', 'trouble')[0]?.trouble.reason ?? '', /ignores state\.cluster\(\): remove or rename it/);
  t.deepEqual(cluster.events('b', 'trouble'), []);
  await cluster.stopAll();
});

test('early state: an append waits for a founder that starts late, and fails with NoQuorumError if it never does', async (t) => {
  const cluster = new TestCluster({ ids: ['a', 'b'] });
  const a = await cluster.start('a', early(cluster.ids));
  t.like(await cluster.clock.failure(a.append(add())), {
    code: 'PAXAKOS_NO_QUORUM',
    communicationErrors: [{ node: 'b' }],
  });
  const commit = a.append(add());
  await cluster.clock.pass(10_000);
  await cluster.start('b', early(cluster.ids));
  t.is((await cluster.clock.run(commit)).round, 1);
  await cluster.stopAll();
});

test('early state: node.cluster shows a change as soon as its entry is applied', async (t) => {
  const cluster = await started();
  const seen: string[] = [];
  const b = cluster.node('b');
  b.on('apply', ({ entry }) => entry?.id === '+d' && seen.push(b.cluster.map(({ id }) => id).join('')));
  await cluster.append('a', change('+d'));
  await cluster.level();
  t.deepEqual(seen, ['abcd']);
  await cluster.stopAll();
});
