// Goal: a `StateMap` behaves like a `Map`, its frozen copies never change, and its order depends only on its entries.
import { crc32 } from 'node:zlib';
import test from 'ava';
import * as fc from 'fast-check';
import { FrozenState } from '../../src/formats/frozen-state.ts';
import { BytesMap, type Codec, StateMap } from '../../src/index.ts';

const key = fc.integer({ min: 0, max: 300 }).map(String);
const change = fc.oneof(
  fc.record({ what: fc.constant('set' as const), key, value: fc.integer() }),
  fc.record({ what: fc.constant('delete' as const), key }),
  fc.record({ what: fc.constant('freeze' as const) }),
);

const sorted = (entries: Iterable<readonly [string, number]>) => [...entries].sort(([a], [b]) => (a < b ? -1 : 1));

test('StateMap: contains the same entries as a Map after any changes, and its frozen copies do not change', async (t) => {
  await fc.assert(
    fc.property(fc.array(change, { minLength: 100, maxLength: 1_500 }), (changes) => {
      const map = new StateMap<number>();
      const model = new Map<string, number>();
      const copies: [StateMap<number>, Map<string, number>][] = [];
      for (const change of changes) {
        if (change.what === 'set') {
          map.set(change.key, change.value);
          model.set(change.key, change.value);
        } else if (change.what === 'delete') t.is(map.delete(change.key), model.delete(change.key));
        else copies.push([map.freeze(), new Map(model)]);
      }
      for (const [copy, expected] of [...copies, [map, model] as const]) {
        t.is(copy.size, expected.size);
        t.deepEqual(sorted(copy), sorted(expected));
        for (const [key, value] of expected) t.true(copy.has(key) && copy.get(key) === value);
        t.deepEqual([copy.get('x'), copy.has('x')], [undefined, false]);
      }
    }),
    { numRuns: 50 },
  );
});

test('StateMap: the order of the entries does not depend on the order of the changes', async (t) => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.string(), { maxLength: 400 }), fc.array(fc.string()), (keys, others) => {
      const once = new StateMap(keys.map((key) => [key, 1] as const));
      const removed = others.filter((key) => !keys.includes(key));
      const again = new StateMap([...keys.toReversed(), ...removed].map((key) => [key, 1] as const));
      for (const key of removed) again.delete(key);
      t.deepEqual([...again], [...once]);
    }),
    { numRuns: 100 },
  );
});

test('StateMap and BytesMap: the order of the entries is that of 0.11.0, because a handler may act on it', (t) => {
  const checksumsOf = (length: number): number[] => {
    const entries = Array.from({ length }, (_, at) => [String(at).padStart(4, '0'), new Uint8Array(1)] as const);
    return [new StateMap(entries), new BytesMap(entries)].map((map) => crc32([...map.keys()].join()));
  };
  t.deepEqual([64, 65, 1_000].map(checksumsOf), [
    [2874276463, 3526548440],
    [1926914559, 1976390803],
    [1461109708, 3928215685],
  ]);
});

test('StateMap: an iteration sees the map as it was when the iteration began', (t) => {
  const map = new StateMap(Array.from({ length: 500 }, (_, index) => [`${index}`, index] as const));
  const iteration = map[Symbol.iterator]();
  for (let index = 0; index < 1_000; index += 1) map.set(`${index}`, -1);
  t.deepEqual(sorted(iteration), sorted(Array.from({ length: 500 }, (_, index) => [`${index}`, index] as const)));
});

test('StateMap: throws if a frozen map or a stored value is changed, or if a key is not a string', (t) => {
  const map = new StateMap([['a', { tags: ['x'] }]]);
  const frozen = map.freeze();
  t.true(frozen.isFrozen);
  t.is(frozen.freeze(), frozen);
  t.throws(() => frozen.set('b', { tags: [] }), {
    code: 'PAXAKOS_INVALID',
    message: /is frozen: copy it with new StateMap/,
  });
  t.throws(() => frozen.delete('a'), { code: 'PAXAKOS_INVALID' });
  t.throws(() => map.set(1 as never, { tags: [] }), { code: 'PAXAKOS_INVALID' });
  t.throws(() => map.get('a')?.tags.push('y'), { instanceOf: TypeError });
  const copy = new StateMap(frozen);
  copy.set('a', { tags: ['y'] });
  t.deepEqual([copy.get('a'), frozen.get('a'), map.get('a')], [{ tags: ['y'] }, { tags: ['x'] }, { tags: ['x'] }]);
});

test('H82: StateMap: a write after a freeze copies only a small part of the map, whatever its size', (t) => {
  const map = new StateMap(Array.from({ length: 100_000 }, (_, index) => [`${index}`, index] as const));
  map.freeze();
  const set = Reflect.get(Map.prototype, 'set') as (key: unknown, value: unknown) => Map<unknown, unknown>;
  let copied = 0;
  Map.prototype.set = function (key, value) {
    copied += 1;
    return set.call(this, key, value);
  };
  try {
    map.set('5', 0);
  } finally {
    Map.prototype.set = set;
  }
  t.true(copied < 400, `${copied} entries were copied`);
});

const codecWith = (replacer?: (key: string, value: unknown) => unknown): Codec => ({
  encode: (value) => new TextEncoder().encode(JSON.stringify(value, replacer)),
  decode: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
});

async function snapshotOf(
  freeze: () => unknown,
  thaw: (frozen: never) => unknown,
  codec = codecWith(),
): Promise<string> {
  const stateOf = (freezes: () => unknown) => ({ apply: () => {}, freeze: freezes });
  const factory = {
    create: () => stateOf(freeze),
    thaw: (frozen: unknown) => {
      const thawed = thaw(frozen as never);
      return stateOf(() => thawed);
    },
  };
  const frozen = new FrozenState(stateOf(freeze), { codec, factory });
  await frozen.trial;
  return new TextDecoder().decode([...frozen.parts()][0]);
}

for (const [kind, mapOf] of [
  ['StateMap', (entries: Iterable<[string, Uint8Array]>) => new StateMap(entries).freeze()],
  ['BytesMap', (entries: Iterable<[string, Uint8Array]>) => new BytesMap(entries).freeze()],
] as const)
  test(`snapshot: is refused if it would lose the content of a ${kind}, and only then`, async (t) => {
    const apples = mapOf([['apple', new Uint8Array(1)]]);
    const freeze = () => ({ shop: [{ items: apples }] });
    const thaws = [({ shop: [{ items }] }: { shop: [{ items: never }] }) => mapOf(items), () => mapOf([])];
    for (const thaw of thaws) {
      const error = await t.throwsAsync(snapshotOf(freeze, thaw), { code: 'PAXAKOS_SNAPSHOT' });
      t.regex(String(error.cause), /codec leaves out the content.*\[\.\.\.map]/);
    }
    const unneeded = () => t.fail('thaw is called');
    const knowing = codecWith((key, value) => (key === 'items' ? [...(value as Iterable<unknown>)] : value));
    t.regex(await snapshotOf(freeze, unneeded, knowing), /apple/);
    t.regex(
      await snapshotOf(
        () => ({
          get ids() {
            return ['apple'];
          },
        }),
        unneeded,
      ),
      /apple/,
    );
    t.regex(
      await snapshotOf(
        () => ({ rows: ['apple'], index: apples }),
        () => ({ index: apples }),
      ),
      /apple/,
    );
  });
