// Goal: a correct codec pays nothing for the check of maps, even if it knows only its own state, and a lossy one is refused. Method: each seed
// builds a codec for one shop. A plain round trip says whether it loses rows. The tests count calls, and use no real clock.

import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import test from 'ava';
import { BytesMap, type Codec, createNode, StateMap } from '../../src/index.ts';
import { memoryNetwork, volatileStorage } from '../../src/memory/index.ts';
import { bytesOf } from '../node/snapshot-bytes.ts';
import { seeded, TestClock } from '../node/test-clock.ts';
import { TestDisk } from '../node/test-disk.ts';

// biome-ignore lint/suspicious/noExplicitAny: each seed has another shape
type Shape = any;
type Row = readonly [string, Uint8Array];

const rowOf = (key: string): Row => [key, new Uint8Array(64)];
const keysUpTo = (count: number, from = 0): string[] => Array.from({ length: count - from }, (_, at) => `${from + at}`);

/** The ways to read a map. `keys` is a list that the shop keeps beside it. The last three can lose rows. */
const readers: Record<string, (map: Shape, keys: string[]) => Iterable<Row>> = {
  iterator: (map) => map,
  *'keys and get'(map) {
    for (const key of map.keys()) yield [key, map.get(key)];
  },
  *get(map, keys) {
    for (const key of keys) yield [key, map.get(key)];
  },
  'iterator, unless the map is empty': (map) => (map.size === 0 ? [] : map),
  'get of all but one': (map, keys) => keys.slice(1).map((key) => [key, map.get(key)]),
  'get of the first key for each': (map, keys) => keys.map(() => [keys[0] as string, map.get(keys[0])]),
  nothing: () => [],
};

interface Design {
  readonly Kind?: Shape;
  readonly rows?: string;
  readonly coupons?: string;
  /** The shop also freezes an index, which the codec skips and `thaw` rebuilds. */
  readonly hasIndex?: boolean;
  readonly isWhole?: boolean;
  readonly isAsync?: boolean;
}

function shopOf({ Kind = StateMap, rows = 'iterator', coupons = 'iterator', hasIndex, isWhole, isAsync }: Design) {
  const counts = { thaws: 0, parts: 0, applied: 0, appliedAtLastPart: 0 };
  function* encodeParts({ keys, maps }: Shape): Generator<Uint8Array> {
    yield serialize(keys);
    for (const [name, reader] of Object.entries({ rows, coupons }))
      for (const row of readers[reader]?.(maps[name], keys[name]) ?? []) {
        counts.parts += 1;
        counts.appliedAtLastPart = counts.applied;
        yield serialize([name, row]);
      }
  }
  const decodeAll = ([keys, ...all]: Uint8Array[]): Shape => ({
    keys: deserialize(keys as Uint8Array),
    all: all.map((part) => deserialize(part)),
  });
  const inParts: Codec = {
    encode: serialize,
    decode: deserialize,
    encodeParts,
    async decodeParts(parts) {
      const all: Uint8Array[] = [];
      for await (const part of parts) all.push(part);
      return decodeAll(all);
    },
  };
  const whole: Codec = {
    encode: (value: Shape) => serialize('maps' in value ? [...encodeParts(value)] : value),
    decode: (bytes) => (Array.isArray(deserialize(bytes)) ? decodeAll(deserialize(bytes)) : deserialize(bytes)),
  };
  const create = ({ keys = { rows: [], coupons: [] }, all = [] }: Shape = {}): Shape => {
    const maps: Shape = { rows: new Kind(), coupons: new Kind() };
    for (const [name, row] of all) maps[name].set(...row);
    const frozenIndex = () => hasIndex && new StateMap(keys.rows.map((key: string) => [key, 1])).freeze();
    return {
      sizes: () => [maps.rows.size, maps.coupons.size],
      apply({ map, added }: Shape) {
        counts.applied += 1;
        keys[map].push(...added);
        for (const key of added) maps[map].set(...rowOf(key));
      },
      freeze: () => ({
        keys,
        maps: { rows: maps.rows.freeze(), coupons: maps.coupons.freeze(), index: frozenIndex() },
      }),
    };
  };
  const thaw = (frozen: Shape): Shape => {
    counts.thaws += 1;
    return isAsync ? Promise.resolve(create(frozen)) : create(frozen);
  };
  return { codec: isWhole ? whole : inParts, state: { create, thaw }, counts };
}

async function start({ codec, state }: Shape, disk?: TestDisk, more?: object) {
  const clock = new TestClock();
  const transport = memoryNetwork({ clock: clock.view() }).transport('a');
  const options = { id: 'a', members: ['a'], state, codec, transport, clock: clock.view(), ...more };
  const node: Shape = await clock.run(
    createNode<Shape>({ ...options, ...(disk && { storage: disk.storage() }) }).start(),
  );
  const refusals: unknown[] = [];
  node.on('hookError', ({ error }: Shape) => refusals.push(error.cause?.code));
  let id = 0;
  const append = async (added: string[], map = 'rows') =>
    await (await node.append({ id: `${++id}`, type: 'add', map, added })).applied();
  return {
    clock,
    node,
    refusals,
    append,
    add: (added: string[], map?: string) => clock.run(append(added, map)),
    /** Resolves to the bytes of a backup, or to the code of its refusal. */
    backUp: () =>
      clock.run<Shape>(
        node
          .takeSnapshot({ consistency: 'stale' })
          .then(buffer)
          .catch(({ cause }: Shape) => cause?.code),
      ),
    sizes: () => clock.run(node.read((shop: Shape) => shop.sizes(), { consistency: 'stale' })),
    stop: () => clock.run<Shape>(node.stop()),
  };
}

const seeds = Number(process.env['SEEDS'] ?? (process.env['PAXAKOS_VERIFY'] === 'true' ? 1_000 : 120));

test.serial(
  'H82: a snapshot and a backup of a codec for one state are refused if they lose rows, and only then',
  async (t) => {
    const outcomes = new Set<boolean>();
    for (let seed = 1; seed <= seeds; seed += 1) {
      const random = seeded(seed);
      const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)] as Item;
      const [reader, flag] = [() => pick(...Object.keys(readers)), () => pick(true, false, false)];
      const design = { rows: reader(), coupons: reader(), hasIndex: flag(), isWhole: flag(), isAsync: flag() };
      const [shop, disk] = [shopOf({ ...design, Kind: pick<Shape>(StateMap, BytesMap) }), new TestDisk()];
      const running = await start(shop, disk);
      const keys = { rows: [] as string[], coupons: [] as string[] };
      const isLossy = (): boolean =>
        (['rows', 'coupons'] as const).some(
          (map) => new Map(readers[design[map]]?.(new Map(keys[map].map(rowOf)), keys[map])).size < keys[map].length,
        );
      // Each backup but the first meets the verdict of an earlier one.
      for (const map of ['rows', pick('rows', 'coupons'), pick('rows', 'coupons')] as ('rows' | 'coupons')[]) {
        const added = keysUpTo(keys[map].length + pick(0, 1, 2, 80), keys[map].length);
        keys[map].push(...added);
        await running.add(added, map);
        const backup = await running.backUp();
        t.is(backup instanceof Buffer ? 'taken' : backup, isLossy() ? 'PAXAKOS_INVALID' : 'taken', `seed ${seed}`);
      }
      await running.stop();
      t.deepEqual(running.refusals, isLossy() ? ['PAXAKOS_INVALID'] : [], `seed ${seed}`);
      const restarted = await start(shop, disk);
      t.deepEqual(await restarted.sizes(), [keys.rows.length, keys.coupons.length], `seed ${seed}`);
      await restarted.stop();
      outcomes.add(isLossy());
    }
    t.is(outcomes.size, 2);
  },
);

for (const rows of ['iterator', 'get'])
  test.serial(`H82: entries are applied while a codec for one state encodes a snapshot with ${rows}`, async (t) => {
    const [shop, disk] = [shopOf({ rows }), new TestDisk()];
    const { add, append, backUp, clock, refusals, stop } = await start(shop, disk, { snapshotEveryBytes: 10_000 });
    const { counts } = shop;
    await add(keysUpTo(10_000));
    t.true(counts.parts < 10_000, 'the stored snapshot has only begun');
    await add(['during the stored snapshot']);
    t.true(counts.parts < 10_000);
    await clock.pass(1_000);
    t.true(counts.parts >= 10_000 && counts.parts < 10_010, 'it is encoded once');
    counts.parts = 0;
    const [, partsBefore] = await Promise.all([backUp(), append(['during the backup']).then(() => counts.parts)]);
    t.true(partsBefore < 10_000 && counts.parts > 10_000);
    await stop();
    t.deepEqual([counts.thaws, refusals], [0, []]);
  });

for (const isWhole of [true, false]) {
  const kind = isWhole ? 'a codec without parts' : 'a codec with parts';

  test.serial(
    `H82: with ${kind}, only the first snapshot with an index is thawed, until the index has doubled`,
    async (t) => {
      const shop = shopOf({ hasIndex: true, isWhole });
      const { add, backUp, stop } = await start(shop);
      const thaws: number[] = [];
      let size = 0;
      for (const next of [100, 101, 150, 150, 201, 202]) {
        await add(keysUpTo(next, size));
        size = next;
        t.true((await backUp()) instanceof Buffer);
        thaws.push(shop.counts.thaws);
      }
      t.deepEqual(thaws, [1, 1, 1, 1, 2, 2]);
      await stop();
    },
  );

  test.serial(`H82: with ${kind}, a stored snapshot with an index replaces the log, also under writes`, async (t) => {
    const [shop, disk] = [shopOf({ hasIndex: true, isWhole }), new TestDisk()];
    const { add, clock, refusals, stop } = await start(shop, disk, { snapshotEveryBytes: 10_000 });
    await add(keysUpTo(5_000));
    for (const key of ['a', 'b', 'c']) await add([key]);
    await clock.pass(1_000);
    t.deepEqual([shop.counts.thaws, refusals], [1, []]);
    t.truthy(disk.snapshot);
    await stop();
  });

  test.serial(`H82: with ${kind}, the snapshot of stop() has passed its trial, also without a storage`, async (t) => {
    for (const coupons of ['iterator', 'nothing']) {
      const { add, refusals, stop } = await start(shopOf({ coupons, hasIndex: true, isWhole }));
      await add(['a']);
      await add(['b'], 'coupons');
      const snapshot = await stop();
      t.deepEqual(refusals, coupons === 'nothing' ? ['PAXAKOS_INVALID'] : []);
      t.is(snapshot !== undefined && (await bytesOf(snapshot)).length > 0, coupons !== 'nothing');
    }
  });
}

/** A state of `node:v8` with `padding` bytes and a skipped map, of which `thaw` rebuilds only the first `rebuilt` keys. */
function partlyRebuilt(rebuilt: number, padding: (keys: string[]) => number) {
  const create = (keys: string[] = []): Shape => ({
    apply: ({ added }: Shape) => keys.push(...added),
    freeze: () => ({ padding: new Uint8Array(padding(keys)), map: new StateMap(keys.map(rowOf)).freeze() }),
  });
  return {
    codec: { encode: serialize, decode: deserialize },
    state: { create, thaw: () => create(keysUpTo(rebuilt)) },
  };
}

for (const [title, padding] of Object.entries<(keys: string[]) => number>({
  'has grown while the state has not': () => 5_000,
  'is in a small state': (keys) => keys.length,
}))
  test.serial(`H82: a verdict does not hold for a skipped map that ${title}`, async (t) => {
    const { add, backUp, stop } = await start(partlyRebuilt(10, padding));
    await add(keysUpTo(10));
    t.true((await backUp()) instanceof Buffer);
    await add(['10']);
    t.is(await backUp(), 'PAXAKOS_INVALID');
    await stop();
  });

test.serial('H82: no entry is applied while a trial decodes, and a stop cancels that trial', async (t) => {
  for (const isStopped of [false, true]) {
    const shop = shopOf({ hasIndex: true });
    let open = (): void => {};
    const gate = new Promise<void>((resolve) => {
      open = resolve;
    });
    const decodeParts = (parts: Shape) => gate.then(() => shop.codec.decodeParts?.(parts));
    const missed: number[] = [];
    const thaw = (frozen: Shape): Shape => {
      missed.push(shop.counts.applied - frozen.all.length);
      return shop.state.thaw(frozen);
    };
    const { add, clock, node } = await start({ state: { ...shop.state, thaw }, codec: { ...shop.codec, decodeParts } });
    await add(['a']);
    const backup = node.takeSnapshot({ consistency: 'stale' }).catch(() => {});
    await clock.pass(10);
    await clock.run(node.append({ id: 'late', type: 'add', map: 'rows', added: ['b'] }));
    t.is(shop.counts.applied, 1);
    const stopping = isStopped && node.stop();
    if (isStopped) await clock.until(() => shop.counts.applied === 2);
    open();
    await clock.run(Promise.all([backup, stopping]));
    if (!isStopped) await clock.run(node.stop());
    t.is(shop.counts.applied, 2);
    t.deepEqual(new Set(missed), new Set([0]), 'each thaw has had all applied entries');
  }
});

const v8: Codec = { encode: serialize, decode: deserialize };
const mapOf = (count: number): StateMap<unknown> => new StateMap(keysUpTo(count).map(rowOf)).freeze();

for (const [title, later] of Object.entries<Shape>({
  'under another name': { frozen: { balances: mapOf(10) } },
  'under another name, although it is empty': { frozen: { index: mapOf(10), coupons: mapOf(0) } },
  'in another version of the state': { frozen: { index: mapOf(10) }, version: 2 },
}))
  test.serial(`H82: a verdict does not hold for a skipped map ${title}`, async (t) => {
    let now: Shape = { frozen: { index: mapOf(10) } };
    const create = (): Shape => ({ apply() {}, freeze: () => ({ padding: new Uint8Array(5_000), ...now.frozen }) });
    const thaw = (): Shape => (now === later ? undefined : create());
    const state = { create, thaw, versionOf: () => now.version };
    const { backUp, stop } = await start({ codec: v8, state }, undefined, { version: 2 });
    t.true((await backUp()) instanceof Buffer);
    now = later;
    t.is(await backUp(), 'PAXAKOS_INVALID');
    await stop();
  });

for (const isAsync of [false, true])
  test.serial(
    `H82: a live map that grows after its snapshot is ${isAsync ? 'thawed' : 'read with get'} is no loss`,
    async (t) => {
      const live = new StateMap([rowOf('a')]);
      const running: Shape = {};
      const create = (): Shape => ({
        apply: ({ added: [key] }: Shape) => void live.set(...rowOf(key)),
        freeze: () => ({ map: live, keys: [...live.keys()] }),
      });
      const thaw = async ({ keys }: Shape): Promise<unknown> => {
        await running.append(['during the thaw']);
        return { freeze: () => new StateMap(keys.map(rowOf)) };
      };
      const rowsOf = ({ map, keys }: Shape) => (isAsync || !keys ? [] : keys.map((key: string) => map.get(key)));
      const codec = { ...v8, encode: (value: Shape) => serialize({ ...value, rows: rowsOf(value) }) };
      const disk = new TestDisk();
      const { add, append, clock, refusals, stop } = await start({ codec, state: { create, thaw } }, disk, {
        snapshotEveryBytes: 1_000,
      });
      running.append = append;
      await clock.run(Promise.all([append(['b'.repeat(3_000)]), append(['c']).then(() => append(['d']))]));
      await add(['e']);
      await clock.pass(100);
      t.deepEqual([refusals, disk.snapshot !== undefined], [[], true]);
      running.append = () => {};
      await stop();
    },
  );

test.serial('H82: a storage that keeps no snapshot keeps its log if the codec loses a map', async (t) => {
  for (const [rows, isKept] of [
    ['nothing', true],
    ['iterator', false],
  ] as const) {
    const storage = volatileStorage({ retain: 0 });
    const shop = shopOf({ rows, isWhole: true });
    const { append, clock, refusals, stop } = await start(shop, undefined, { storage, snapshotEveryBytes: 1_000 });
    for (const key of keysUpTo(20)) await clock.run(append([key.repeat(200)]));
    t.deepEqual([storage.retainedFrom === 1, refusals], [isKept, isKept ? ['PAXAKOS_INVALID'] : []]);
    await stop();
  }
});

test.serial('H82: a trial does not thaw after the node has discarded its state', async (t) => {
  const shop = shopOf({ hasIndex: true });
  const later: Shape = {};
  const decodeParts = async (parts: Shape) => {
    await Promise.resolve().then(() => later.node.eject());
    return await shop.codec.decodeParts?.(parts);
  };
  const { add, backUp, node, stop } = await start({ ...shop, codec: { ...shop.codec, decodeParts } });
  later.node = node;
  await add(['a']);
  await backUp();
  t.is(shop.counts.thaws, 0);
  await stop();
});

test.serial('H82: a storage that begins to read during an asynchronous thaw gets no lossy snapshot', async (t) => {
  const [shop, disk] = [shopOf({ rows: 'nothing', isWhole: true }), new TestDisk()];
  const after = (ms: number) => new Promise<void>((resolve) => running.clock.view().after(ms, resolve));
  const thaw = (frozen: Shape) => after(50).then(() => shop.state.thaw(frozen));
  const storage: Shape = disk.storage();
  const save = storage.saveSnapshot.bind(storage);
  storage.saveSnapshot = (...args: unknown[]) => after(5).then(() => save(...args));
  const running = await start({ ...shop, state: { ...shop.state, thaw } }, undefined, { storage });
  await running.add(['a']);
  await running.stop();
  t.deepEqual([running.refusals, disk.snapshot, shop.counts.thaws], [['PAXAKOS_INVALID'], undefined, 1]);
});
