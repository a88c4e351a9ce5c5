import {
  type ApplyContext,
  applyWith,
  type LogEntry,
  type OutcomeOf,
  type State,
  type StateFactory,
} from '@paxakos/core';
import { freshId } from '@paxakos/testing';

export type Op =
  LogEntry<'add', object, number> | LogEntry<'members', { ids: readonly string[] }> | LogEntry<'lease', { ms: number }>;

interface Frozen {
  readonly count: number;
  readonly leaseMs: number;
}

/** Counts the `add` entries, and holds the length of a lease. */
export class Counter implements State<Op, Frozen> {
  count = 0;
  leaseMs = 1_000;

  readonly #apply = applyWith<Op>({
    add: () => {
      this.count += 1;
      return this.count;
    },
    members: ({ ids }, context) => context.setMembers(ids.map((id) => ({ id }))),
    lease: ({ ms }) => {
      this.leaseMs = ms;
    },
  });

  apply(entry: Op, context: ApplyContext): OutcomeOf<Op> {
    return this.#apply(entry, context);
  }

  freeze(): Frozen {
    return { count: this.count, leaseMs: this.leaseMs };
  }
}

export const counters: StateFactory<Counter, Frozen> = {
  create: () => new Counter(),
  thaw: (frozen) => Object.assign(new Counter(), frozen),
};

export const add = () => ({ id: freshId(), type: 'add' }) as const;
export const setMembers = (...ids: string[]) => ({ id: freshId(), type: 'members', ids }) as const;
export const setLease = (ms: number) => ({ id: freshId(), type: 'lease', ms }) as const;
