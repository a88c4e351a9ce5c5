// Transactions: transfers between accounts take effect as a whole, once, and on the balances that they have read. So the balances add up
// to 0 after each entry, and in each result of a transaction. Those that overlap are serializable in the order of the log.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterMaps } from '@paxakos/coordination';
import type { DecoratedState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory } from './map-history.ts';
import { impatience, outcomeOf, repeat } from './steps.ts';

interface Account {
  readonly id: number;
  readonly balance: number;
}

const names = ['x', 'y', 'z'];
const allEndings = ['commits', 'commits', 'commits', 'commits', 'reads', 'throws'] as const;
type Ending = (typeof allEndings)[number];

const sumOf = (accounts: readonly (Account | undefined)[]): number =>
  accounts.reduce((sum, account) => sum + (account?.balance ?? 0), 0);

class Transactions implements WorkloadRun {
  readonly #history = new MapHistory<Account>('accounts');
  /** The last version of the transfers that have resolved. */
  #acknowledged = 0;

  run(participant: Participant): Promise<void> {
    return repeat(participant, 2_500, () => this.#overlap(participant));
  }

  checkState(state: DecoratedState): void {
    const history = this.#history;
    if (history.update(state).length === 0) return;
    const sum = sumOf(history.itemsAt(history.version).map(({ value }) => value));
    assert(sum === 0, `transactions: after version ${history.version}, the balances add up to ${sum}`);
  }

  /** Begins several transactions at once, so that they share their attempts. */
  async #overlap(participant: Participant): Promise<boolean> {
    const { random } = participant.context;
    const endings = Array.from({ length: random.pick([1, 1, 3, 5]) }, () => random.pick(allEndings));
    return (await Promise.all(endings.map((ending) => this.#transfer(participant, ending)))).every(Boolean);
  }

  async #transfer(participant: Participant, ending: Ending): Promise<boolean> {
    const { count, random } = participant.context;
    const history = this.#history;
    const from = random.pick(names);
    const to = random.pick(names.filter((name) => name !== from));
    const keys = random.pick([names, [from, to]]);
    const [debit, credit, amount] = [history.nextId(), history.nextId(), 1 + random.below(1_000)];
    const maps = participant.apis.maps as unknown as ClusterMaps<{ accounts: Account }>;
    const since = this.#acknowledged;
    let attempts = 0;
    let hasSeenPending = false;
    const running = maps.transaction(
      ({ accounts }) => {
        attempts += 1;
        const read = keys.map((name) => accounts.get(name));
        hasSeenPending = read.some((account) => account !== undefined && history.changeOf(account.id) === undefined);
        if (ending === 'reads') return read;
        accounts.set(from, { id: debit, balance: (accounts.get(from)?.balance ?? 0) - amount });
        // If this debit took effect, the balances would not add up.
        if (ending === 'throws') throw new RangeError('declined', { cause: read });
        accounts.set(to, { id: credit, balance: (accounts.get(to)?.balance ?? 0) + amount });
        return read;
      },
      impatience(participant, 1_000),
    );
    if (ending !== 'commits') return this.#checkRead(running, keys, since);
    const outcome = await history.write(debit, running);
    if ('error' in outcome) return false;
    const version = history.changeOf(debit)?.version ?? 0;
    assert.deepEqual(
      outcome.value,
      this.#accountsAt(version - 1, keys),
      `transfer ${debit} has read other balances than those before it`,
    );
    assert(
      history.changeOf(credit)?.version === version + 1,
      `the credit of transfer ${debit} does not follow its debit`,
    );
    this.#acknowledged = Math.max(this.#acknowledged, version + 1);
    if (attempts > 1) count('a transaction runs again');
    if (hasSeenPending) count('a transaction commits on a pending change');
    return true;
  }

  /** A transaction without changes must have seen the accounts as they were at one moment of its call. */
  async #checkRead(running: Promise<unknown>, keys: readonly string[], since: number): Promise<boolean> {
    const outcome = await outcomeOf(
      running.catch((error) => (error instanceof RangeError ? error.cause : Promise.reject(error))),
    );
    if ('error' in outcome) return false;
    const isSeen = (version: number): boolean =>
      sumOf(this.#accountsAt(version, names)) === 0 &&
      isDeepStrictEqual(outcome.value, this.#accountsAt(version, keys));
    assert(
      this.#history.versionsFrom(since).some(isSeen),
      `a transaction has ended on ${JSON.stringify(outcome.value)}, which no version since ${since} has`,
    );
    return true;
  }

  #accountsAt(version: number, keys: readonly string[]): readonly (Account | undefined)[] {
    const items = this.#history.itemsAt(version);
    return keys.map((name) => items.find(({ key }) => key === name)?.value);
  }
}

/** Moves amounts between three accounts. */
export const transactions: Workload = {
  name: 'transactions',
  maps: ['accounts'],
  branches: ['a transaction runs again', 'a transaction commits on a pending change'],
  create: () => new Transactions(),
};
