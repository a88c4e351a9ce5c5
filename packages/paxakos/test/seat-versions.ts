// Three versions of the seats. Version 2 limits a booking and keeps a waiting list, and version 3 sells ten more seats.
import { applyWith, defineMember, type FieldsSchema, type LogEntry, type MemberDefinition } from '../src/index.ts';
import type { MemberCluster } from './member-cluster.ts';

type Book = LogEntry<'book', { count: number; name?: string }, boolean>;
type Shape = true | readonly [Shape] | { readonly [field: string]: Shape };

function pick(value: unknown, shape: Shape): unknown {
  if (shape === true) return value;
  if (Array.isArray(shape)) return (value as unknown[]).map((item) => pick(item, shape[0]));
  const known = Object.entries(shape).filter(([field]) => field in Object(value));
  return Object.fromEntries(known.map(([field, inner]) => [field, pick(Object(value)[field], inner)]));
}

/** A schema that drops unknown fields, as those of Zod do. */
export const keeping = (shape: Shape, defaults: object = {}): FieldsSchema<never> => ({
  '~standard': {
    version: 1,
    validate: (value) => ({ value: { ...defaults, ...(pick(value, shape) as object) } as never }),
  },
});

const first = (free = 100) => ({
  apply: applyWith<Book | LogEntry<'ping', object, string>>({
    book: ({ count }) => {
      if (count > free) return false;
      free -= count;
      return true;
    },
    ping: () => 'pong',
  }),
  freeze: () => free,
});

const second = ({ free = 100, waiting = [] as string[] } = {}) => ({
  apply: applyWith<Book | LogEntry<'leave', object, string | undefined>>({
    book: ({ count, name, ...rest }) => {
      if (name === undefined || Object.keys(rest).length > 2) throw new Error('the schema has not made this entry');
      const isBooked = count <= Math.min(free, 10);
      if (isBooked) free -= count;
      else waiting.push(name);
      return isBooked;
    },
    leave: () => waiting.shift(),
  }),
  freeze: () => ({ free, waiting }),
});

export const partsOfOne = {
  state: { create: first, thaw: first },
  schemas: { book: keeping({ count: true }) },
  queries: { free: (state: ReturnType<typeof first>) => state.freeze(), rule: () => 'any', old: () => true },
};

export const partsOfTwo = {
  version: 2,
  state: { create: second, thaw: second },
  schemas: { book: keeping({ count: true, name: true }, { name: 'nobody' }) },
  queries: {
    free: (state: ReturnType<typeof second>) => state.freeze().free,
    waiting: (state: ReturnType<typeof second>) => state.freeze().waiting,
    rule: () => 'ten',
  },
};

export const one = defineMember(partsOfOne);
export const two = defineMember({ ...partsOfTwo, previous: one, migrate: (free) => ({ free, waiting: [] }) });
export const twoAlone = defineMember(partsOfTwo);
export const three = defineMember({
  ...partsOfTwo,
  version: 3,
  previous: two,
  migrate: (seats) => ({ ...seats, free: seats.free + 10 }),
});

export const edited = (member: MemberDefinition, parts: object): MemberDefinition =>
  defineMember({ ...Object.fromEntries(Object.entries(member)), ...parts });

/** Resolves to the outcome of an entry. */
export async function outcomeOf(caller: object, fields: object): Promise<unknown> {
  const commit = await Object(caller).append({ id: crypto.randomUUID(), type: 'book', ...fields });
  return await commit.applied();
}

export const answersOf = (cluster: MemberCluster, query: string, ids = ['a', 'b', 'c']): Promise<unknown[]> =>
  cluster.clock.run(Promise.all(ids.map((id) => cluster.node(id).query(query))));
