import type { LeaseTable } from '@paxakos/leaser';
import { entryChangesMax } from '../entries/change-history.ts';
import { bytesOfNumber } from '../entries/counter-bytes.ts';
import { bodyOf, emptyBody, headTextOf, isGrouped, joined, parseHead } from '../entries/job-value.ts';
import {
  type CallOperation,
  type CallOutcome,
  headsVersion,
  jobsMap,
  type KindPause,
  kindsVersion,
  type MapCall,
  type MapOperation,
  type RunEnd,
  type RunStart,
  runsVersion,
} from '../entries/map-entry.ts';
import { recipeCodec } from '../entries/recipe-codec.ts';
import type { ItemView } from '../items/key-page.ts';
import type { MapItems } from '../items/map-items.ts';
import { JobKinds } from '../jobs/job-kinds.ts';
import { isJobKind } from '../jobs/job-plans.ts';
import { JobRuns } from '../jobs/job-runs.ts';
import type { FrozenMaps } from './frozen-maps.ts';

/** Job versions derive from the round. A later round counts as this one, because it would give versions beyond the safe integers. */
const roundMax = 2 ** 40;

/** The table in which the jobs are one map. */
export interface JobStore {
  format(): number;
  version(): number;
  items(): MapItems | undefined;
  /** Sets or deletes a job, whatever the quota says. */
  store(key: string, version: number, value: Uint8Array | undefined): void;
  transact(call: Omit<MapCall, 'step'>): CallOutcome;
}

/** A change of a job. A pause of a kind, and its end, count as a deletion of that kind's empty key. */
export interface JobUpdate {
  readonly key: string;
  readonly version: number;
  readonly value?: Uint8Array | undefined;
  readonly former?: ItemView | undefined;
}

/**
 * The rules of jobs and their runs, as a part of the state.
 *
 * Jobs have a separate version counter, and no history (H112). An edited handler may plan different jobs in a replay. If that shifted the versions
 * of other keys, the conditions of committed transactions would fail.
 */
export class JobTable {
  /** Called before each change while an entry is applied. It must not throw, and must not keep the values. */
  onUpdate: ((update: JobUpdate) => void) | undefined;
  /** Exists from the first entry of format 8 on. */
  runs: JobRuns | undefined;
  /** Exists from the first entry of format 9 on. */
  kinds: JobKinds | undefined;
  /** An upper bound on the versions of all jobs so far. */
  lastVersion: number;
  readonly #leases: LeaseTable;
  readonly #maps: JobStore;

  constructor(frozen: FrozenMaps, leases: LeaseTable, maps: JobStore) {
    this.#leases = leases;
    this.#maps = maps;
    this.runs = frozen.runs && new JobRuns(leases, frozen.runs);
    this.kinds = frozen.kinds && new JobKinds(frozen.kinds);
    this.lastVersion = frozen.lastJobVersion ?? 0;
  }

  get(key: string): ItemView | undefined {
    return this.#maps.items()?.viewOf(key);
  }

  /** Yields the jobs after a key, in the order of their keys. The jobs must not change meanwhile. */
  *after(key: string): IterableIterator<ItemView> {
    for (const [page, position] of this.#maps.items()?.positions({ from: `${key}\0`, to: undefined }) ?? [])
      yield page.viewAt(position);
  }

  enter(format: number): void {
    if (format >= runsVersion) this.runs ??= new JobRuns(this.#leases);
    if (format >= kindsVersion) this.kinds ??= new JobKinds();
  }

  /**
   * Raises the version counter to a value that depends only on the round and the last restore. So if an edited handler plans an extra job in a
   * replay, later jobs keep their versions. Otherwise, the entries that ended those jobs would no longer match, and the jobs would run again.
   */
  begin(restoredVersion: number, round = 0): void {
    this.lastVersion = Math.max(this.lastVersion, restoredVersion + Math.min(round, roundMax) * entryChangesMax);
  }

  change({ key, value }: MapOperation): void {
    // Consume a version even if nothing changes, so that the version of one job does not depend on whether another job exists.
    const version = ++this.lastVersion;
    const former = this.get(key);
    if (value === undefined && former === undefined) return;
    this.onUpdate?.({ key, version, value, former });
    this.#maps.store(key, version, value);
    if (this.kinds?.holds.has(key) && this.#groupFieldsOf(value).holdsGroup !== true) this.kinds.holds.free(key);
  }

  /** Returns an operation that has only a head as one with the whole value of its job. */
  readonly completed = (operation: CallOperation): CallOperation => {
    const { map, key, value, keepsBody } = operation;
    if (value === undefined || !keepsBody) return operation;
    const stored = this.get(key);
    return { map, key, value: joined(value, stored === undefined ? emptyBody : bodyOf(stored.value)) };
  };

  /** Returns true for a change that would start a run of a paused kind. It inspects the value, because release 0.5 started runs by plain changes. */
  refuses({ map, key, value }: MapOperation): boolean {
    if (!this.kinds?.paused.size || map !== jobsMap || value === undefined) return false;
    return this.kinds.paused.has(key.slice(0, key.indexOf('\n'))) && this.#fieldsOf(value).run !== undefined;
  }

  start(call: MapCall, start: RunStart): CallOutcome {
    const runs = this.runs as JobRuns;
    // Consume a token even if the run does not start. An edited handler may plan different jobs in a replay, which must not shift the tokens of
    // locks (H112).
    const token = runs.nextToken();
    const { key, version, head, tail, keepsBody = false } = start;
    const value = joined(joined(head, bytesOfNumber(token)), tail);
    const holds = this.kinds?.holds;
    // Take the group from the new value. If an edited handler has planned the job in a replay, the stored job may have a different group. Refusing
    // the start for that reason would make a finished job run again.
    const group = holds && this.#groupIdOf(key, value);
    const isGroupFree = group === undefined || (holds?.admits(key, group) && !runs.hasRunIn(group));
    if (!runs.admits(start) || version === 0 || !isGroupFree) return { type: 'conflict', condition: 0, version };
    if (!runs.makeRoom()) return { type: 'full' };
    const conditions = [...call.conditions, { map: jobsMap, key, version }];
    const operations = [...call.operations, { map: jobsMap, key, value, keepsBody }];
    const outcome = this.#maps.transact({ conditions, operations });
    if (outcome.type !== 'committed') return outcome;
    runs.start(start, token, group);
    if (group !== undefined) holds?.take(key, group);
    return { type: 'committed', version: this.lastVersion, count: token };
  }

  end(call: MapCall, end: RunEnd): CallOutcome {
    const outcome = this.#maps.transact(call);
    // If the job's result could not be stored, keep the run. Otherwise, the job would look interrupted before its end is recorded.
    if (outcome.type === 'committed' || outcome.type === 'conflict') this.runs?.end(end);
    return outcome;
  }

  pause(pause: KindPause): CallOutcome {
    if (!isJobKind(pause.name)) return { type: 'void' };
    if (!this.kinds?.change(pause)) return { type: 'full' };
    this.onUpdate?.({ key: `${pause.name}\n`, version: this.lastVersion });
    return { type: 'committed', version: this.#maps.version() };
  }

  /** Returns the id of a job's group, which is its kind, a line break, and its name. */
  #groupIdOf(key: string, value: Uint8Array): string | undefined {
    const { group } = this.#groupFieldsOf(value);
    return typeof group === 'string' ? key.slice(0, key.indexOf('\n') + 1) + group : undefined;
  }

  #groupFieldsOf(value: Uint8Array | undefined): Readonly<Record<string, unknown>> {
    return value !== undefined && isGrouped(value) ? this.#fieldsOf(value) : {};
  }

  /** Below format 11, the whole value counts, because a member of 0.11 must come to the same result for any bytes. */
  #fieldsOf(value: Uint8Array): Readonly<Record<string, unknown>> {
    return this.#maps.format() < headsVersion ? Object(recipeCodec.decode(value)) : parseHead(headTextOf(value));
  }
}
