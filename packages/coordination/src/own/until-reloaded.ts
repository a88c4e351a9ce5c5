import { AbortedError, ShutDownError } from '@paxakos/core/contracts';
import { WorkPauses, whenAborted } from '@paxakos/core/plugin-kit';
import type { ClusterLink } from '@paxakos/link';
import { endOfCall } from '../shared/end-of-call.ts';

/** The time for which a call waits for the end of a reload, and the pause between its attempts, in milliseconds. */
const reloadMs = 10_000;
const retryMs = 500;

/** When a call is repeated. */
export interface ReloadWait {
  /** Returns true for the refusal of a member whose code is older than the caller's. The call must have had no effect. */
  isTooOld(error: unknown): boolean;
  readonly signal: AbortSignal | undefined;
  /** If true, the call waits without a limit, and reports once that it waits. */
  readonly isPatient?: boolean;
}

/**
 * Repeats a call while a member is too old for it. In a reload, the new processes run while an old one still hosts the member. Applications
 * do not need this function.
 */
export async function untilReloaded<Result>(
  link: ClusterLink,
  call: () => Promise<Result>,
  wait: ReloadWait,
): Promise<Result> {
  const { signal, isPatient = false } = wait;
  let endsAt = link.clock.now() + reloadMs;
  const end = endOfCall(link);
  for (;;) {
    try {
      return await call();
    } catch (error) {
      const isOver = link.clock.now() >= endsAt;
      if (!wait.isTooOld(error) || (isOver && !isPatient)) throw error;
      if (isOver) {
        endsAt = Number.POSITIVE_INFINITY;
        link.reportTrouble?.({ type: 'warning', reason: `a watch waits: ${(error as Error).message}` });
      }
    }
    const pauses = new WorkPauses(link.clock);
    const unwatches = [signal, end].map((each) => whenAborted(each, () => pauses.end()));
    if (!signal?.aborted && !end.aborted) await pauses.pause(retryMs);
    for (const unwatch of unwatches) unwatch();
    if (signal?.aborted) throw new AbortedError('none', signal.reason);
    if (end.aborted) throw new ShutDownError('none');
  }
}
