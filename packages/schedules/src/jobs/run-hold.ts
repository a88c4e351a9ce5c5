import type { Lock, VersionedMap } from '@paxakos/coordination';
import { isPaxakosError } from '@paxakos/core/contracts';
import type { JobRecord } from './job-record.ts';

/** A run that has begun, and the version that its job has since. */
export interface Begun {
  readonly token: number;
  readonly version: number;
}

/** The end of a run. It takes effect only if the job has `version`. Without a record, it deletes the job. */
export interface Closing {
  readonly version: number;
  readonly record?: JobRecord;
}

/** What keeps the other runs of a key away from one attempt. */
export interface RunHold {
  readonly lock: Lock;
  /** Stores the record for the token of the new run. Resolves to `undefined` if the job has another version, or another run. */
  begin(recordOf: (token: number) => JobRecord, version: number): Promise<Begun | undefined>;
  /** Resolves to false if the job has another version. */
  close(closing: Closing): Promise<boolean>;
  /** Lets the next run of the key begin. Never rejects. */
  release(): Promise<void>;
}

/** Resolves to `undefined` if the condition of a change is not met. */
export const unlessChanged = <Result>(change: Promise<Result>): Promise<Result | undefined> =>
  change.catch((error: unknown) => (isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT') ? undefined : Promise.reject(error)));

export async function closeIn(jobs: VersionedMap, id: string, { record, version }: Closing): Promise<boolean> {
  const change: Promise<unknown> =
    record === undefined ? jobs.delete(id, { if: version }) : jobs.set(id, record, { if: version });
  return (await unlessChanged(change.then(() => true))) ?? false;
}

/** A lock for one run, as beside a member of 0.5. */
export function keyHold(jobs: VersionedMap, id: string, lock: Lock): RunHold {
  const { token } = lock;
  return {
    lock,
    async begin(recordOf, version) {
      const set = await unlessChanged(jobs.set(id, recordOf(token), { if: version }));
      return set && { token, version: set.version };
    },
    close: (closing) => closeIn(jobs, id, closing),
    release: () => lock.release(),
  };
}
