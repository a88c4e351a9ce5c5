import {
  type AnyLogEntry,
  type Codec,
  type Consistency,
  DecorationAppendError,
  type DecorationHost,
  InvalidError,
  isPaxakosError,
} from '@paxakos/core/contracts';
import { WorkPauses, whenAborted } from '@paxakos/core/plugin-kit';
import { combinedState } from '../state/coordinated.ts';
import { followState } from '../state/follow-state.ts';
import { excessOf } from './change-history.ts';
import type { MapCondition, MapOperation, MapOutcome, TransactEntry } from './map-entry.ts';
import { MapConflictError, MapFullError } from './map-errors.ts';
import type { MapTable } from './map-table.ts';
import { TransactionTurns } from './transaction-turns.ts';

/** The retry interval and the time limit for a transaction whose result is unknown, in milliseconds. */
const repeatMs = 100;
const repeatMsMax = 30_000;

/** Reads and changes the maps of the cluster, on behalf of one node. */
export class MapStore {
  readonly #host: DecorationHost;
  readonly #caller: string;
  readonly #pauses: WorkPauses;
  readonly #turns: TransactionTurns;

  constructor(host: DecorationHost) {
    this.#host = host;
    this.#pauses = new WorkPauses(host.clock);
    this.#turns = new TransactionTurns(host.clock);
    whenAborted(host.signal, () => this.#pauses.end());
    // A new random id each time the node starts, because transaction numbering restarts too.
    const life = [host.random(), host.random()].map((part) => Math.floor(part * 2 ** 32).toString(36)).join('');
    this.#caller = `${host.node.id}/${life}`;
  }

  get codec(): Codec {
    return this.#host.codec;
  }

  read<Result>(fn: (table: MapTable) => Result, consistency: Consistency): Promise<Result> {
    return this.#host.node.read((state) => fn(combinedState(state).maps), { consistency });
  }

  follow<Item>(
    look: (table: MapTable) => readonly Item[],
    signal: AbortSignal | undefined,
  ): AsyncIterableIterator<Item> {
    return followState(this.#host, 'map/', ({ maps }) => look(maps), signal);
  }

  /**
   * Carries out all operations if all conditions are met. This happens exactly once, even if a leader fails meanwhile. Resolves to the
   * version of the last change. Rejects with a `MapConflictError` or a `MapFullError` if nothing has changed.
   */
  async commit(conditions: readonly MapCondition[], operations: readonly MapOperation[]): Promise<number> {
    const excess = excessOf(operations);
    if (excess !== undefined)
      throw new InvalidError('transaction', undefined, 'it can change up to 1,024 keys and 2 MiB', excess);
    const outcome = await this.#transact(conditions, operations);
    if (outcome.type === 'committed') return outcome.version;
    if (outcome.type === 'full') throw new MapFullError();
    if (outcome.type === 'void') throw new DecorationAppendError('unknown', new Error('the result is no longer known'));
    const { map, key } = conditions[outcome.condition] as MapCondition;
    throw new MapConflictError(map, key, outcome.version === 0 ? undefined : outcome.version);
  }

  async #transact(conditions: readonly MapCondition[], operations: readonly MapOperation[]): Promise<MapOutcome> {
    const number = await this.#turns.begin();
    const { settled } = this.#turns;
    const caller = this.#caller;
    const id = `${caller}/${number}`;
    try {
      return await this.#append({ id, type: 'map/transact', caller, number, settled, conditions, operations });
    } finally {
      this.#turns.end(number);
    }
  }

  /** Appends an entry, and keeps appending copies until the result is known. Only one copy takes effect. */
  async #append(entry: TransactEntry): Promise<MapOutcome> {
    const { clock, node, signal } = this.#host;
    const until = clock.now() + repeatMsMax;
    for (let doubt: unknown; ; await this.#pauses.pause(repeatMs)) {
      try {
        const commit = await node.append(entry as AnyLogEntry);
        return (await commit.applied()) as MapOutcome;
      } catch (error) {
        if (isPaxakosError(error) && 'effect' in error && error.effect === 'unknown') doubt ??= error;
        // Even if this attempt certainly had no effect, an earlier one may have taken effect.
        if (doubt === undefined || signal.aborted || clock.now() >= until) throw doubt ?? error;
      }
    }
  }
}
