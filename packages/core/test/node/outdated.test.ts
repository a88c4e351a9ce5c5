// A node does not append entries that its code does not handle. If the log contains such an entry, the node keeps its state and
// still votes. It continues to apply entries once it runs newer code.
import test from 'ava';
import {
  applyWith,
  defineDecoration,
  type LogEntry,
  never,
  OutdatedError,
  UnknownEntryError,
} from '../../src/index.ts';
import { type StartOptions, startedCluster, TestCluster } from './test-cluster.ts';
import { add, type Op } from './test-state.ts';

/** Nodes with these options run an earlier release of the application, which has no entries of the type `bytes`. */
const former: StartOptions = { entryTypes: ['add', 'members', 'window', 'break'] };
let made = 0;
const bytes = (): Op => {
  made += 1;
  return { id: `bytes-${made}`, type: 'bytes', bytes: Uint8Array.of(1, 2) };
};
const stale = { consistency: 'stale' } as const;

/** Waits until these nodes know the whole log. They may be unable to apply its last entries. */
async function informed(cluster: TestCluster, ...ids: readonly string[]): Promise<void> {
  const committed = Math.max(...cluster.nodes.map((node) => node.committed));
  await cluster.clock.until(() => ids.every((id) => cluster.node(id).committed === committed));
}

test('H85: append: refuses an entry that has no handler, so the entry never reaches the log', async (t) => {
  const cluster = await startedCluster({}, former);
  await cluster.append('a', add());
  const typo = { ...add(), type: 'ad' } as never;
  for (const [id, entry, type] of [
    ['a', typo, 'ad'],
    ['b', bytes(), 'bytes'],
  ] as const) {
    const error = await cluster.clock.failure(cluster.node(id).append(entry));
    t.true(error instanceof UnknownEntryError);
    t.like(error, { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'none', entryType: type });
    t.is(
      (error as Error).message,
      `the code of this node does not handle entries of type "${type}"; it handles "add", "members", "window", "break": ` +
        'fix the type, or add a handler and restart the node',
    );
  }
  await cluster.append('a', add());
  await cluster.level();
  t.is(cluster.node('c').round, 2);
  await cluster.stopAll();
});

test('append: refuses an entry without a handler even if a decoration has replaced the entry', async (t) => {
  const replacing = defineDecoration()({
    name: 'replacing',
    install: ({ aroundAppend }) => {
      aroundAppend((next) => (_entry, options) => next(bytes(), options));
      return {};
    },
  });
  const cluster = await startedCluster({ ids: ['a'] }, { ...former, build: (builder) => builder.with(replacing) });
  const refused = cluster.node('a').append(add());
  t.like(await cluster.clock.failure(refused), { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'none' });
  await cluster.stopAll();
});

test('applyWith: names the types that it handles, so that append refuses a typo', async (t) => {
  type Count = LogEntry<'count', object, number>;
  let count = 0;
  const apply = applyWith<Count>({
    count: () => {
      count += 1;
      return count;
    },
  });
  t.deepEqual(apply.entryTypes, ['count']);
  const state = { create: () => ({ apply, freeze: () => count }), thaw: () => ({ apply, freeze: () => count }) };
  const cluster = await startedCluster({ ids: ['a'] }, { state: state as never });
  const refused = cluster.node('a').append({ id: '1', type: 'cuont' } as never);
  t.like(await cluster.clock.failure(refused), { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'none' });
  t.is(await cluster.append('a', { id: '2', type: 'count' } as never), 1);
  t.is(cluster.node('a').round, 1);
  await cluster.stopAll();
});

for (const order of ['abc', 'cba'])
  test(`H85: no node loses its state if a rolling upgrade in the order ${order} introduces a new entry type`, async (t) => {
    const cluster = await startedCluster({ disks: true }, former);
    await cluster.append('a', add());
    await cluster.level();
    const [first = '', second = '', third = ''] = order;
    await cluster.restart(first);
    t.is(await cluster.append(first, bytes()), 3);
    // The two other nodes are outdated, but still vote. So the upgraded node can append any entry.
    for (let count = 0; count < 5; count += 1) await cluster.append(first, add());
    await informed(cluster, second, third);
    for (const id of [second, third]) {
      t.is(cluster.node(id).status, 'outdated');
      t.is(cluster.ledger(id).sum, 1);
      t.deepEqual(cluster.events(id, 'outdated'), [{ type: 'outdated', round: 2, entryType: 'bytes' }]);
      t.deepEqual(cluster.events(id, 'eject'), []);
    }
    for (const id of [second, third]) {
      await cluster.restart(id);
      await cluster.append(id, add());
    }
    await cluster.level();
    t.is(cluster.ledger('a').log.length, 9);
    t.deepEqual(cluster.logs('b', 'c'), [cluster.ledger('a').log, cluster.ledger('a').log]);
    await cluster.stopAll();
  });

test('an outdated node refuses appends and reads with errors that name the entry it cannot apply', async (t) => {
  const cluster = await startedCluster({ disks: true, tuning: { recentBytesMax: 1 } });
  await cluster.append('a', add());
  await cluster.level();
  const early = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.restart('b', former);
  await cluster.append('a', bytes());
  await informed(cluster, 'b');
  const b = cluster.node('b');
  t.is(b.status, 'outdated');
  t.deepEqual(b.participation, { type: 'active' });
  const refused = [
    b.append(add()),
    b.append(add(), { leadership: 'require', retry: never }),
    b.read((state) => state.sum, stale),
    b.read((state) => state.sum, { consistency: 'linearizable' }),
    b.setConcurrency(7),
  ];
  for (const call of refused) {
    const error = await cluster.clock.failure(call);
    t.true(error instanceof OutdatedError);
    t.like(error, { code: 'PAXAKOS_OUTDATED', effect: 'none', round: 2, entryType: 'bytes' });
  }
  const late = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  const unreadable = await cluster.clock.failure(b.installSnapshot(late));
  t.regex(String(unreadable), /contains an entry of type "bytes" in round 2, but this node does not handle that type/);
  t.like(await cluster.clock.failure(b.installSnapshot(early)), { code: 'PAXAKOS_SNAPSHOT' });
  t.regex(
    String(await cluster.clock.failure(b.takeSnapshot({ consistency: 'stale' }))),
    /all entries after round 1 in memory/,
  );
  t.is(cluster.ledger('b').sum, 1);
  await cluster.stopAll();
});

test('start: refuses a state whose entryTypes are not an array of strings', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  for (const entryTypes of ['add', [1], {}])
    await t.throwsAsync(cluster.start('a', { entryTypes: entryTypes as never }), {
      code: 'PAXAKOS_INVALID',
      message: /^state\.entryTypes is/,
    });
});

test('a restarted outdated node stays outdated with the same code, and replays its own log with newer code', async (t) => {
  for (const isClean of [false, true]) {
    const cluster = await startedCluster({ disks: true });
    await cluster.append('a', add());
    await cluster.restart('b', former);
    await cluster.append('a', bytes());
    // A restart replays the log in batches, and only the first batch contains the unknown entry.
    for (let count = 0; count < 300; count += 1) await cluster.append('a', add());
    await informed(cluster, 'b');
    // The entries that b has learned become durable shortly afterwards.
    await cluster.clock.pass(100);
    const stop = async (): Promise<void> => {
      if (isClean) await cluster.stop('b');
      else cluster.kill('b');
    };
    await stop();
    await cluster.start('b', former);
    t.is(cluster.node('b').status, 'outdated');
    t.is(cluster.node('b').round, 1);
    t.deepEqual(cluster.events('b', 'outdated'), [{ type: 'outdated', round: 2, entryType: 'bytes' }]);
    t.like(await cluster.clock.failure(cluster.node('b').read((state) => state.sum, stale)), { effect: 'none' });
    await stop();
    cluster.network.cut('b');
    await cluster.start('b');
    t.deepEqual(cluster.ledger('b').log, cluster.ledger('a').log);
    cluster.network.heal();
    await cluster.append('b', add());
    await cluster.stopAll();
  }
});

test('a node without storage continues from the final snapshot that it took while it was outdated', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  const early = await cluster.stop('b');
  if (early === undefined) return t.fail();
  await cluster.start('b', { ...former, starting: { as: 'resume', snapshot: early } });
  await cluster.append('a', bytes());
  await informed(cluster, 'b');
  const snapshot = await cluster.stop('b');
  t.is(snapshot?.round, 1);
  if (snapshot === undefined) return;
  cluster.network.cut('b');
  await cluster.start('b', { starting: { as: 'resume', snapshot } });
  await cluster.clock.until(() => cluster.node('b').round === 2);
  t.deepEqual(cluster.ledger('b').log, cluster.ledger('a').log);
  await cluster.stopAll();
});

test('a leader steps down if apply() throws an UnknownEntryError, and applied() rejects with an OutdatedError', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  cluster.ledger('a').onApply = ({ type }) => {
    if (type === 'bytes') throw new UnknownEntryError(type);
  };
  const commits = await cluster.clock.run(
    Promise.all([cluster.node('a').append(bytes()), cluster.node('a').append(add())]),
  );
  for (const commit of commits)
    t.like(await cluster.clock.failure(commit.applied()), { code: 'PAXAKOS_OUTDATED', effect: 'unknown', round: 2 });
  t.is(cluster.node('a').status, 'outdated');
  t.is(await cluster.append('b', add()), 3);
  t.is(cluster.node('b').status, 'leading');
  await cluster.restart('a');
  await cluster.append('a', add());
  await cluster.level();
  t.deepEqual(cluster.logs('a'), cluster.logs('b'));
  await cluster.stopAll();
});

test('H85: a cluster whose nodes are all outdated resumes with its state intact once they run newer code', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add(7));
  await cluster.level();
  for (const id of cluster.ids)
    cluster.ledger(id).onApply = ({ type }) => {
      if (type === 'bytes') throw new UnknownEntryError(type);
    };
  await cluster.clock.run(cluster.node('a').append(bytes()));
  await cluster.clock.until(() => cluster.nodes.every(({ status }) => status === 'outdated'));
  for (const id of cluster.ids) {
    t.like(await cluster.clock.failure(cluster.node(id).append(add())), { code: 'PAXAKOS_OUTDATED', effect: 'none' });
    t.is(cluster.ledger(id).sum, 7);
  }
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id);
  t.is(await cluster.append('c', add(1)), 8);
  await cluster.level();
  for (const log of cluster.logs()) t.is(log.length, 3);
  await cluster.stopAll();
});

test('a membership change fails if the node becomes outdated while the change waits', async (t) => {
  const cluster = await startedCluster({ window: 64 });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  await cluster.append('a', add());
  cluster.ledger('a').onApply = ({ type }) => {
    if (type === 'bytes') throw new UnknownEntryError(type);
  };
  const a = cluster.node('a');
  // The learner d never starts, so its promotion waits, and is never appended.
  const changes = [a.members.promote('d'), a.members.remove('c')].map((change) => cluster.clock.failure(change));
  await cluster.clock.run(a.append(bytes()));
  t.like(await Promise.all(changes), [
    { code: 'PAXAKOS_OUTDATED', effect: 'none' },
    { code: 'PAXAKOS_OUTDATED', effect: 'unknown' },
  ]);
  await cluster.stopAll();
});

test('P10: a removal waits for a returning member that is outdated in the last rounds of its former vote', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 8 });
  cluster.network.setAll({ delayMs: 1 });
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('b');
  const a = cluster.node('a');
  const leaving = a.members.remove('b');
  // The removal is proposed by then, and not committed yet.
  await cluster.clock.pass(3);
  await cluster.clock.run(Promise.all([a.append(bytes()), leaving]));
  await cluster.clock.run(a.members.add('b'));
  const b = await cluster.start('b', former);
  await cluster.clock.pass(10_000);
  t.like(b, { status: 'outdated', participation: { type: 'active' } });
  const removal = a.members.remove('c');
  await cluster.clock.pass(10_000);
  t.is(a.members.all.length, 3);
  await cluster.append('a', add());
  t.regex(
    (await cluster.clock.run(a.health())).problems.join(),
    /b does not vote yet, because it cannot apply the log/,
  );
  await cluster.restart('b');
  await cluster.clock.run(removal);
  await cluster.stopAll();
});
