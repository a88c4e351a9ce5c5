import { applyWith, defineMember, type LogEntry } from 'paxakos';
import { z } from 'zod';
import { member as previous } from './seats-2.ts';

const schemas = { book: z.object({ count: z.int().positive(), name: z.string().optional() }) };
type Book = LogEntry<'book', z.infer<typeof schemas.book>, boolean>;

const seats = ({ free, waiting } = { free: 100, waiting: [] as string[] }) => ({
  apply: applyWith<Book>({
    book: ({ count, name }) => {
      const isBooked = count <= 10 && count <= free;
      if (isBooked) free -= count;
      else if (name !== undefined) waiting.push(name);
      return isBooked;
    },
  }),
  freeze: () => ({ free, waiting }),
});

export const member = defineMember({
  version: 3,
  previous,
  migrate: (free) => ({ free, waiting: [] }),
  state: { create: seats, thaw: seats },
  schemas,
  queries: { free: (state) => state.freeze().free, waiting: (state) => state.freeze().waiting },
});
