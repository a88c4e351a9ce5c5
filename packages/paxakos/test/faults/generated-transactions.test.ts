// Goal: a transaction behaves alike on a replica, a client, a node and a plain `Map`. Method: seeded functions with dependent reads, new
// keys, throws and conditions run at each entrance, alone and in groups. `SEEDS` lengthens the test.
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder, seedCount, seeded } from '@paxakos/testing';
import test from 'ava';
import { connect, MapConflictError, startNode, startReplica, type TransactionMap } from '../../src/index.ts';

type Value = { readonly next: string; readonly count: number };
type View = Pick<TransactionMap<Value>, 'get' | 'set' | 'delete'>;
type Body = (map: View) => unknown;
type Step = (map: View, key: string, seen: unknown[]) => string;

const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** Each step gets the key that the last one has led to, and returns the next. */
function generate(random: () => number): Body {
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const stepOf = (other: string, count: number): Step =>
    pick<Step>([
      (map, key) => map.get(key)?.next ?? other,
      (map, key) => (map.get(key) as Value).next,
      (map, key, seen) => (seen.push(map.get(key)) ? other : key),
      (map, key) => map.set(key, { next: other, count: (map.get(other)?.count ?? 0) + count }) ?? key,
      (map, key) => map.set(other, { next: key, count }) ?? other,
      (map, key) => map.set(other, { next: key, count }) ?? key,
      (map, key) => map.delete(key) ?? other,
      (map, key) => map.set(key, { next: other, count }, { if: 'absent' }) ?? key,
      (map, key) => map.set(`new/${crypto.randomUUID()}`, { next: key, count }, { if: 'absent' }) ?? key,
      (map, key) => map.get(crypto.randomUUID())?.next ?? key,
      (map, key) => {
        if ((map.get(key)?.count ?? 0) % 3 === count % 3) throw new Error(`refused at ${key}`);
        return other;
      },
      (map, key) => {
        try {
          map.delete(key, { if: undefined });
          return key;
        } catch {
          return other;
        }
      },
      (map, key, seen) => {
        let at = 0;
        while (map.get(`slot/${at}`) !== undefined) at += 1;
        map.set(`slot/${at}`, { next: key, count: seen.push(at) });
        return key;
      },
    ]);
  const first = pick(keys);
  const steps = Array.from({ length: pick([1, 2, 4, 7]) }, () => stepOf(pick(keys), pick([1, 2, 3])));
  return (map) => {
    const seen: unknown[] = [];
    return [steps.reduce((key, step) => step(map, key, seen), first), seen];
  };
}

const outcomeOf = (error: Error & { code?: string }): string => error.code ?? error.message;

/** Returns the result of a function, and the data after it. */
function onPlainMap(before: ReadonlyMap<string, Value>, body: Body): [unknown, ReadonlyMap<string, Value>] {
  const after = new Map(before);
  const checked = (key: string, options: object = {}): string => {
    if ('if' in options && before.has(key)) throw new MapConflictError('m', key, 1);
    return key;
  };
  const view: View = {
    get: (key) => after.get(key),
    set: (key, value, options) => void after.set(checked(key, options), value),
    delete: (key, options) => void after.delete(checked(key, options)),
  };
  try {
    return [body(view), after];
  } catch (error) {
    return [outcomeOf(error as Error), before];
  }
}

/** The names of new keys differ from run to run. */
const textOf = (data: Iterable<readonly [string, Value]>): string =>
  Array.from(data, ([key, value]) => `${key.replace(/^new\/.*/, 'new')} ${JSON.stringify(value)}`)
    .sort()
    .join('\n');

/** Returns the data after the bodies, if one of their orders gives these results and this data. */
function serialized(
  data: ReadonlyMap<string, Value>,
  calls: readonly (readonly [Body, unknown])[],
  text: string,
): ReadonlyMap<string, Value> | undefined {
  if (calls.length === 0) return textOf(data) === text ? data : undefined;
  for (const call of calls) {
    const [result, after] = onPlainMap(data, call[0]);
    const others = calls.filter((each) => each !== call);
    const end = JSON.stringify(result) === JSON.stringify(call[1]) ? serialized(after, others, text) : undefined;
    if (end !== undefined) return end;
  }
  return undefined;
}

test('H117: generated transactions give the results and the data of a plain Map at each entrance', async (t) => {
  const transport = `tcp://a@127.0.0.1:${await freePort()}`;
  const common = { maps: { m: true }, logger: false } as const;
  const node = await startNode({ ...common, id: 'a', members: ['a'], transport, storage: false });
  const client = await connect({ ...common, members: ['a'], transport });
  const replica = await startReplica({ ...common, storage: join(dataFolder(t), 'data') });
  t.teardown(async () => void (await Promise.all([replica.stop(), client.stop().then(() => node.stop())])));
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= seedCount(200, 12); seed += 1)
    for (const [name, { maps }] of Object.entries({ node, client, replica })) {
      const random = seeded(seed);
      let data: ReadonlyMap<string, Value> | undefined = new Map();
      await maps.m.delete({ prefix: '' });
      for (let round = 0; round < 30 && data !== undefined; round += 1) {
        const bodies = Array.from({ length: round % 3 === 2 ? 4 : 1 }, () => generate(random));
        const run = async (body: Body) =>
          [body, await maps.transaction(({ m }) => body(m as View)).catch(outcomeOf)] as const;
        const calls = await Promise.all(bodies.map(run));
        const stored = (await maps.m.entries()).map(({ key, value }) => [key, value as Value] as const);
        data = serialized(data, calls, textOf(stored));
        t.truthy(data, `seed ${seed}, round ${round}, on the ${name}: ${JSON.stringify(calls)}`);
        for (const [, result] of calls) outcomes.add(typeof result === 'string' ? result.slice(0, 7) : 'result');
      }
    }
  t.deepEqual([...outcomes].sort(), ['Cannot ', 'PAXAKOS', 'refused', 'result']);
});
