import { applyWith, defineMember, type LogEntry } from 'paxakos';
import { z } from 'zod';
import { member as previous } from './seats-1.ts';

const schemas = { book: z.object({ count: z.int().positive() }) };
type Book = LogEntry<'book', z.infer<typeof schemas.book>, boolean>;

const seats = (free = 100) => ({
  apply: applyWith<Book>({
    book: ({ count }) => {
      if (count > 10 || count > free) return false;
      free -= count;
      return true;
    },
  }),
  freeze: () => free,
});

export const member = defineMember({
  version: 2,
  previous,
  state: { create: seats, thaw: seats },
  schemas,
  queries: { free: (state) => state.freeze() },
});
