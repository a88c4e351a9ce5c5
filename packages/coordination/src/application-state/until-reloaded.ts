import { AbortedError, ShutDownError } from '@paxakos/core/contracts';
import { WorkPauses } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { ClusterLink } from '@paxakos/link';
import { endOfCall } from '../shared/end-of-call.ts';

/** The time for which a call waits for the end of a reload, and the pause between its attempts, in milliseconds. */
const reloadMs = 10_000;
const retryMs = 500;

/** Says when `untilReloaded` repeats a call. */
export interface ReloadWait {
  /** Returns true for the refusal of a member whose code is older than the caller's. The call must have had no effect. */
  isTooOld(error: unknown): boolean;
  readonly signal: AbortSignal | undefined;
  /** If true, the call waits without a limit, and reports once that it waits. */
  readonly isPatient?: boolean;
  /** Called after each refusal. If the signal that it returns is aborted, the call stops waiting and rejects with that refusal. */
  readonly givesWay?: (refusal: unknown) => AbortSignal | undefined;
  /** Called if the call rejects because its time is up. */
  readonly onExpiry?: (refusal: unknown) => void;
}

/**
 * Repeats a call while a member is too old for it. During a rolling reload, processes with the new code already make calls while a process with the
 * old code still runs the member. Applications do not need this function.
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
    let refusal: unknown;
    try {
      return await call();
    } catch (error) {
      if (!wait.isTooOld(error)) throw error;
      refusal = error;
    }
    if (link.clock.now() >= endsAt) {
      wait.onExpiry?.(refusal);
      if (!isPatient) throw refusal;
      endsAt = Number.POSITIVE_INFINITY;
      link.reportTrouble?.({ type: 'warning', reason: `a watch waits: ${(refusal as Error).message}` });
    }
    const givingWay = wait.givesWay?.(refusal);
    const ends = [signal, end, givingWay];
    const pauses = new WorkPauses(link.clock);
    const unwatches = ends.map((each) => whenAborted(each, () => pauses.end()));
    if (!ends.some((each) => each?.aborted)) await pauses.pause(retryMs);
    for (const unwatch of unwatches) unwatch();
    if (signal?.aborted) throw new AbortedError('none', signal.reason);
    if (end.aborted) throw new ShutDownError('none');
    if (givingWay?.aborted) throw refusal;
  }
}
