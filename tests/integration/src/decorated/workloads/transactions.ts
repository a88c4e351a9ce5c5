// Transactions: transfers between accounts take effect as a whole, once, and on the balances that they have read. So the balances add up
// to 0 after each entry, and in each result of a transaction.
import assert from 'node:assert/strict';
import type { Maps } from '@paxakos/coordination';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory } from './map-history.ts';
import { impatience, repeat } from './steps.ts';

interface Account {
  readonly id: number;
  readonly balance: number;
}

const names = ['x', 'y', 'z'];

const sumOf = (accounts: readonly (Account | undefined)[]): number =>
  accounts.reduce((sum, account) => sum + (account?.balance ?? 0), 0);

class Transactions implements WorkloadRun {
  readonly #history = new MapHistory<Account>('accounts');

  run(participant: Participant): Promise<void> {
    return repeat(participant, 2_500, () => this.#transfer(participant));
  }

  checkState(state: DecoratedState): void {
    const history = this.#history;
    if (history.update(state).length === 0) return;
    const sum = sumOf(history.itemsAt(history.version).map(({ value }) => value));
    assert(sum === 0, `transactions: after version ${history.version}, the balances add up to ${sum}`);
  }

  async #transfer(participant: Participant): Promise<boolean> {
    const { count, random } = participant.context;
    const history = this.#history;
    const from = random.pick(names);
    const to = random.pick(names.filter((name) => name !== from));
    const [debit, credit, amount] = [history.nextId(), history.nextId(), 1 + random.below(1_000)];
    const maps = participant.apis.maps as unknown as Maps<{ accounts: Account }>;
    let attempts = 0;
    const transferring = maps.transaction(
      ({ accounts }) => {
        attempts += 1;
        const read = names.map((name) => accounts.get(name));
        accounts.set(from, { id: debit, balance: (accounts.get(from)?.balance ?? 0) - amount });
        accounts.set(to, { id: credit, balance: (accounts.get(to)?.balance ?? 0) + amount });
        return read;
      },
      impatience(participant, 1_000),
    );
    const outcome = await history.write(debit, transferring);
    if ('error' in outcome) return false;
    const before = history.itemsAt((history.changeOf(debit)?.version ?? 0) - 1);
    const replaced = names.map((name) => before.find(({ key }) => key === name)?.value);
    assert.deepEqual(outcome.value, replaced, `transfer ${debit} has read other balances than those before it`);
    if (attempts > 1) count('a transaction runs again');
    return true;
  }
}

/** Moves amounts between three accounts. */
export const transactions: Workload = {
  name: 'transactions',
  maps: ['accounts'],
  branches: ['a transaction runs again'],
  create: () => new Transactions(),
};
