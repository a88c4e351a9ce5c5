// Goal: a state can be tested without a node, and its maps have the methods of a `Map`. Method: call them. The compiler checks the types.
import test from 'ava';
import { applyWith, BytesMap, type LogEntry, StateMap } from '../src/index.ts';

type Entry = LogEntry<'book', { seats: number }, boolean> | LogEntry<'stamp', object, number>;

test('applyWith: a handler needs no context and no id, and returns the outcome of its type', (t) => {
  const apply = applyWith<Entry, number>({
    book({ seats }, { change }) {
      change(seats);
      return seats < 10;
    },
    stamp: (_, { round }) => round,
  });
  const changes: number[] = [];
  t.true(apply({ type: 'book', seats: 2 }) satisfies boolean);
  t.false(apply({ id: '1', type: 'book', seats: 10 }, { change: (seats) => changes.push(seats) }));
  t.deepEqual(changes, [10]);
  t.deepEqual([apply({ type: 'stamp' }), apply({ type: 'stamp' }, { round: 7 })] satisfies number[], [1, 7]);
  // @ts-expect-error: the seats are missing
  apply({ type: 'book' });
  // @ts-expect-error: the outcome is no number
  apply({ type: 'book', seats: 1 }) satisfies number;
});

for (const Kind of [StateMap<Uint8Array>, BytesMap])
  test(`${Kind.name}: keys, values, entries and forEach see the map as it was at their call, and clear spares a frozen copy`, (t) => {
    const map = new Kind(Array.from({ length: 2_000 }, (_, at) => [`k${at}`, Uint8Array.of(at)] as const));
    const [all, frozen] = [[...map], map.freeze()];
    const [keys, values, entries] = [map.keys(), map.values(), map.entries()];
    map.clear();
    t.deepEqual([map.size, [...map]], [0, []]);
    t.deepEqual([[...keys], [...values], [...entries]], [all.map(([key]) => key), all.map(([, value]) => value), all]);
    const visited: unknown[] = [];
    frozen.forEach((value, key) => void visited.push([key, value]));
    t.deepEqual(visited, all);
    t.throws(() => frozen.clear(), { code: 'PAXAKOS_INVALID' });
  });
