import { applyWith, defineMember, type LogEntry, StateMap } from 'paxakos';
import { z } from 'zod';

// The member refuses an entry that does not match its schema.
const schemas = { pay: z.object({ to: z.string(), cents: z.int() }) };
type Pay = LogEntry<'pay', z.infer<typeof schemas.pay>, number>;

export class Bank {
  readonly #balances: StateMap<number>;

  constructor(balances?: StateMap<number>) {
    this.#balances = new StateMap(balances);
  }

  // Every member applies the same entries in the same order. The result is the outcome of the entry.
  readonly apply = applyWith<Pay>({
    pay: ({ to, cents }) => {
      this.#balances.set(to, this.balanceOf(to) + cents);
      return this.balanceOf(to);
    },
  });

  balanceOf(id: string): number {
    return this.#balances.get(id) ?? 0;
  }

  freeze(): StateMap<number> {
    return this.#balances.freeze();
  }
}

const state = { create: () => new Bank(), thaw: (balances: StateMap<number>) => new Bank(balances) };

export const member = defineMember({ state, schemas, queries: { balance: (bank, id: string) => bank.balanceOf(id) } });
