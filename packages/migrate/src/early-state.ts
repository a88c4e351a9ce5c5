import { type AnyLogEntry, InvalidError, type NodeInfo, type RoundNum, SnapshotError } from '@paxakos/core/contracts';
import {
  type EarlyFrozenLeases,
  type EarlyLeaseEntry,
  EarlyLeases,
  type FrozenLeases,
  leaseTypes,
  noEffect,
} from './early-leases.ts';
import { isTable, type TablePath, tablePathsIn, valueAt, withFields } from './table-paths.ts';

/** A state as the program that wrote the directories defines it. */
export interface EarlyState {
  apply(entry: never, context: never): unknown;
  /** The members, as of the last applied entry. */
  cluster(): readonly NodeInfo[];
  /**
   * The number of rounds that may be open at once.
   * @defaultValue 1,024
   */
  concurrency?(): number;
  freeze(): unknown;
}

/** The option `state` of the program that wrote the directories. */
export interface EarlyStateFactory {
  create(): EarlyState;
  thaw(frozen: never): EarlyState;
}

/** Today's lease table refuses entries that would open more sessions than this. A table that is restored from a frozen one may have more. */
const sessionsMax = 4_096;
const tableRemedy =
  "freeze() must contain the result of the table's freeze(), in plain objects or arrays, and thaw() must restore it";

/** Runs the application's state on early entries. The state contains today's lease table, so lease entries must be translated. */
export class ReplayedState {
  readonly #factory: EarlyStateFactory;
  readonly #tables: ReadonlyMap<TablePath, EarlyLeases>;
  #state: EarlyState;
  /**
   * True if the lease table in `#state` lacks entries, because the early table has had more claims than `sessionsMax`. `#catchUp` then replaces that
   * table.
   */
  #isBehind = false;
  members: readonly NodeInfo[] = [];
  concurrency = 0;

  /** Begins with the frozen state of a snapshot, or with the initial state. */
  constructor(factory: EarlyStateFactory, snapshot: { readonly frozen: unknown } | undefined) {
    this.#factory = factory;
    this.#state = factory.create();
    const paths = tablePathsIn(this.#state.freeze());
    if (snapshot === undefined) {
      this.#tables = new Map(paths.map((path) => [path, new EarlyLeases()]));
    } else {
      const found = paths
        .map((path) => [path, valueAt(snapshot.frozen, path)] as const)
        .filter(([, table]) => isTable(table));
      this.#tables = new Map(found.map(([path, table]) => [path, new EarlyLeases(table as EarlyFrozenLeases)]));
      this.#thaw(snapshot.frozen);
    }
    if (typeof this.#state.cluster !== 'function' || !this.#readMembers()) {
      const remedy = 'pass the state of the old program, whose cluster() and concurrency() decided who votes';
      throw new InvalidError('state', factory, remedy, 'names no valid members or concurrency');
    }
  }

  apply(entry: AnyLogEntry, round: RoundNum): void {
    const isLease = leaseTypes.includes(entry.type) && 'name' in entry;
    if (!isLease) this.#catchUp();
    const translated = isLease ? { ...entry, ...this.#translate(entry as unknown as EarlyLeaseEntry) } : entry;
    const outcome = this.#state.apply(translated as never, { round, change: () => {} } as never);
    if (outcome instanceof Promise) throw new Error('apply() must not be asynchronous');
    this.#readMembers();
  }

  /** Returns the frozen state, in which the lease tables have today's format. */
  freeze(): unknown {
    this.#catchUp();
    return this.#state.freeze();
  }

  /** Throws a `SnapshotError` unless `frozen` can be thawed to a state with all claims and tokens. */
  check(frozen: unknown): void {
    const again = this.#factory.thaw(frozen as never).freeze();
    const essence = (table: FrozenLeases | undefined): string =>
      JSON.stringify([table?.last, table?.claims?.map(({ claim, token }) => [claim, token])]);
    for (const [path, table] of this.#tables) {
      if (essence(valueAt(again, path) as FrozenLeases | undefined) !== essence(table.freeze()))
        throw new SnapshotError(`the new state would lose leases or tokens: ${tableRemedy}`);
    }
  }

  #translate(entry: EarlyLeaseEntry): object {
    const [table, other] = this.#tables.values();
    if (table === undefined) throw new Error(`the state shows no lease table: ${tableRemedy}`);
    if (other !== undefined)
      throw new Error(
        'the state has several lease tables: run the old program once more, and stop it cleanly, so that it stores a snapshot',
      );
    const fields = table.apply(entry);
    this.#isBehind ||= table.size > sessionsMax;
    return this.#isBehind ? noEffect : fields;
  }

  #catchUp(): void {
    if (this.#isBehind) this.#thaw(this.#state.freeze());
    this.#isBehind = false;
  }

  #thaw(frozen: unknown): void {
    const converted = [...this.#tables].reduce(
      (value, [path, table]) => withFields(value, path, table.freeze()),
      frozen,
    );
    this.#state = this.#factory.thaw(converted as never);
  }

  /**
   * Reads the members and the concurrency from the state. If they are invalid, keeps the previous values, as an early node did, and returns false.
   */
  #readMembers(): boolean {
    try {
      const members = this.#state
        .cluster()
        .map(({ id, address }) => (address === undefined ? { id } : { id, address }));
      const concurrency = this.#state.concurrency?.() ?? 1_024;
      const isDistinct = members.length > 0 && new Set(members.map(({ id }) => id)).size === members.length;
      const isInRange = Number.isInteger(concurrency) && concurrency >= 1 && concurrency <= 65_536;
      if (!isDistinct || !isInRange || !members.every(isMember)) return false;
      this.members = members;
      this.concurrency = concurrency;
      return true;
    } catch {
      return false;
    }
  }
}

function isMember({ id, address = '' }: NodeInfo): boolean {
  return typeof id === 'string' && id !== '' && id.length <= 85 && typeof address === 'string';
}
