// Goal: a new version of a definition comes into force on all members at one round, and no acknowledged outcome changes. Method: nodes on
// a virtual clock restart with other definitions of the seats.

import type { VersionStatus } from '@paxakos/coordination/internal';
import { usedBy } from '@paxakos/coordination/internal';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { defineMember, type MemberDefinition } from '../src/index.ts';
import { collect, MemberCluster } from './member-cluster.ts';
import { answersOf, edited, one, outcomeOf, partsOfOne, partsOfTwo, three, two, twoAlone } from './seat-versions.ts';

const ids = ['a', 'b', 'c'];
const statusOf = (cluster: MemberCluster, id = 'a'): Promise<VersionStatus> =>
  cluster.clock.run(Object(cluster.node(id)).memberVersion.status());
const book = (cluster: MemberCluster, count: number, id = 'a'): Promise<unknown> =>
  cluster.clock.run(outcomeOf(cluster.node(id), { count }));
const refusalOf = (starting: Promise<unknown>): Promise<string> =>
  starting.then(
    () => 'it starts',
    (error: Error) => `${error.message} ${String(error.cause)}`,
  );
const fail = (): never => {
  throw new Error('no such hall');
};

/** A process of version 1 that could host, until it leaves. */
function oldStandby() {
  const listeners = new Set<() => void>();
  const old = { name: 'pid 7', reads: (name: string) => (name === 'memberVersion' ? 1 : 254), handles: () => true };
  const all = [old];
  const onChange = (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const set = (...standbys: typeof all): void => {
    all.splice(0, 1, ...standbys);
    for (const listener of listeners) listener();
  };
  return { standbys: { all, onChange }, leave: () => set(), come: () => set(old) };
}

async function booked(
  members: readonly string[],
  more: object = {},
  first: MemberDefinition = one,
): Promise<MemberCluster> {
  const cluster = await new MemberCluster(members).startAll(first, more);
  await book(cluster, 60);
  return cluster;
}

for (const locks of [true, false]) {
  const more = { locks };
  const title = (text: string): string => `H109 versions ${locks ? 'with' : 'without'} locks: ${text}`;

  test(title('previous stays in force until the last member is new, and can then be deleted'), async (t) => {
    const cluster = await booked(ids, more);
    await cluster.clock.run(outcomeOf(cluster.node('a'), { type: 'ping' }));
    for (const id of ['a', 'b']) await cluster.restart(id, two, more);
    t.true(await book(cluster, 20));
    const heldBackBy = [{ member: 'c', reason: 'has a process with version 1' }];
    t.deepEqual(await statusOf(cluster), { inForce: 1, newest: 2, heldBackBy, previous: 'needed' });
    const read = (state: { own?: object }): unknown => Object(state.own ?? state).freeze();
    const seen = cluster.node('a').read(read as never, { consistency: 'linearizable' });
    t.deepEqual(await cluster.clock.run(seen), { free: 20, waiting: [] });
    await cluster.restart('c', two, more);
    t.false(await book(cluster, 20));
    t.deepEqual(await statusOf(cluster), { inForce: 2, newest: 2, heldBackBy: [], previous: 'deletable' });
    for (const id of ids) await cluster.restart(id, twoAlone, more);
    t.true(await book(cluster, 5));
    t.deepEqual(await answersOf(cluster, 'free'), [15, 15, 15]);
    t.deepEqual(await answersOf(cluster, 'waiting', ['c']), [['nobody']]);
  });

  test(title('a rollback works before the switch, and other code refuses the data after it'), async (t) => {
    const cluster = await booked(ids, more);
    await cluster.restart('a', two, more);
    await book(cluster, 20);
    await cluster.restart('a', one, more);
    t.deepEqual(await answersOf(cluster, 'free'), [20, 20, 20]);
    for (const id of ids) await cluster.restart(id, two, more);
    await cluster.stop('a');
    t.regex(await refusalOf(cluster.start('a', one, more)), /the state has version 2, but this node has version 1/);
    const plain = { ...more, version: 2, state: partsOfTwo.state };
    t.regex(await refusalOf(cluster.start('a', undefined, plain)), /no member definition of that version/);
    const skipping = edited(twoAlone, { version: 3 });
    t.regex(await refusalOf(cluster.start('a', skipping, more)), /lacks version 2 of the state.*previous/);
    await cluster.start('a', two, more);
    t.deepEqual(await answersOf(cluster, 'free'), [20, 20, 20]);
  });

  test(title('after crashes, the first call gets the end of a chain, whose snapshot is stored'), async (t) => {
    const disk = new TestDisk();
    const life = (): object => {
      disk.crash();
      return { ...more, storage: disk.storage() };
    };
    await booked(['a'], life());
    const cluster = new MemberCluster(['a']);
    const node = await cluster.start('a', three, life());
    t.deepEqual(await cluster.clock.run(Promise.all([node.query('free'), outcomeOf(node, { count: 20 })])), [
      50,
      false,
    ]);
    t.like(await statusOf(cluster), { inForce: 3, previous: 'deletable' });
    const next = await new MemberCluster(['a']).startAll(edited(twoAlone, { version: 3 }), life());
    t.deepEqual(await answersOf(next, 'free', ['a']), [50]);
  });

  test(title('a member joins a switched cluster with or without previous'), async (t) => {
    const cluster = await new MemberCluster().startAll(one, more);
    await cluster.clock.run(outcomeOf(cluster.node('a'), { type: 'ping' }));
    await book(cluster, 60);
    for (const id of ids) await cluster.restart(id, two, more);
    for (const [id, member] of [
      ['d', two],
      ['e', twoAlone],
    ] as const) {
      await cluster.start(id, member, { ...more, starting: { as: 'join' } });
      await cluster.clock.run(cluster.node('a').members.add({ id }));
      await cluster.clock.pass(5_000);
      t.true(await book(cluster, 1, id));
    }
    t.deepEqual(await answersOf(cluster, 'free', ['a', 'd', 'e']), [38, 38, 38]);
  });
}

test('versions: a new cluster gets the state that its newest version creates', async (t) => {
  const cluster = await booked(ids, {}, three);
  t.deepEqual(await answersOf(cluster, 'free'), [100, 100, 100]);
  t.like(await statusOf(cluster), { inForce: 3 });
});

test('H109 versions: a member that is down holds the switch and the deletion back', async (t) => {
  const cluster = await booked(ids);
  await cluster.restart('c', two);
  await cluster.stop('c');
  for (const id of ['a', 'b']) await cluster.restart(id, two);
  t.true(await book(cluster, 20));
  t.like(await statusOf(cluster), { inForce: 1, heldBackBy: [{ member: 'c', reason: 'does not answer' }] });
  await cluster.start('c', two);
  await cluster.clock.pass(3_000);
  await cluster.stop('c');
  t.like(await statusOf(cluster), { inForce: 2, previous: 'needed' });
});

test('H109 versions: an older standby holds the switch back', async (t) => {
  const cluster = await booked(['a']);
  await cluster.restart('a', two, { standbys: oldStandby().standbys });
  t.true(await book(cluster, 20));
  t.like(await statusOf(cluster), { inForce: 1, heldBackBy: [{ member: 'a' }] });
});

test('H109 versions: a definition is refused if previous is deleted too early, or added too late', async (t) => {
  const cluster = await booked(ids);
  await cluster.restart('a', two);
  await cluster.stop('a');
  t.regex(await refusalOf(cluster.start('a', twoAlone)), /the data is older than version 2: put previous back/);
  const young = await booked(['a'], {}, twoAlone);
  await young.stop('a');
  t.regex(await refusalOf(young.start('a', two)), /the data has begun with version 2: remove previous/);
  await young.start('a', edited(three, { previous: twoAlone }));
  t.deepEqual(await answersOf(young, 'free', ['a']), [110]);
});

test('versions: a version without previous switches nothing, and can be rolled back', async (t) => {
  const cluster = await booked(['a']);
  await cluster.restart('a', edited(one, { version: 2, entryVersions: { ping: 2 } }));
  t.true(await book(cluster, 20));
  t.is(cluster.node('a').versions.own, 2);
  await cluster.restart('a', one);
  t.deepEqual(await answersOf(cluster, 'free', ['a']), [20]);
});

const failures: readonly (readonly [string, unknown, RegExp])[] = [
  ['throws', fail, /no such hall/],
  ['changes its input and throws', (seats: { waiting: string[] }) => seats.waiting.pop() && fail(), /no such hall/],
  ['returns a promise', () => Promise.reject(new Error('late')), /returned a promise/],
  ['returns nothing', () => {}, /returned nothing/],
  ['returns what the codec refuses', () => ({ free: fail }), /function/],
  ['returns a form that thaw ignores', () => 7, /thaw has ignored its argument/],
  ['misspells a field', () => ({ fre: 7, waiting: ['ada'] }), /thaw has ignored state.fre/],
];

for (const [what, migrate, text] of failures)
  test(`H109 versions: previous stays in force, loudly, if migrate ${what}`, async (t) => {
    const cluster = await booked(['a'], {}, two);
    await cluster.restart('a', edited(three, { migrate }));
    t.true(await book(cluster, 5));
    t.deepEqual(await answersOf(cluster, 'waiting', ['a']), [['nobody']]);
    t.like(await cluster.clock.run(cluster.node('a').health()), { details: [{ code: 'migrationFailed' }] });
    t.regex(cluster.warnings.join('\n'), text);
    await cluster.restart('a', two);
    await cluster.restart('a', three);
    t.deepEqual(await answersOf(cluster, 'free', ['a']), [105]);
  });

test('H109 versions: a migrate that throws on one follower holds all members back', async (t) => {
  const cluster = await booked(ids);
  for (const id of ids) await cluster.restart(id, id === 'c' ? edited(two, { migrate: fail }) : two);
  t.deepEqual(await answersOf(cluster, 'rule'), ['any', 'any', 'any']);
  t.regex((await cluster.clock.run(cluster.node('a').health())).problems.join(), /migrate to version 2 fails on "c"/);
});

const picky = edited(two, { migrate: (free: number) => (free === 40 ? { free, waiting: [] } : fail()) });

for (const failing of [ids, ['b']])
  test(`H109 versions: previous stays in force if migrate begins to throw on ${failing.join()} after its trial`, async (t) => {
    const cluster = await booked(ids);
    const { standbys, leave } = oldStandby();
    for (const id of ids) await cluster.restart(id, failing.includes(id) ? picky : two, { standbys });
    await cluster.clock.run(cluster.node('a').leadership.transfer('a'));
    await book(cluster, 1);
    leave();
    await cluster.clock.pass(5_000);
    t.deepEqual(await answersOf(cluster, 'rule'), ['any', 'any', 'any']);
    t.deepEqual(await answersOf(cluster, 'free'), [39, 39, 39]);
  });

test('H109 versions: a migrate with different results holds the switch back, until all members have the same', async (t) => {
  const cluster = await booked(ids);
  const { standbys, leave } = oldStandby();
  const generous = edited(two, { migrate: (free: number) => ({ free: free + 1, waiting: [] }) });
  for (const id of ids) {
    await cluster.restart(id, id === 'c' ? generous : two, { standbys });
    // So each member has tried another state.
    await book(cluster, 1);
  }
  leave();
  await cluster.clock.pass(2_000);
  t.deepEqual(await answersOf(cluster, 'free'), [37, 37, 37]);
  t.like(await statusOf(cluster), { inForce: 1, heldBackBy: [{ member: 'c' }] });
  t.like(await cluster.clock.run(cluster.node('a').health()), { details: [{ code: 'migrationFailed' }] });
  t.regex(cluster.warnings.join('\n'), /has another result on "c"/);
  await cluster.restart('c', two);
  t.deepEqual(await answersOf(cluster, 'rule'), ['ten', 'ten', 'ten']);
  t.deepEqual(await answersOf(cluster, 'free'), [37, 37, 37]);
});

test('H109 versions: a standby that appears while the log drains holds the switch back', async (t) => {
  const cluster = await booked(['a']);
  const { standbys, leave, come } = oldStandby();
  await cluster.restart('a', two, { standbys });
  leave();
  cluster.node('a').on('apply', come);
  await cluster.clock.pass(2_000);
  t.like(await statusOf(cluster), { inForce: 1 });
});

test('H109 versions: the census learns the version in force, and runs no migrate for that', async (t) => {
  const cluster = await booked(['a'], {}, two);
  for (const member of [three, edited(three, { migrate: fail })]) {
    await cluster.restart('a', member, { standbys: oldStandby().standbys });
    const used = await cluster.node('a').read(usedBy, { consistency: 'stale' });
    t.like(used, { formats: { memberVersion: 2 }, entryTypes: ['book'] });
  }
});

test('H109 versions: a follower that misses the last trial, and fails at the switch, fetches a snapshot', async (t) => {
  const cluster = await booked(ids);
  const { standbys, leave } = oldStandby();
  for (const id of ids) await cluster.restart(id, id === 'b' ? picky : two, { standbys });
  await cluster.clock.run(cluster.node('a').leadership.transfer('a'));
  await book(cluster, 1);
  leave();
  const unlisten = cluster.node('a').on('apply', () => cluster.network.cut('b'));
  await cluster.clock.pass(3_000);
  unlisten();
  cluster.network.heal();
  await cluster.clock.pass(5_000);
  t.deepEqual(await answersOf(cluster, 'rule'), ['ten', 'ten', 'ten']);
  t.deepEqual(await answersOf(cluster, 'free'), [39, 39, 39]);
});

test('versions: what only the new version has waits for the switch, and old callers go on after it', async (t) => {
  const guarded = edited(two, { authorize: ({ client }: { client: string }) => client !== 'banned' });
  const cluster = await booked(ids);
  const { clock } = cluster;
  for (const id of ['a', 'b']) await cluster.restart(id, guarded);
  const [old, young, banned] = [
    await cluster.connect(one),
    await cluster.connect(two),
    await cluster.connect(two, 'banned'),
  ];
  const rules = collect(old.watch('rule'));
  t.true(await clock.run(outcomeOf(banned, { count: 11 })));
  for (const fields of [{ type: 'leave' }, { count: 50, name: 'ada' }])
    t.like(await clock.failure(outcomeOf(cluster.node('a'), fields)), { code: 'PAXAKOS_UPGRADE', effect: 'none' });
  const waiting = Promise.all([
    outcomeOf(young, { count: 50, name: 'bob' }),
    young.query('waiting'),
    cluster.node('a').query('waiting'),
  ]);
  await clock.pass(1_000);
  await cluster.restart('c', guarded);
  await clock.run(waiting);
  t.false(await clock.run(outcomeOf(old, { count: 11 })));
  t.deepEqual(await answersOf(cluster, 'waiting', ['c']), [['bob', 'nobody']]);
  t.deepEqual(rules.items, ['any', 'ten']);
  t.like(await clock.failure(banned.query('free')), { code: 'PAXAKOS_FORBIDDEN' });
  t.like(await clock.failure(outcomeOf(old, { type: 'ping' })), { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'none' });
  t.like(await clock.failure(old.query('old')), { code: 'PAXAKOS_INVALID' });
  t.like(await clock.failure(outcomeOf(old, { type: 'paxakos/version', from: 2, to: 9 })), { code: 'PAXAKOS_INVALID' });
});

test('H109 versions: an entry that the switch overtakes is checked again, and takes effect once', async (t) => {
  const cluster = await booked(ids);
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const slow = { '~standard': { version: 1, validate: (value: unknown) => released.then(() => ({ value })) } };
  const member = edited(two, { previous: edited(one, { schemas: { book: slow } }) });
  for (const id of ['a', 'b']) await cluster.restart(id, member);
  const session = (await cluster.clock.run(cluster.node('b').session())).next();
  const ticketed = Object(cluster.node('b')).append({ id: 'x', type: 'book', count: 1 }, { session });
  const outcomes = Promise.all(['a', 'b'].map((id) => outcomeOf(cluster.node(id), { count: 11 })));
  await cluster.restart('c', member);
  release();
  t.deepEqual(await cluster.clock.run(outcomes), [false, false]);
  await cluster.clock.run(ticketed);
  t.deepEqual(await answersOf(cluster, 'free'), [39, 39, 39]);
  t.deepEqual(await answersOf(cluster, 'waiting', ['c']), [['nobody', 'nobody']]);
});

test('H109 versions: a version without a schema gets no entry that the former schema has changed', async (t) => {
  const cluster = await booked(ids);
  let release = (): void => {};
  const doubled = new Promise((resolve) => {
    release = () => resolve({ value: { count: 2 } });
  });
  const previous = edited(one, { schemas: { book: { '~standard': { version: 1, validate: () => doubled } } } });
  const member = edited(one, { version: 2, previous, schemas: {} });
  for (const id of ['a', 'b']) await cluster.restart(id, member);
  const outcome = outcomeOf(cluster.node('a'), { count: 1 });
  await cluster.restart('c', member);
  release();
  await cluster.clock.run(outcome);
  t.deepEqual(await answersOf(cluster, 'free'), [39, 39, 39]);
});

test('H109 versions: an entry that a new leader places behind the switch is skipped, and appended again', async (t) => {
  const more = { features: { delegation: false, ensureLeadership: false, heartbeats: false, autofill: false } };
  const cluster = await booked(ids, more);
  const { clock, network } = cluster;
  const { standbys, leave } = oldStandby();
  for (const id of ids) await cluster.restart(id, two, { ...more, standbys });
  for (const id of ['c', 'a']) await book(cluster, 1, id);
  await clock.pass(1_000);
  const c = cluster.node('c');
  leave();
  // The leader applies a no-op right before it proposes the switch.
  const unlisten = cluster.node('a').on('apply', () => network.cut('c'));
  await clock.pass(10_000);
  unlisten();
  const outcomes: unknown[] = [];
  c.on('apply', ({ entry, outcome }) => String(entry?.type) === 'book' && outcomes.push(outcome));
  network.heal();
  t.false(await book(cluster, 11, 'c'));
  t.deepEqual(outcomes, [{ 'paxakos/version': 'skipped' }, false]);
});

test('H109 versions: the switch happens while the log is never idle, and no call fails', async (t) => {
  const cluster = await booked(ids);
  for (const id of ['a', 'b']) await cluster.restart(id, two);
  await cluster.stop('c');
  cluster.network.setAll({ delayMs: 10 });
  const callers = [cluster.node('a'), cluster.node('b'), await cluster.connect()];
  const calls: Promise<unknown>[] = [];
  for (let step = 0; step < 300; step += 1) {
    if (step === 20) await cluster.start('c', two);
    calls.push(outcomeOf(callers[step % 3] as object, { count: 0 }));
    await cluster.clock.pass(6);
  }
  t.is(await cluster.node('a').query('rule', undefined, { consistency: 'stale' }), 'ten');
  t.deepEqual(new Set(await cluster.clock.run(Promise.all(calls))), new Set([true]));
});

test('versions: defineMember and the compiler refuse a succession that cannot work', (t) => {
  const refuses = (parts: object, option: string): void =>
    void t.like(
      t.throws(() => edited(two, parts)),
      { option },
    );
  refuses({ version: 1 }, 'version');
  refuses({ version: undefined }, 'version');
  refuses({ previous: undefined }, 'previous');
  refuses({ previous: partsOfOne }, 'previous');
  refuses({ previous: defineMember({}) }, 'previous.state');
  refuses({ migrate: async () => 1 }, 'migrate');
  refuses({ migrate: 1 }, 'migrate');
  refuses({ codec: {} }, 'codec');
  defineMember({ ...partsOfOne, version: 2, previous: one });
  // @ts-expect-error: the frozen forms differ, so migrate is needed
  defineMember({ ...partsOfTwo, previous: one });
  // @ts-expect-error: the result lacks a field
  defineMember({ ...partsOfTwo, previous: one, migrate: (free) => ({ free }) });
  // @ts-expect-error: the former state is a number
  defineMember({ ...partsOfTwo, previous: one, migrate: (free: string) => ({ free: free.length, waiting: [] }) });
});
