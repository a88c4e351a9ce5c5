// The member module of the tests. Its queries include the mistakes that an application can make.
import { threadId } from 'node:worker_threads';
import { applyWith, defineMember, type LogEntry, StateMap, type ValueSchema } from '../src/index.ts';

type Pay = LogEntry<'pay', { to: string; cents: number }, number>;
type Fee = LogEntry<'fee', { from: string }, number>;

export function schemaOf<Value>(fits: (value: unknown) => boolean): ValueSchema<Value> {
  const issues = [{ message: 'it does not fit' }];
  return { '~standard': { version: 1, validate: (value) => (fits(value) ? { value: value as Value } : { issues }) } };
}

export class Bank {
  readonly #accounts: StateMap<number>;
  readonly apply = applyWith<Pay>({ pay: ({ to, cents }) => this.add(to, cents) });

  constructor(accounts?: StateMap<number>) {
    this.#accounts = new StateMap(accounts);
  }

  add(id: string, cents: number): number {
    this.#accounts.set(id, this.balanceOf(id) + cents);
    return this.balanceOf(id);
  }

  balanceOf(id: string): number {
    return this.#accounts.get(id) ?? 0;
  }

  freeze(): StateMap<number> {
    return this.#accounts.freeze();
  }
}

/** The next release of the bank, which has a further type of entry. */
export function bankWithFees(accounts?: StateMap<number>) {
  const bank = new Bank(accounts);
  return {
    apply: applyWith<Pay | Fee>({ pay: ({ to, cents }) => bank.add(to, cents), fee: ({ from }) => bank.add(from, -1) }),
    balanceOf: (id: string) => bank.balanceOf(id),
    freeze: () => bank.freeze(),
  };
}

export const pay = (to: string, cents: number): Pay => ({ id: crypto.randomUUID(), type: 'pay', to, cents });
export const fee = (from: string): Fee => ({ id: crypto.randomUUID(), type: 'fee', from });

export const state = { create: () => new Bank(), thaw: (accounts: StateMap<number>) => new Bank(accounts) };

export const member = defineMember({
  state,
  schemas: { pay: schemaOf<{ to: string; cents: number }>((fields) => Number.isInteger(Object(fields).cents)) },
  maps: { config: schemaOf<number>((value) => typeof value === 'number') },
  queries: {
    balance: (bank, id: string) => bank.balanceOf(id),
    statement: (bank, { ids }: { ids: string[] }) => ids.map((id) => ({ id, cents: bank.balanceOf(id) })),
    thread: () => threadId,
    nothing: () => undefined,
    overdrawn(bank, id: string) {
      if (bank.balanceOf(id) >= 0) return false;
      throw Object.assign(new RangeError(`${id} is overdrawn`), { code: 'OVERDRAWN' });
    },
    mutating: (bank, id: string) => bank.add(id, 1),
    promising: () => Promise.reject(new Error('late')),
    unstorable: (bank) => bank,
    huge: () => 'x'.repeat(2 ** 21),
  },
});

export const newer = defineMember({
  state: { create: bankWithFees, thaw: bankWithFees },
  queries: { balance: (bank, id: string) => bank.balanceOf(id), debt: (bank, id: string) => 0 - bank.balanceOf(id) },
});
