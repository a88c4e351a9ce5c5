// The member module of the benchmark of overlapping calls.
import { applyWith, defineMember, type LogEntry, StateMap } from 'paxakos';

type Transfer = LogEntry<'transfer', { readonly from: string; readonly to: string }, number>;

class Bank {
  readonly #balances: StateMap<number>;

  constructor(balances?: StateMap<number>) {
    this.#balances = new StateMap(balances);
  }

  readonly apply = applyWith<Transfer>({
    transfer: ({ from, to }) => {
      this.#balances.set(from, this.balanceOf(from) - 1);
      this.#balances.set(to, this.balanceOf(to) + 1);
      return this.balanceOf(to);
    },
  });

  balanceOf(account: string): number {
    return this.#balances.get(account) ?? 0;
  }

  freeze(): StateMap<number> {
    return this.#balances.freeze();
  }
}

export const member: unknown = defineMember({
  state: { create: () => new Bank(), thaw: (balances: StateMap<number>) => new Bank(balances) },
  queries: { balance: (bank, account: string) => bank.balanceOf(account) },
});
