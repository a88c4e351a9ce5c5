// The rule for doubt (H51). An append may be sent in several copies with one ticket. It has had no effect only if none of its copies has had one.
// A node refuses an expired ticket with the effect `'unknown'`, because it cannot know of the caller's other copies. But it does so only if none
// of its own attempts has used the ticket. So such a copy adds no doubt, and only the caller can tell the effect of the whole append.
import { DecorationAppendError, isPaxakosError } from '@paxakos/core/contracts';
import { withEffect } from '@paxakos/core/internal';
import { isAppendError } from '@paxakos/core/plugin-kit';

/** Returns true if the copy that has failed with this error may have taken effect. */
export function leavesDoubt({ code, effect }: { readonly code: string; readonly effect: unknown }): boolean {
  return effect !== 'none' && code !== 'PAXAKOS_SESSION_EXPIRED';
}

/** Returns the error of an append whose last copy has failed with `error`. `isInDoubt` is true if any copy may have taken effect. */
export function errorAfter<Failure>(error: Failure, isInDoubt: boolean): Failure | Error {
  if (!isInDoubt) return isPaxakosError(error, 'PAXAKOS_SESSION_EXPIRED') ? withEffect(error, 'none') : error;
  if (!isAppendError(error)) return new DecorationAppendError('unknown', error);
  return error.effect === 'unknown' ? error : withEffect(error, 'unknown');
}
