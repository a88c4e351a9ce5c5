import { setTimeout as sleep } from 'node:timers/promises';
import { livenessMs } from '@paxakos/testing';

/** Like `until`, for a condition that needs an answer. */
export async function eventually(what: string, isSo: () => Promise<boolean>): Promise<void> {
  for (const limit = performance.now() + livenessMs; !(await isSo()); await sleep(50))
    if (performance.now() > limit) throw new Error(`${what}: not within ${livenessMs} ms`);
}
