import { isPaxakosError } from '@paxakos/core/contracts';
import { jobsMap, type MapCall, type RunEnd, type RunStart } from '../../state/entries/map-entry.ts';
import type { ChangeWriter } from './change-writer.ts';

/** A change of one job. Without a value, it deletes the job. */
export interface JobChange {
  /** The change takes effect only if the job has this version. 0 stands for an absent job. */
  readonly version?: number | undefined;
  readonly value?: Uint8Array;
  /** True if `value` is only a head, and the job keeps its body. */
  readonly keepsBody?: boolean;
}

const noChange: MapCall = { conditions: [], operations: [] };

function callOf(key: string, { version, value, keepsBody = false }: JobChange): MapCall {
  return {
    conditions: version === undefined ? [] : [{ map: jobsMap, key, version }],
    operations: [value === undefined ? { map: jobsMap, key } : { map: jobsMap, key, value, keepsBody }],
  };
}

/** Changes jobs, and begins, ends and pauses their runs. All calls use one writer, so they keep their order and share log entries. */
export class JobWriter {
  readonly #writer: ChangeWriter;

  constructor(writer: ChangeWriter) {
    this.#writer = writer;
  }

  /** Resolves to the new version of the job, or to `undefined` if the job does not have the version in `change`. */
  async change(key: string, change: JobChange, signal?: AbortSignal): Promise<number | undefined> {
    try {
      return (await this.#writer.commit(callOf(key, change), signal)).version;
    } catch (error) {
      if (isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) return undefined;
      throw error;
    }
  }

  /** Begins a run of a job. Resolves to the token of the run and the new version of the job; `undefined` if the run must not begin. */
  async start(step: RunStart): Promise<{ readonly token: number; readonly version: number } | undefined> {
    const { count, version } = await this.#writer.commit({ conditions: [], operations: [], step }, undefined);
    return count === undefined ? undefined : { token: count, version };
  }

  /** Pauses or resumes a kind of jobs. While it is paused, no new run of that kind starts. */
  async pause(name: string, isPaused: boolean, signal: AbortSignal | undefined): Promise<void> {
    await this.#writer.commit({ conditions: [], operations: [], step: { kind: 'pause', name, isPaused } }, signal);
  }

  /** Ends a run, and changes its job. Resolves to false if the job no longer has the version in `change`; the run still ends then. */
  async end(step: RunEnd, change?: JobChange): Promise<boolean> {
    const { conditions, operations } = change === undefined ? noChange : callOf(step.key, change);
    return (await this.#writer.commit({ conditions, operations, step }, undefined)).type === 'committed';
  }
}
