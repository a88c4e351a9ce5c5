// Goal: no object that the application and the node share can make a snapshot, a state or a result wrong. Method: states that count in
// objects which they share, a snapshot that is read after further entries, and callers that change what they get.

import test from 'ava';
import {
  type AnyState,
  BytesMap,
  type Codec,
  createNode,
  jsonCodec,
  type LogEntry,
  type State,
  StateMap,
} from '../../src/index.ts';
import { defineInternalDecoration } from '../../src/internal/index.ts';
import { memoryNetwork } from '../../src/memory/index.ts';
import { markImmutable } from '../../src/plugin-kit/index.ts';
import { ValueCopy } from '../../src/values/value-copy.ts';
import { seeded, TestClock } from './test-clock.ts';
import { TestDisk } from './test-disk.ts';

type Add = LogEntry<'add', { key: string; item?: unknown }, unknown>;

/** A state whose counters must add up to the number of entries. */
interface Counters extends State<Add> {
  sum(): number;
}

const keysOf = (count: number): string[] => Array.from({ length: count }, (_, index) => `${index}`);
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);

interface Counter {
  count: number;
}

const plain =
  (size: number) =>
  (frozen: Record<string, Counter> = Object.fromEntries(keysOf(size).map((key) => [key, { count: 0 }]))): Counters => {
    const map = new Map(Object.entries(frozen));
    return {
      apply({ key }) {
        const counter = map.get(key) as Counter;
        counter.count += 1;
        return counter;
      },
      freeze: () => Object.fromEntries(map),
      sum: () => sumOf([...map.values()].map(({ count }) => count)),
    };
  };

/** `cellOf` returns the place in a value at which the state counts. */
const inStateMap =
  <V>(blank: () => V, cellOf: (value: V) => Record<number, number>) =>
  (frozen: Iterable<readonly [string, V]> = keysOf(2_000).map((key) => [key, blank()])): Counters => {
    const map = new StateMap(frozen);
    return {
      apply({ key }) {
        const value = map.get(key) as V;
        const cell = cellOf(value);
        const count = (cell[0] as number) + 1;
        if (!Object.isFrozen(cell)) return void Object.assign(cell, [count]);
        const fresh = blank();
        cellOf(fresh)[0] = count;
        return void map.set(key, fresh);
      },
      freeze: () => map.freeze(),
      sum: () => sumOf([...map].map(([, value]) => cellOf(value)[0] as number)),
    };
  };

function inBytesMap(frozen = new BytesMap(keysOf(2_000).map((key) => [key, new Uint8Array(8)]))): Counters {
  const map = new BytesMap(frozen);
  return {
    apply: ({ key }) => void map.set(key, (map.get(key) as Uint8Array).fill((map.get(key)?.[0] as number) + 1)),
    freeze: () => map.freeze(),
    sum: () => sumOf([...map].map(([, bytes]) => bytes[0] as number)),
  };
}

function inBytes(bytes: Uint8Array = new Uint8Array(2_000)): Counters {
  return {
    apply: ({ key }) => bytes.set([(bytes[Number(key)] as number) + 1], Number(key)),
    freeze: () => bytes,
    sum: () => sumOf([...bytes]),
  };
}

/** Passes bytes through in both directions, without a copy. */
const bytesCodec: Codec = {
  encode: (value) => (value instanceof Uint8Array ? value : jsonCodec.encode(value)),
  decode: (bytes) => (bytes.length === 2_000 ? bytes : jsonCodec.decode(bytes)),
};

class Hidden {
  #count: number;
  constructor(count: number) {
    this.#count = count;
  }
  add(by: number): number {
    this.#count += by;
    return this.#count;
  }
}

function inInstances(counts: readonly number[] = keysOf(20_000).map(() => 0)): Counters {
  const all = counts.map((count) => new Hidden(count));
  return {
    apply: ({ key }) => all[Number(key)]?.add(1),
    freeze: () => all,
    sum: () => sumOf(all.map((each) => each.add(0))),
  };
}

/** Encodes each instance in a part of its own, and uses one buffer for all parts. */
const instanceCodec: Codec = {
  ...jsonCodec,
  *encodeParts(all) {
    const buffer = new Uint8Array(10);
    for (const each of all as Hidden[]) yield buffer.fill(each.add(0));
  },
  async decodeParts(parts) {
    const counts: unknown[] = [];
    for await (const part of parts) counts.push(part[0]);
    return counts;
  },
};

/** A node that is the only member of its cluster. */
function soleMember<S extends AnyState>(make: (frozen?: never) => S, codec: Codec = jsonCodec) {
  const clock = new TestClock();
  const disk = new TestDisk();
  let view = clock.view();
  let appended = 0;
  const builder = (snapshot?: AsyncIterable<Uint8Array>) =>
    createNode<Counters>({
      id: 'a',
      members: ['a'],
      state: { create: () => make() as never, thaw: (frozen) => make(frozen as never) as never },
      transport: memoryNetwork({ clock: view }).transport('a'),
      storage: (snapshot === undefined ? disk : new TestDisk()).storage(),
      starting: { as: 'founder', ...(snapshot && { snapshot }) },
      clock: view,
      random: seeded(1),
      codec,
      snapshotEveryBytes: 2_000,
    });
  return {
    clock,
    disk,
    builder,
    start: (snapshot?: AsyncIterable<Uint8Array>) => clock.run(builder(snapshot).start()),
    entry: (key: number, item: unknown = null): Add => {
      appended += 1;
      return { id: `${appended}`, type: 'add', key: `${key}`, item };
    },
    kill: () => {
      view.kill();
      disk.crash();
      view = clock.view();
    },
  };
}

const stale = { consistency: 'stale' } as const;
const eightBytes = () => new Uint8Array(8);

for (const [what, make, codec] of [
  ['plain objects', plain(2_000)],
  ['more plain objects than one step copies', plain(20_000)],
  ['plain objects that a codec of its own encodes', plain(20_000), { ...jsonCodec }],
  ['bytes in a StateMap', inStateMap(eightBytes, (bytes) => bytes)],
  [
    'a StateMap whose values are frozen only at the top',
    inStateMap(
      () => Object.freeze({ counts: [0] }),
      ({ counts }) => counts,
    ),
  ],
  ['the bytes that a BytesMap returns', inBytesMap],
  ['bytes that its codec passes through', inBytes, bytesCodec],
  ['private fields that only its codec reads', inInstances, instanceCodec],
] as const) {
  test(`H102: a backup has the state of its round if the state counts in ${what}`, async (t) => {
    const { clock, entry, start } = soleMember(make, codec);
    const node = await start();
    const add = (to: typeof node, key: number) => clock.run(to.append(entry(key)).then((commit) => commit.applied()));
    await add(node, 1_999);
    const backup = await node.takeSnapshot({ consistency: 'stale' });
    for (const key of [0, 1_000, 1_999]) await add(node, key);
    t.is(await node.read((state) => state.sum(), stale), 4);
    // The second restore shows that the first one has not changed the backup through the argument of `thaw`.
    for (const _ of [1, 2]) {
      const restored = await start(backup);
      await add(restored, 7);
      t.is(await restored.read((state) => state.sum(), stale), 2);
    }
  });
}

test('H102: no entry counts twice after a crash, if entries change shared objects while a snapshot is stored', async (t) => {
  const { clock, disk, entry, kill, start } = soleMember(plain(10_000));
  const node = await start();
  let count = 0;
  for (; disk.snapshot === undefined; count += 1) {
    await clock.run(node.append(entry(9_999)));
    // The snapshot advances only while time passes, so several entries are applied in each of its pauses.
    if (count % 10 === 0) await clock.pass(0);
  }
  kill();
  const restarted = await start();
  t.is(await clock.run(restarted.read((state) => state.sum(), { consistency: 'linearizable' })), count);
});

test('H102: a decoration gets the parts of the round in which it has frozen the state', async (t) => {
  const { builder, clock, entry } = soleMember(plain(20_000));
  const freezer = defineInternalDecoration()({
    name: 'freezer',
    inert: { freezeState: () => undefined },
    install: ({ freezeState }) => ({ freezeState }),
  });
  const node = await clock.run(builder().with(freezer).start());
  const expected = [...(node.freezer.freezeState() ?? [])];
  const [frozen, discarded] = [node.freezer.freezeState(), node.freezer.freezeState()];
  discarded?.discard?.();
  await clock.run(node.append(entry(19_999)).then((commit) => commit.applied()));
  t.true(Buffer.concat([...(frozen ?? [])] as Uint8Array[]).equals(Buffer.concat(expected as Uint8Array[])));
});

test('H82: while entries wait for the copy of a large state, the node commits and reads', async (t) => {
  const { clock, entry, start } = soleMember(plain(40_000));
  const node = await start();
  await clock.run(node.append(entry(0)).then((commit) => commit.applied()));
  await node.takeSnapshot({ consistency: 'stale' });
  const appended = node.append(entry(0)).then(async (commit) => ({
    commit,
    sum: await node.read((state) => state.sum(), stale),
  }));
  const { commit, sum } = await clock.run(appended);
  t.is(sum, 1);
  t.deepEqual(await clock.run(commit.applied()), { count: 2 });
});

test('H82: a frozen StateMap of plain values, a frozen BytesMap and a marked value need no copy', (t) => {
  const map = new StateMap(keysOf(5_000).map((key) => [key, { tags: [key] }] as const));
  map.set('again', { ...(map.get('0') as { tags: readonly [string] }) });
  const parts = [map.freeze(), new BytesMap([['a', eightBytes()]]).freeze(), markImmutable([{ a: 1 }])];
  const copy = new ValueCopy(parts);
  t.true(copy.advance(parts.length));
  for (const [index, part] of parts.entries()) t.is((copy.value as unknown[])[index], part);
  t.false(copy.isShared);
});

test('H102: a StateMap remembers its bytes while it grows and shrinks', (t) => {
  const bytes = eightBytes();
  const map = new StateMap<unknown>([['bytes', { bytes }]]);
  for (const change of [(key: string) => map.set(key, 0), (key: string) => map.delete(key)]) {
    for (const key of keysOf(1_000)) change(key);
    const copy = new ValueCopy(map.freeze());
    t.true(copy.advance(2_000));
    const before = bytes.slice();
    bytes.fill(map.size);
    t.deepEqual((copy.value as StateMap<unknown>).get('bytes'), { bytes: before });
  }
});

const circular: Record<string, unknown> = {};
Object.assign(circular, { left: circular, right: circular });

for (const [what, value, message] of [
  ['a Date', { at: new Date(0) }, /value\.last\.at/],
  ['a Map', new Map(), /value\.last/],
  ['a symbol key', { [Symbol('a')]: 1 }, /symbol keys/],
  ['the key __proto__', JSON.parse('{"__proto__":{}}') as unknown, /not safe to decode/],
  ['an extra property of an array', Object.assign([1], { total: 1 }), /only the items of an array/],
  ['a cycle', circular, /circular|nested deeper/],
] as const) {
  test(`H102: the copy of a large state keeps ${what}, so that the codec refuses it`, (t) => {
    const copy = new ValueCopy({ first: 1, last: value });
    t.true(copy.advance(1_000));
    t.throws(() => jsonCodec.encode(copy.value), { code: 'PAXAKOS_INVALID', message });
  });
}

test('H102: an outcome stays that of its entry, and a caller that changes it does not change the state', async (t) => {
  const { clock, entry, start } = soleMember(plain(1));
  const node = await start();
  const appends = [entry(0), entry(0)].map((each) => node.append(each).then((commit) => commit.applied()));
  const outcomes = (await clock.run(Promise.all(appends))) as Counter[];
  t.deepEqual(outcomes, [{ count: 1 }, { count: 2 }]);
  for (const outcome of outcomes) outcome.count = 100;
  t.is(await node.read((state) => state.sum(), stale), 2);
});

/** Keeps the item of each entry. */
function keeper(items: unknown[] = []) {
  const byKey = new Map<string, unknown>();
  const apply = ({ key, item }: Add): void => {
    items.push(item);
    byKey.set(key, item);
  };
  return { items, byKey, apply, freeze: () => items };
}
const kept = (state: unknown) => state as ReturnType<typeof keeper>;

test('H102: the result of a read stays as it is, and a caller that changes it does not change the state', async (t) => {
  const { clock, entry, start } = soleMember(keeper);
  const node = await start();
  const add = (key: number) => clock.run(node.append(entry(key, { tags: [] })).then((commit) => commit.applied()));
  await add(0);
  const [items, byKey] = await node.read((state) => [kept(state).items, kept(state).byKey] as const, stale);
  for (const item of [items[0], byKey.get('0')]) (item as { tags: string[] }).tags.push('mine');
  await add(1);
  t.deepEqual([items.length, byKey.size], [1, 1]);
  t.deepEqual(await node.read((state) => kept(state).items, stale), [{ tags: [] }, { tags: [] }]);
});

test('read: returns a state with methods, and a result beyond the limit of copies, as they are', async (t) => {
  const large = keysOf(100_001);
  const state = keeper(large);
  const node = await soleMember(() => state).start();
  t.is(await node.read<unknown>((each) => each, stale), state);
  t.true((await node.read((each) => kept(each).items, stale)) === large);
});

test('H102: a listener or an iterator that changes the entry of an event does not change the state', async (t) => {
  const { clock, entry, start } = soleMember(keeper);
  const node = await start();
  node.on('apply', (event) => void (event.entry?.item as number[] | undefined)?.push(2));
  const events = node.events();
  await clock.run(node.append(entry(0, [1])).then((commit) => commit.applied()));
  for await (const event of events) {
    if (event.type !== 'apply' || event.entry === undefined) continue;
    (event.entry.item as number[]).push(3);
    break;
  }
  t.deepEqual(await node.read((state) => kept(state).items, stale), [[1]]);
});

test('H102: an append takes the entry as it is at the call, also if a decoration waits', async (t) => {
  const { builder, clock, entry } = soleMember(keeper);
  const waiting = defineInternalDecoration()({
    name: 'waiting',
    install({ aroundAppend }) {
      aroundAppend((next) => (given, options) => Promise.resolve().then(() => next(given, options)), { mayWait: true });
      return {};
    },
  });
  const node = await clock.run(builder().with(waiting).start());
  const item = [1];
  const appended = node.append(entry(0, item));
  item.push(2);
  await clock.run(appended.then((commit) => commit.applied()));
  t.deepEqual(await node.read((state) => kept(state).items, stale), [[1]]);
});

test('H102: a state that changes the bytes of an entry does not change the log, if its codec decodes to views', async (t) => {
  const codec: Codec = {
    encode: (value) => Uint8Array.of((value as { item: number }).item),
    decode: (bytes) => ({ item: bytes }),
  };
  const make = (sum = 0) => {
    let total = sum;
    const apply = ({ item }: Add): void => {
      total += (item as Uint8Array)[0] as number;
      (item as Uint8Array).fill(0);
    };
    return { apply, freeze: () => total, sum: () => total };
  };
  const { builder, clock, entry } = soleMember(make, codec);
  const payloads: Uint8Array[] = [];
  const watcher = defineInternalDecoration()({
    name: 'watcher',
    install({ aroundRoute }) {
      aroundRoute((next) => ({
        begin(append, listener) {
          payloads.push(append.payload);
          return next.begin(append, listener);
        },
      }));
      return {};
    },
  });
  const node = await clock.run(builder().with(watcher).start());
  await clock.run(node.append(entry(0, 5)).then((commit) => commit.applied()));
  t.is(await node.read((state) => state.sum(), stale), 5);
  t.deepEqual(payloads, [Uint8Array.of(5)]);
});
