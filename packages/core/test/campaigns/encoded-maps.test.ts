// Goal: a node refuses exactly those snapshots that would lose the content of a map, and keeps its log. Method: each seed nests a map in
// containers. A node with the codec of a real library takes a snapshot, and restarts. A plain round trip says whether the codec loses the map.
import { buffer } from 'node:stream/consumers';
import { deserialize, serialize } from 'node:v8';
import test from 'ava';
import { Encoder } from 'cbor-x';
import { Packr } from 'msgpackr';
import { SuperJSON } from 'superjson';
import { FrozenState } from '../../src/formats/frozen-state.ts';
import { BytesMap, type Codec, createNode, jsonCodec, StateMap } from '../../src/index.ts';
import { memoryNetwork } from '../../src/memory/index.ts';
import { markImmutable } from '../../src/plugin-kit/index.ts';
import { seeded, TestClock } from '../node/test-clock.ts';
import { TestDisk } from '../node/test-disk.ts';

// biome-ignore lint/suspicious/noExplicitAny: each seed has another shape
type Shape = any;

const [packr, cbor, taught] = [new Packr({ moreTypes: true }), new Encoder(), new SuperJSON()];
taught.registerCustom<Shape, Shape>(
  {
    isApplicable: (value): value is Shape => value instanceof StateMap,
    serialize: (map) => taught.stringify([...map]),
    deserialize: (text) => new StateMap(taught.parse<Shape>(text)),
  },
  'StateMap',
);
const textCodec = (json: SuperJSON): Codec => ({
  encode: (value) => Buffer.from(json.stringify(value)),
  decode: (bytes) => json.parse(Buffer.from(bytes).toString()),
});
const v8: Codec = { encode: serialize, decode: deserialize };
const codecs: Record<string, Codec> = {
  'node:v8': v8,
  msgpackr: { encode: (value) => packr.pack(value), decode: (bytes) => packr.unpack(bytes) },
  'cbor-x': { encode: (value) => cbor.encode(value), decode: (bytes) => cbor.decode(bytes) },
  SuperJSON: textCodec(new SuperJSON()),
  'SuperJSON that knows only StateMap': textCodec(taught),
};

const inParts = (codec: Codec, count: number): Codec => ({
  ...codec,
  *encodeParts(value) {
    const bytes = codec.encode(value).slice();
    yield* count === 1 ? [bytes] : [bytes.subarray(0, 1), bytes.subarray(1)];
  },
  async decodeParts(parts) {
    const all: Uint8Array[] = [];
    for await (const part of parts) all.push(part);
    return codec.decode(Buffer.concat(all));
  },
});

class Box {
  inner: unknown;
}
const twice = { name: 'shared' };
const many = Array.from({ length: 100 }, (_, index) => [index]);

/** How each container wraps a value, and how `thaw` finds the value again. */
const containers: [(inner: Shape) => unknown, (outer: Shape) => unknown][] = [
  [(inner) => ({ inner }), ({ inner }) => inner],
  [(inner) => ({ a: twice, inner, b: twice }), ({ inner }) => inner],
  [(inner) => ({ ...Object.fromEntries(many.entries()), inner }), ({ inner }) => inner],
  [
    (inner) => ({
      get inner() {
        return inner;
      },
    }),
    ({ inner }) => inner,
  ],
  [(inner) => Object.assign(new Box(), { inner }), ({ inner }) => inner],
  [(inner) => [inner, inner], ([inner]) => inner],
  [(inner) => [...many, inner], (list) => list.at(-1)],
  [(inner) => [...many, { row: [inner] }], (list) => list.at(-1).row[0]],
  [(inner) => new Map([['a', inner]]), (map) => map.get('a')],
  [(inner) => new Map([[inner, 1]]), ([[inner]]) => inner],
  [(inner) => new Set([inner]), ([inner]) => inner],
  [(inner) => new StateMap([['a', inner]]).freeze(), ([[, inner]]) => inner],
];

interface Case {
  readonly codec: Codec;
  readonly isAsync?: boolean;
  freeze(keys: string[]): unknown;
  thaw(frozen: Shape): string[];
}

/** Adds each key in a new run of a node, which stores a snapshot when it stops. Returns the keys after a last restart. */
async function restarted(given: Case, keys: string[]): Promise<{ keys: string[]; refusals: number }> {
  const [clock, disk] = [new TestClock(), new TestDisk()];
  const stateOf = (all: string[] = []) => ({
    all,
    apply: ({ id }: Shape) => all.push(id),
    freeze: () => given.freeze([...all]),
  });
  const thaw = (frozen: unknown): Shape => stateOf(given.thaw(frozen));
  const state = { create: stateOf, thaw: given.isAsync ? async (frozen: unknown) => thaw(frozen) : thaw };
  const result = { keys: [] as string[], refusals: 0 };
  for (const id of [...keys, undefined]) {
    const transport = memoryNetwork({ clock: clock.view() }).transport('a');
    const options = {
      id: 'a',
      members: ['a'],
      state,
      transport,
      storage: disk.storage(),
      clock: clock.view(),
      codec: given.codec,
    };
    const node: Shape = await clock.run(createNode<Shape>(options).start());
    node.on('hookError', ({ error }: Shape) => {
      if (id !== undefined && error.cause.code === 'PAXAKOS_INVALID') result.refusals += 1;
    });
    if (id === undefined)
      result.keys = (await clock.run<Shape>(node.read(({ all }: Shape) => all, { consistency: 'stale' }))).toSorted();
    else await clock.run((await clock.run<Shape>(node.append({ id, type: 'add' }))).applied());
    await clock.run(node.stop());
  }
  return result;
}

const entriesOf = (keys: string[]) => keys.map((key) => [key, new Uint8Array(1)] as const);
const keysOf = (map: Shape): string[] => Array.from(map, ([key]: Shape) => key);

function caseOf(codec: Codec, seed: number): Case {
  const random = seeded(seed);
  const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const path = Array.from({ length: pick(0, 1, 1, 2, 3, 8) }, () => pick(...containers));
  const [Kind, isFrozen, isIndex] = [pick<Shape>(StateMap, BytesMap), pick(true, false), pick(true, false, false)];
  return {
    codec: pick(codec, codec, inParts(codec, 1), inParts(codec, 2)),
    isAsync: pick(true, false, false),
    freeze(keys) {
      const map = new Kind(entriesOf(keys));
      // This read of the map must not count as one by the codec.
      const rows = keysOf(map);
      return {
        rows: isIndex ? rows : [],
        nested: path.reduce((inner, [wrap]) => wrap(inner), isFrozen ? map.freeze() : map),
      };
    },
    thaw: ({ rows, nested }) => (isIndex ? rows : keysOf(path.reduceRight((outer, [, open]) => open(outer), nested))),
  };
}

function isLossy(given: Case): boolean {
  const bytes = given.codec.encode(given.freeze(['a']));
  try {
    return given.thaw(given.codec.decode(bytes)).length === 0;
  } catch {
    return true;
  }
}

const seeds = Number(process.env['SEEDS'] ?? (process.env['PAXAKOS_VERIFY'] === 'true' ? 1_000 : 80));
const keys = ['a', 'b'];

for (const [name, codec] of Object.entries(codecs))
  test.serial(`H82: with ${name}, a snapshot is refused if it would lose a map, and only then`, async (t) => {
    for (let seed = 1; seed <= seeds; seed += 1) {
      const given = caseOf(codec, seed);
      t.deepEqual(
        await restarted(given, keys).catch(String),
        { keys, refusals: isLossy(given) ? 2 : 0 },
        `seed ${seed}`,
      );
    }
  });

test.serial(
  'H82: a snapshot that has passed does not vouch for a later one, and a circular state is checked',
  async (t) => {
    const freeze = (all: string[]): unknown => {
      const frozen = { rows: all.slice(0, 1), map: new StateMap(entriesOf(all)).freeze() };
      return Object.assign(frozen, { frozen });
    };
    t.deepEqual(await restarted({ codec: { ...v8 }, freeze, thaw: ({ rows }) => rows }, keys), { keys, refusals: 1 });
  },
);

test.serial('H82: a snapshot is refused if it would lose a map that toJSON returns', async (t) => {
  const codec = { ...jsonCodec, encode: (value: unknown) => Buffer.from(JSON.stringify(value)) };
  const freeze = (all: string[]) => ({ toJSON: () => new StateMap(entriesOf(all)) });
  t.deepEqual(await restarted({ codec: inParts(codec, 1), freeze, thaw: keysOf }, keys), { keys, refusals: 2 });
});

test.serial('H82: a node does not thaw a large snapshot whose codec reads each map', async (t) => {
  let thaws = 0;
  const large = entriesOf(Array.from({ length: 20_000 }, (_, index) => `${index}`));
  const freeze = (rows: string[]) => ({ rows, maps: [new BytesMap(large).freeze(), new StateMap(large).freeze()] });
  const thaw = ({ rows }: Shape): string[] => {
    thaws += 1;
    return rows;
  };
  t.deepEqual(await restarted({ codec: { ...jsonCodec }, freeze, thaw }, keys), { keys, refusals: 0 });
  t.is(thaws, 2, 'once for each restart');
});

const json: Codec = {
  encode: (value) => Buffer.from(JSON.stringify(value)),
  decode: (bytes) => JSON.parse(Buffer.from(bytes).toString()),
};
const lossyShapes: Record<string, (map: Shape) => unknown> = {
  'a map in an object that is marked as immutable': (map) => markImmutable({ map }),
  'a map that only a getter iterates': (map) => ({
    map,
    get total() {
      return keysOf(map).length;
    },
  }),
  'a map that toJSON iterates and returns': (map) => ({ toJSON: () => ({ map, total: keysOf(map).length }) }),
  'a map in a property of a Map': (map) => Object.assign(new Map(), { map }),
  'an empty map that thaw needs': (map) => ({ map: [...map], other: new StateMap().freeze() }),
};

for (const [name, shapeOf] of Object.entries(lossyShapes))
  test.serial(`H82: a snapshot is refused if it would lose ${name}`, async (t) => {
    const freeze = (all: string[]) => shapeOf(new StateMap(all.map((key) => [key, 1])).freeze());
    const thaw = ({ map, other = [] }: Shape) => [...keysOf(map), ...other];
    for (const codec of [json, inParts(json, 1), inParts(json, 2)])
      t.deepEqual(await restarted({ codec, freeze, thaw }, keys), { keys, refusals: 2 });
  });

test.serial('H82: the search for maps ends although getters or toJSON create objects endlessly', async (t) => {
  const callsMax = 1_000_000;
  let calls = 0;
  const counted = (value: object): object | null => (++calls < callsMax ? value : null);
  const day = (): object => ({
    get next() {
      return counted(day());
    },
    get previous() {
      return counted(day());
    },
    toJSON: () => 'today',
  });
  const spreading: object = { toJSON: () => counted({ ...spreading }) };
  for (const endless of [day(), spreading]) {
    calls = 0;
    const freeze = (all: string[]) => [endless, new StateMap(entriesOf(all)), endless];
    t.deepEqual(await restarted({ codec: json, freeze, thaw: ([, map]) => keysOf(map) }, keys), { keys, refusals: 2 });
    t.true(calls < callsMax);
  }
});

test.serial(
  'H82: a node does not thaw a snapshot whose maps are empty and read, or are encoded by toJSON',
  async (t) => {
    for (const codec of [json, { ...jsonCodec }]) {
      let thaws = 0;
      const freeze = (all: string[]): unknown => {
        const map = new StateMap(entriesOf(all));
        return codec === json
          ? [{ map, toJSON: () => keysOf(map) }]
          : [all, new StateMap().freeze(), new BytesMap().freeze()];
      };
      const thaw = ([rows]: Shape): string[] => {
        thaws += 1;
        return rows;
      };
      t.deepEqual(await restarted({ codec, freeze, thaw }, keys), { keys, refusals: 0 });
      t.is(thaws, 2, 'once for each restart');
    }
  },
);

test.serial('H82: entries do not wait for the search for maps in a state that can be copied', (t) => {
  const rows = Array.from({ length: 100_000 }, (_, index) => ({ index }));
  const state = { apply() {}, freeze: () => ({ rows, map: new StateMap().freeze() }) };
  const stepsWith = (codec: Codec): number => {
    const frozen = new FrozenState(state, { codec, factory: { create: () => state, thaw: () => state } });
    let steps = 1;
    while (!frozen.detach()) steps += 1;
    return steps;
  };
  t.is(stepsWith({ ...jsonCodec }), stepsWith(jsonCodec));
});

test.serial('H82: a snapshot in parts is accepted if an index is in an object that occurs twice', async (t) => {
  const freeze = (rows: string[]): unknown => {
    const shared = { index: new StateMap(entriesOf(rows)).freeze() };
    return [rows, shared, shared];
  };
  t.deepEqual(await restarted({ codec: inParts(v8, 2), freeze, thaw: ([rows]) => rows }, keys), { keys, refusals: 0 });
});

for (const [name, codec] of Object.entries({ whole: v8, 'one part': inParts(v8, 1), 'two parts': inParts(v8, 2) }))
  test.serial(`H82: the check undoes no entry if thaw sets a variable of the application: ${name}`, async (t) => {
    const clock = new TestClock();
    let rows: string[] = [];
    const stateOf = (restored: string[]) => {
      rows = restored;
      const freeze = () => ({ rows: [...rows], index: new StateMap(entriesOf(rows)).freeze() });
      return { apply: ({ id }: Shape) => rows.push(id), freeze };
    };
    const state = { create: () => stateOf([]), thaw: (frozen: Shape) => stateOf(frozen.rows) };
    const transport = memoryNetwork({ clock: clock.view() }).transport('a');
    const options = { id: 'a', members: ['a'], state, transport, clock: clock.view(), codec };
    const node: Shape = await clock.run(createNode<Shape>(options).start());
    const add = async (id: string) => await (await node.append({ id, type: 'add' })).applied();
    await clock.run(add('1'));
    const snapshot = await clock.run<Shape>(node.takeSnapshot({ consistency: 'stale' }));
    await clock.run(add('2'));
    await clock.run(buffer(snapshot));
    t.deepEqual(rows, ['1', '2']);
    await clock.run(node.stop());
  });

test.serial('H82: a snapshot is refused if only encodeParts skips a map', async (t) => {
  const codec = { ...inParts(json, 2), encode: jsonCodec.encode, decode: jsonCodec.decode };
  const freeze = (all: string[]) => new StateMap(all.map((key) => [key, 1])).freeze();
  t.deepEqual(await restarted({ codec, freeze, thaw: keysOf }, keys), { keys, refusals: 2 });
});

test.serial('H82: a snapshot is refused if its codec knows maps only at the top of a state', async (t) => {
  const encode = (value: Shape) =>
    v8.encode(Object.values<Shape>(value).map((each) => (Symbol.iterator in each ? [...each] : each)));
  const freeze = (all: string[]) => ({ shop: { map: new StateMap(entriesOf(all)).freeze() } });
  const codec = { ...inParts({ ...v8, encode }, 2), ...v8 };
  t.deepEqual(await restarted({ codec, freeze, thaw: ([{ map }]) => keysOf(map) }, keys), { keys, refusals: 2 });
});
