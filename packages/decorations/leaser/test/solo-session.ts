import type { Lease, LeaseEntry } from '../src/index.ts';
import { LeaseTable } from '../src/index.ts';
import { MajorityWatch } from '../src/session/majority-watch.ts';
import { ownEntryOf } from '../src/session/own-entry.ts';
import { SessionKeeper } from '../src/session/session-keeper.ts';

interface Timer {
  readonly at: number;
  readonly callback: () => void;
}

/** A lease session of 3 s without a node. The test sets its clocks, and decides which of its entries are applied. */
export class SoloSession {
  readonly table: LeaseTable = new LeaseTable();
  /** The entries that the session has appended. */
  readonly appended: LeaseEntry[] = [];
  /** If set, appends reject with the error that this function returns, if it returns one. */
  errorOf: (entry: LeaseEntry) => Error | undefined = () => undefined;
  readonly keeper: SessionKeeper;
  readonly #time = { own: 0, wall: 5_000_000 };
  readonly #timers = new Set<Timer>();
  #ids = 0;

  constructor() {
    const clock = {
      now: () => this.#time.own,
      wallNow: () => this.#time.wall,
      after: (delayMs: number, callback: () => void) => {
        const timer = { at: this.#time.own + delayMs, callback };
        this.#timers.add(timer);
        return () => this.#timers.delete(timer);
      },
    };
    const parts = {
      clock,
      holder: 'a',
      driftMax: 0.1,
      majority: new MajorityWatch(clock, async () => true),
      lag: {},
      reportTrouble: () => {},
      nextId: () => `id ${++this.#ids}`,
      table: () => this.table,
      append: async (entry: LeaseEntry) => {
        this.appended.push(entry);
        const error = this.errorOf(entry);
        if (error !== undefined) throw error;
        return { round: this.appended.length, applied: async () => undefined };
      },
      isBatching: () => false,
      isStopping: () => false,
      onEnd: () => {},
    };
    this.keeper = new SessionKeeper(parts, 3_000);
  }

  take(claim: string, names: readonly string[] = ['x']): Promise<Lease> {
    return this.keeper.take({ names, claim, limit: 1, queue: true }, { waitMs: 60_000 });
  }

  /** Applies an entry, as the leaser does. */
  apply(entry: LeaseEntry): void {
    const own = ownEntryOf(entry, this.table.apply(entry));
    if (own !== undefined) this.keeper.onOwnEntry(own, this.table);
    for (const { claim } of this.table.changed) this.keeper.onChange(claim, this.table);
  }

  /** Applies the last entry that the session has appended. */
  applyLast(): void {
    this.apply(this.appended.at(-1) as LeaseEntry);
  }

  /** Moves both clocks, and then fires the timers that are due. */
  pass(ownMs: number, wallMs: number = ownMs): void {
    this.#time.own += ownMs;
    this.#time.wall += wallMs;
    for (const timer of this.#timers) {
      if (timer.at > this.#time.own) continue;
      this.#timers.delete(timer);
      timer.callback();
    }
  }
}
