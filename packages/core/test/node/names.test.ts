// Ids, cluster names, members and addresses as people type them. With `literalNames`, a test writes the data that an earlier release wrote.
import test from 'ava';
import {
  defineDecoration,
  flagsFromEnvironment,
  InvalidError,
  type NodeInfo,
  type Transport,
} from '../../src/index.ts';
import { cleanNames } from '../../src/internal/index.ts';
import { createNode, type StartOptions, startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

const typed = (options: object): StartOptions => options;
const idsOf = (cluster: TestCluster, id = 'a') => cluster.node(id).members.all.map((member) => member.id);
const warningsOf = (cluster: TestCluster, id: string) =>
  cluster.events(id, 'trouble').flatMap(({ trouble }) => (trouble.type === 'misspelled' ? (trouble.reason ?? '') : []));

/** Adds the check of a transport that needs `tcp://` addresses. */
function addressed(cluster: TestCluster, id: string): Transport {
  const checkedAddress = ({ address = '' }: NodeInfo): string => {
    if (!/^tcp:/i.test(address)) throw new InvalidError('address', address, 'write tcp://host:port');
    return address.toLowerCase();
  };
  return Object.assign(cluster.network.transport(id), { checkedAddress });
}

test('an ordinary spelling of id, cluster and members gives the same cluster as the clean one', async (t) => {
  const cluster = new TestCluster();
  await cluster.start('a', typed({ members: 'a, b, c'.split(','), cluster: 'prod' }));
  await cluster.start('b', typed({ id: '"b"\r\n', members: '"a,b,c"\r'.split(','), cluster: "\ufeff'prod'" }));
  await cluster.start(
    'c',
    typed({ id: 'c\n', members: [{ id: ' a', zone: 'eu', notes: false }, 'b', 'c\n'], cluster: 'prod\n' }),
  );
  t.is(await cluster.append('c', add()), 1);
  await cluster.clock.pass(10_000);
  t.deepEqual(
    cluster.nodes.map(({ id }) => id),
    ['a', 'b', 'c'],
  );
  t.deepEqual(idsOf(cluster, 'b'), ['a', 'b', 'c']);
  t.deepEqual(
    cluster.ids.flatMap((id) => cluster.events(id, 'trouble')),
    [],
  );

  const clusterId = `"${cluster.node('a').clusterId?.toUpperCase()}"\n`;
  const c = await cluster.restart('c', typed({ cluster: 'prod', clusterId }));
  await cluster.clock.until(() => c.clusterId === cluster.node('a').clusterId);
  await cluster.stopAll();
});

const ambiguous: readonly (readonly [object, RegExp])[] = [
  [{ id: 'C' }, /^id is "C", but members lists "c": write both in the same way/],
  [{ id: 'c', members: ['a', 'b', 'C\n'] }, /^id is "c", but members lists "C"/],
  [{ id: 'ab', members: ['a\u200bb', 'c'] }, /members lists "a\\u200bb"/],
  [{ members: ['a,b,c'] }, /members lists "a,b,c": pass each id as an element/],
  [{ id: 'c\u200b' }, /^id is "c\\u200b": remove the invisible character/],
  [{ id: ' \n' }, /^id is " \\n": pass a name that is not blank/],
  [{ cluster: '"prod' }, /^cluster is "\\"prod": remove the single quotation mark/],
  [{ members: ['a', 'c', 'c\n'] }, /^members has the id "c" twice/],
  ...['adress', 'addres', 'Address', 'addr', 'adderss'].map(
    (key) =>
      [
        { members: [{ id: 'c', [key]: 'tcp://c:1' }] },
        RegExp(`^members\\[0\\]\\.${key} is misspelt: write address`),
      ] as const,
  ),
  [{ members: ['c', { id: 'd', voter: false }] }, /^members\[1\]\.voter is misspelt: write votes/],
  [{ members: [{ id: 'c', address: 'c:1' }] }, /^address is "c:1": write tcp:/],
  [{ address: 'c:1' }, /^address is "c:1": write tcp:/],
];

test('an ambiguous spelling gets an error that names its cause, and leaves the storage empty', async (t) => {
  const cluster = new TestCluster({ disks: true });
  for (const [options, message] of ambiguous) {
    const all = { ...cluster.optionsOf('c'), transport: addressed(cluster, 'c'), ...options };
    await t.throwsAsync(cluster.clock.run(createNode(all).start()), { instanceOf: InvalidError, message });
    t.throws(() => createNode({ ...all, storage: false }), { instanceOf: InvalidError, message });
  }
  t.deepEqual(cluster.disks.get('c')?.records, []);
});

test('a node whose id resembles that of a member joins if starting says so', async (t) => {
  const cluster = await startedCluster({}, { literalNames: true });
  await cluster.clock.run(cluster.node('a').members.add('C'));
  const joined = await cluster.start('C', { starting: { as: 'join' } });
  await cluster.clock.until(() => joined.participation.type === 'active');
  t.deepEqual(idsOf(cluster), ['a', 'b', 'c', 'C']);
  await cluster.stopAll();
});

test('node.members: reads ids and addresses like the options, and logs nothing that is ambiguous', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  const { members } = await cluster.start('a', {
    transport: addressed(cluster, 'a'),
    members: [{ id: 'a', address: '"TCP://a:1"' }],
  });
  const run = (call: Promise<void>) => cluster.clock.run(call);
  await run(members.add(' d\n'));
  await run(members.add({ id: '"e"', address: ' TCP://e:1\r', votes: false }));
  await run(members.setAddress('d\r', 'TCP://d:1\n'));
  const all = [
    { id: 'a', address: 'tcp://a:1' },
    { id: 'd', address: 'tcp://d:1' },
    { id: 'e', address: 'tcp://e:1', votes: false },
  ];
  t.deepEqual(members.all, all);
  const { round } = cluster.node('a');
  for (const [call, message] of [
    [() => members.add({ id: 'f', address: 'f:1' }), /write tcp:/],
    [() => members.replace('d', { id: 'f', address: 'f:1' }), /write tcp:/],
    [() => members.setAddress('d', 'd:1'), /write tcp:/],
    [() => members.add({ id: 'f', adress: 'tcp://f:1' } as never), /^member\.adress is misspelt/],
    [() => members.add('D'), /^member\.id is "D", but "d" is already a member/],
    [() => members.add('f\u200b'), /"f\\u200b": remove the invisible/],
    [() => members.remove('D'), /no member has this id: write it like the member "d"/],
  ] as const)
    await t.throwsAsync(run(call()), { message });
  t.is(cluster.node('a').round, round);
  await run(members.replace(' d', 'f\n', { force: true }));
  await run(members.remove("'e'", { force: true }));
  t.deepEqual(idsOf(cluster), ['a', 'f']);
  await cluster.stopAll();
});

const literalIds = ['a', ' b', 'c\n'];
const literal = { cluster: 'prod\r', literalNames: true };

for (const end of ['kill', 'stop'] as const)
  for (const [how, spell] of [
    ['the same options', (name: string) => name],
    ['corrected options', (name: string) => name.trim()],
  ] as const)
    test(`a cluster with literal names is restarted node by node, after a ${end}, with ${how}, and warns`, async (t) => {
      const cluster = await startedCluster({ ids: literalIds, disks: true }, literal);
      for (const [index, id] of literalIds.entries()) {
        await cluster[end](id);
        const node = await cluster.start(
          id,
          typed({ id: spell(id), cluster: spell('prod\r'), members: literalIds.map(spell) }),
        );
        await cluster.clock.until(() => node.participation.type === 'active');
        t.is(node.id, id);
        t.is(await cluster.append(id, add()), index + 1);
      }
      const kept = warningsOf(cluster, ' b').map((reason) => /the node uses (".*?")/.exec(reason)?.[1]);
      t.deepEqual(kept, ['" b"', '"prod\\r"', '"c\\n"']);
      await cluster.clock.run(cluster.node('a').members.replace('c', 'c'));
      await cluster.clock.run(cluster.node('a').members.setAddress(' b', 'there'));
      t.deepEqual(cluster.node('a').members.all, [{ id: 'a' }, { id: ' b', address: 'there' }, { id: 'c' }]);
      await cluster.stopAll();
    });

test('a node that loses its disk in a cluster with literal names says what to set, and then rejoins', async (t) => {
  const cluster = await startedCluster({ ids: literalIds, disks: true }, { literalNames: true });
  cluster.kill(' b');
  cluster.disks.set(' b', new TestDisk());
  await cluster.start(' b', { transport: cluster.network.transport('b') });
  await cluster.clock.pass(6_000);
  t.regex(warningsOf(cluster, ' b').join(), /reads " b" as "b".*set literalNames: true/);
  const b = await cluster.restart(' b', { literalNames: true });
  await cluster.clock.until(() => b.participation.type === 'active');
  t.is((await cluster.restart(' b')).id, ' b');
  t.is(await cluster.append(' b', add()), 1);
  await cluster.stopAll();
});

test('a node that has never joined because of a literal name takes the clean one, and keeps it', async (t) => {
  const cluster = new TestCluster({ disks: true });
  const options = { id: 'c\n', cluster: 'paxakos\n' };
  await cluster.start('c', { ...options, literalNames: true, transport: cluster.network.transport('c\n') });
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.restart('c', options)]);
  t.is(await cluster.append('c', add()), 1);
  t.is((await cluster.restart('c', options)).id, 'c');
  t.is(await cluster.append('c', add()), 2);
  await cluster.stopAll();
});

test('a snapshot with literal names can be resumed, and as a backup it founds a cluster with clean names', async (t) => {
  const cluster = await startedCluster({ ids: [' b'] }, literal);
  await cluster.append(' b', add());
  const snapshot = (await cluster.stop(' b')) as never;
  t.is((await cluster.start(' b', { cluster: 'prod', starting: { as: 'resume', snapshot } })).id, ' b');
  await cluster.stopAll();
  await cluster.start('b', { id: ' b', cluster: 'prod\r', starting: { as: 'founder', snapshot } });
  t.is(await cluster.append('b', add()), 2);
  t.deepEqual(idsOf(cluster, 'b'), ['b']);
  await cluster.stopAll();
});

test('a node with data starts despite a misspelt field or an unusable address, and warns', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], disks: true });
  cluster.kill('a');
  await cluster.start(
    'a',
    typed({ transport: addressed(cluster, 'a'), address: 'a:1', members: [{ id: 'a', adress: 'x' }] }),
  );
  t.is(await cluster.append('a', add()), 1);
  t.regex(warningsOf(cluster, 'a').join(), /write tcp:.*adress is misspelt/);
  await cluster.stopAll();
});

test('control characters of an id or a cluster name reach no problem, error or trouble raw', async (t) => {
  const evil = 'x\u001b[2J\u009b\n\u202ey';
  const cluster = new TestCluster({ ids: ['a', evil] });
  const a = await cluster.start('a', { cluster: evil });
  const textsOf = async () => [
    ...(await cluster.clock.run(a.health())).problems,
    String(await cluster.clock.failure(a.append(add()))),
  ];
  const texts = await textsOf();
  await cluster.start(evil, { cluster: evil, concurrency: 3 });
  await cluster.clock.until(() => cluster.events('a', 'trouble').length > 0);
  await cluster.restart(evil, { cluster: evil });
  await cluster.append('a', add());
  cluster.kill(evil);
  texts.push(...(await textsOf()), ...cluster.events('a', 'trouble').map(({ trouble }) => trouble.reason ?? ''));
  for (const text of texts) t.regex(text, /^[ -~]*x\\u001b\[2J\\u009b\\n\\u202ey[ -~]*$/);
  t.true(texts.length >= 5);
  await cluster.stopAll();
});

test('flags: quotes, line ends and the letter case of a name do not count', async (t) => {
  const flags = flagsFromEnvironment({
    PAXAKOS_FLAGS: '"MY-STATS=off, other=\'On\'"\r\n',
    PAXAKOS_FLAG_A: '"off"\r',
    PAXAKOS_FLAG_B: '""',
  });
  t.deepEqual(flags, { 'MY-STATS': false, other: true, a: false });
  t.throws(() => flagsFromEnvironment({ PAXAKOS_FLAGS: '\u200bverify=off' }), { message: /"\\u200bverify=off"/ });
  const cluster = new TestCluster({ ids: ['a'] });
  const stats = defineDecoration()({ name: 'myStats', install: () => ({ read: async () => 1 }) });
  const node = await createNode({ ...cluster.optionsOf('a'), flags })
    .with(stats)
    .start();
  await t.throwsAsync(node.myStats.read(), { code: 'PAXAKOS_DECORATION_DISABLED' });
  await cluster.clock.run(node.stop());
});

test('cleanNames: cleans the options of a client, unless its names are literal', (t) => {
  const options = {
    id: 'w\n',
    cluster: '"prod"',
    clusterId: ' AB',
    members: ['"a', { id: 'b"', address: ' tcp://b:1' }],
    own: 1,
  };
  const members = [{ id: 'a' }, { id: 'b', address: 'tcp://b:1' }];
  t.deepEqual(cleanNames(options), { id: 'w', cluster: 'prod', clusterId: 'ab', members, own: 1 });
  t.like(cleanNames({ ...options, literalNames: true }), { id: 'w\n', cluster: '"prod"', members: [{ id: '"a' }] });
  t.throws(() => cleanNames({ members: [{ id: 'a', adress: 'x' }] }), { message: /adress is misspelt/ });
  t.like(cleanNames({ id: 7, members: [null] } as never), { id: 7, members: [null] });
});
