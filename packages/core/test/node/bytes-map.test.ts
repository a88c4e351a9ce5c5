// Goal: a `BytesMap` behaves like a `Map`, its copies are independent, and it wastes little memory. Method: random changes, compared with
// a `Map`. Memory is the total size of the buffers that hold the values.
import test from 'ava';
import * as fc from 'fast-check';
import { BytesMap } from '../../src/index.ts';
import { viewsOf } from '../../src/values/bytes-map.ts';
import { hashOf } from '../../src/values/page-of.ts';

const filled = (length: number, byte = 1): Uint8Array => new Uint8Array(length).fill(byte);

const key = fc.integer({ min: 0, max: 80 }).map((index) => (index % 9 === 0 ? `\ud800"${index}` : `${index}`));
const length = fc.constantFrom(0, 1, 700, 1_500, 2_030, 2_040, 40_000);
const change = fc.oneof(
  { weight: 30, arbitrary: fc.record({ what: fc.constant('set' as const), key, length }) },
  { weight: 8, arbitrary: fc.record({ what: fc.constant('delete' as const), key }) },
  { weight: 1, arbitrary: fc.record({ what: fc.constantFrom('freeze' as const, 'copy' as const) }) },
);

function buffersOf(map: BytesMap): Set<ArrayBufferLike> {
  return new Set([...viewsOf(map)].map(([, value]) => value.buffer));
}

const heldBytes = (map: BytesMap): number => [...buffersOf(map)].reduce((sum, { byteLength }) => sum + byteLength, 0);

test('BytesMap: a map and each of its copies contain the same entries as a Map after any changes', async (t) => {
  await fc.assert(
    fc.property(fc.array(change, { minLength: 500, maxLength: 1_500 }), (changes) => {
      type Pair = readonly [BytesMap, Map<string, Uint8Array>];
      const writable: Pair[] = [[new BytesMap(), new Map()]];
      const frozen: Pair[] = [];
      for (const [index, change] of changes.entries()) {
        const [map, model] = writable[index % writable.length] as Pair;
        if (change.what === 'set') {
          model.set(change.key, filled(change.length, index));
          map.set(change.key, filled(change.length, index));
        } else if (change.what === 'delete') t.is(map.delete(change.key), model.delete(change.key));
        else if (change.what === 'freeze') frozen.push([map.freeze(), new Map(model)]);
        else if (writable.length < 3) writable.push([new BytesMap(map), new Map(model)]);
      }
      for (const [map, model] of [...frozen, ...writable]) {
        t.is(map.size, model.size);
        t.deepEqual([...map].map(([key]) => key).sort(), [...model.keys()].sort());
        t.true([...model].every(([key, value]) => Buffer.compare(map.get(key) as Uint8Array, value) === 0));
        t.deepEqual([map.get('x'), map.has('x')], [undefined, false]);
      }
    }),
    { numRuns: 20 },
  );
});

test('BytesMap: finds every key, and lists the keys in the same order, however the map has grown and shrunk', (t) => {
  // The two keys of each pair have equal hashes.
  const colliding = ['costarring', 'liquid', 'declinate', 'macallums', 'altarage', 'zinke'];
  const keys = [...colliding, '', '\uffff'.repeat(200_000), ...Array.from({ length: 1_000 }, (_, index) => `${index}`)];
  const extra = Array.from({ length: 3_000 }, (_, index) => `extra ${index}`);
  const entryOf = (name: string) => [name, filled(1, keys.indexOf(name))] as const;
  const direct = new BytesMap(keys.map(entryOf));
  const shrunk = new BytesMap([...extra, ...keys.toReversed()].map(entryOf));
  const before = shrunk.freeze();
  for (const name of extra) t.true(shrunk.delete(name));
  t.is(hashOf('declinate'), hashOf('macallums'));
  t.deepEqual([...shrunk], [...direct]);
  t.deepEqual([...direct].map(([name]) => name).sort(), keys.toSorted());
  for (const map of [direct, shrunk, before])
    t.deepEqual(
      keys.map((name) => [name, map.get(name)]),
      keys.map(entryOf),
    );
  t.true(extra.every((name) => before.has(name) && !shrunk.has(name)));
  t.false(direct.delete([] as never));
  t.is([...before].length, keys.length + extra.length);
});

test('BytesMap: stores a copy of a value, and never changes a value that it has returned', (t) => {
  const value = filled(1_000);
  const map = new BytesMap([['a', value]]);
  value.fill(2);
  const view = map.get('a');
  const iteration = map[Symbol.iterator]();
  for (let count = 0; count < 500; count += 1) map.set('a', value);
  t.deepEqual(view, filled(1_000));
  t.deepEqual([...iteration], [['a', filled(1_000)]]);
});

test('H82: BytesMap: needs at most 25 % more memory than its entries, and one change moves few values', (t) => {
  const value = filled(1_000);
  const map = new BytesMap(Array.from({ length: 2_000 }, (_, index) => [`${index}`, value]));
  for (let step = 0; step < 4_000; step += 1) {
    const key = `${(step * 7_919) % 2_000}`;
    const before = step % 97 === 0 ? buffersOf(map) : undefined;
    if (step % 3 === 0) map.delete(key);
    else map.set(key, value);
    if (before === undefined) continue;
    t.true([...buffersOf(map)].filter((buffer) => !before.has(buffer)).length <= 2);
    t.true(heldBytes(map) <= map.size * 1_020 * 1.25 + 32_768, `${heldBytes(map)} bytes for ${map.size} values`);
  }
});

test('H82: BytesMap: a block holds few values even if they are tiny, because one change may move all of them', (t) => {
  const map = new BytesMap(Array.from({ length: 5_120 }, (_, index) => [`${index}`, filled(1)]));
  t.is(buffersOf(map).size, 10);
});

test('H67: BytesMap: a small map needs little memory', (t) => {
  t.is(heldBytes(new BytesMap([['a', filled(1)]])), 64);
});

test('BytesMap: a long chain of copies does not keep a block for each copy', (t) => {
  let map = new BytesMap();
  for (let index = 0; index < 100; index += 1) map = new BytesMap(map.freeze()).set(`${index}`, filled(10));
  t.is(buffersOf(map).size, 1);
});

test('BytesMap: throws if a frozen map is changed, or if a key or a value has the wrong type', (t) => {
  const map = new BytesMap([['a', filled(1)]]);
  const frozen = map.freeze();
  t.deepEqual([map.isFrozen, frozen.isFrozen], [false, true]);
  t.is(frozen.freeze(), frozen);
  t.throws(() => frozen.set('b', filled(1)), { code: 'PAXAKOS_INVALID', message: /copy it with new BytesMap/ });
  t.throws(() => frozen.delete('a'), { code: 'PAXAKOS_INVALID' });
  t.throws(() => map.set(1 as never, filled(1)), { code: 'PAXAKOS_INVALID' });
  t.throws(() => map.set('a', 'text' as never), { code: 'PAXAKOS_INVALID', message: /pass a Uint8Array/ });
  t.deepEqual([[...map], [...frozen]], [[['a', filled(1)]], [['a', filled(1)]]]);
});
