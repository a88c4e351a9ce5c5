import { applyWith, defineMember, type LogEntry } from 'paxakos';

// An entry of the log has a type, fields, and an outcome that its sender receives.
type Book = LogEntry<'book', { count: number }, boolean>;

// Every member applies the same entries in the same order, so no seat is sold twice.
const seats = (free = 100) => ({
  apply: applyWith<Book>({
    book: ({ count }) => {
      if (count > free) return false;
      free -= count;
      return true;
    },
  }),
  freeze: () => free,
});

export const member = defineMember({
  state: { create: seats, thaw: seats },
  queries: { free: (state) => state.freeze() },
});
