import { jobsMap, type RunEnd, type RunStart } from '../../state/entries/map-entry.ts';
import type { ChangeWriter } from './change-writer.ts';

/** The change with which a run ends. It takes effect only if the job has `version`. Without a value, it deletes the job. */
export interface RunRecord {
  readonly version: number;
  readonly value: Uint8Array | undefined;
}

/**
 * Begins, ends and pauses the runs of jobs. These calls use the same writer as the other changes of jobs, so all keep their order and share log
 * entries.
 */
export class RunCalls {
  readonly #writer: ChangeWriter;

  constructor(writer: ChangeWriter) {
    this.#writer = writer;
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

  /** Ends a run, and applies `record` to its job. Resolves to false if the job no longer has the version in `record`; the run still ends then. */
  async end(step: RunEnd, record?: RunRecord): Promise<boolean> {
    const { key } = step;
    const conditions = record === undefined ? [] : [{ map: jobsMap, key, version: record.version }];
    const value = record?.value;
    const operations =
      record === undefined ? [] : [value === undefined ? { map: jobsMap, key } : { map: jobsMap, key, value }];
    return (await this.#writer.commit({ conditions, operations, step }, undefined)).type === 'committed';
  }
}
