import {
  type AnyLogEntry,
  type ApplyContext,
  InvalidError,
  isPaxakosError,
  type RoundNum,
} from '@paxakos/core/contracts';
import { storesGroupedJob } from '../entries/job-value.ts';
import { jobsVersion, kindsVersion, type MapOperation } from '../entries/map-entry.ts';
import { handlerPlanner } from '../jobs/handler-planner.ts';
import { failedPlan, type JobPlanner } from '../jobs/job-plans.ts';
import type { MapTable } from '../table/map-table.ts';
import type { OwnState } from './own-state.ts';

/**
 * The context of a handler in a member module. Its jobs commit with the entry. Here, `plan` and `cancel` do not throw for an invalid argument,
 * because that would stop every member. They store a failed job of the kind `paxakos/invalid` instead.
 */
export interface HandlerContext<Change = unknown> extends ApplyContext<Change>, JobPlanner {}

/**
 * The kind of the failed job that records an invalid `plan` or `cancel`. No process handles it, so a retry cannot run a job with a wrong key, date
 * or data.
 */
export const invalidKind = 'paxakos/invalid';

type JobCall = readonly [name: 'plan' | 'cancel', kind: string, key: string, options?: object];

/**
 * Gives the handlers of the application `plan` and `cancel` (H112). The planned jobs are stored in the replicated state, and the end of each job is
 * recorded there too.
 */
export class HandlerJobs {
  /**
   * The `plan` and `cancel` calls that the handler has made for the last applied entry. The check that detects edited handlers compares them in a
   * replay.
   */
  calls: JobCall[] = [];
  /** True if a handler has planned or cancelled a job since this object was created. */
  hasPlanned = false;
  onFirst: (() => void) | undefined;
  onInvalid: ((error: Error) => void) | undefined;
  readonly #maps: MapTable;
  #operations: MapOperation[] = [];
  /** The last of `#operations` for each job. */
  readonly #lastChanges = new Map<string, MapOperation>();
  #isApplying = false;
  /** The node's last `ApplyContext`, and its copy with `plan` and `cancel`. A node passes the same object with each entry, so the copy is reused. */
  #source: ApplyContext<never> | undefined;
  #context = { round: 0 };

  constructor(maps: MapTable) {
    this.#maps = maps;
  }

  /**
   * Applies an entry to the application's state, and then stores the jobs that its handler has planned or cancelled. If the handler throws, no job
   * changes.
   */
  apply(own: OwnState, entry: AnyLogEntry, context: ApplyContext<never>): unknown {
    if (context !== this.#source) [this.#source, this.#context] = [context, { ...context, ...this.#ofHandler }];
    if (this.calls.length > 0) {
      this.calls = [];
      this.#operations = [];
      this.#lastChanges.clear();
    }
    this.#context.round = context.round;
    this.#isApplying = true;
    try {
      const outcome = own.apply(entry as never, this.#context as HandlerContext<never>);
      if (this.calls.length > 0) this.#commit(context.round);
      return outcome;
    } finally {
      this.#isApplying = false;
    }
  }

  readonly #ofHandler: JobPlanner = {
    plan: (kind, key, options = {}) => this.#take(['plan', kind, key, options]),
    cancel: (kind, key) => this.#take(['cancel', kind, key]),
  };

  #take(call: JobCall): void {
    const [name, kind, key, options] = call;
    if (!this.#isApplying)
      throw new InvalidError(name, undefined, 'call it before the handler returns', 'was called after its entry');
    this.calls.push(call);
    try {
      // The handler must not learn whether a job exists, because the guard against edits replays it without the jobs.
      handlerPlanner(this.#maps.format, this.#add)[name](kind, key, options);
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
      // Store a fixed text and not the error's message, which depends on the release. All members must store the same bytes.
      const text = `a handler has called ${name}(${shown(kind)}, ${shown(key)}) with an invalid argument`;
      this.#operations.push(failedPlan(invalidKind, `${this.#context.round}.${this.calls.length}`, text));
      this.onInvalid?.(error);
    }
  }

  readonly #add = (operation: MapOperation, ifAbsent: boolean): boolean => {
    const { map, key } = operation;
    if (ifAbsent && (this.#lastChanges.get(key) ?? this.#maps.jobs.get(key))?.value !== undefined) {
      // Delete a key that no job has. That consumes a version, so the versions of later jobs do not depend on whether this one exists (H112).
      this.#operations.push({ map, key: '' });
      return false;
    }
    this.#operations.push(operation);
    this.#lastChanges.set(key, operation);
    return true;
  };

  #commit(round: RoundNum): void {
    const version = this.#operations.some(storesGroupedJob) ? kindsVersion : jobsVersion;
    this.#maps.changeJobs(this.#operations, round, version);
    if (this.hasPlanned) return;
    this.hasPlanned = true;
    this.onFirst?.();
  }
}

function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 64));
  return typeof value === 'number' ? String(value) : typeof value;
}
