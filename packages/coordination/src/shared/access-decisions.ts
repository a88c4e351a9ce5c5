import { type Clock, isPaxakosError } from '@paxakos/core/contracts';
import type { ForbiddenError } from '@paxakos/errors';

/** The decision of `authorize` on one part of a request. `'late'` means that the request has stopped waiting for it. */
export type AccessDecision = 'allowed' | 'late' | ForbiddenError;

/** Once `authorize` has decided on one read of a request, the member waits this many milliseconds for the others. */
export const readDecisionsMs = 100;

/**
 * Authorizes the parts of a request in parallel, and resolves to the decision on each. It waits for the first `awaited` parts, or for any one part
 * if that is 0, and then at most `waitMs` longer. So an `authorize` that hangs for one call does not block the others in its request. Rejects if
 * `demand` fails with an error that is not a refusal.
 */
export function decisionsOn<Part>(
  parts: readonly Part[],
  demand: (part: Part) => Promise<void>,
  clock: Clock,
  waitMs: number,
  awaited = 0,
): Promise<readonly AccessDecision[]> {
  let cancel: (() => void) | undefined;
  let isOver = false;
  const all = new Promise<readonly AccessDecision[]>((resolve, reject) => {
    const decisions = parts.map((): AccessDecision => 'late');
    let [open, openAwaited] = [parts.length, Math.min(awaited, parts.length)];
    const note = (at: number, decision: AccessDecision): void => {
      if (isOver) return;
      decisions[at] = decision;
      open -= 1;
      if (at < awaited) openAwaited -= 1;
      if (open === 0) resolve(decisions);
      else if (openAwaited === 0) cancel ??= clock.after(waitMs, () => resolve([...decisions]));
    };
    for (const [at, part] of parts.entries())
      demand(part).then(
        () => note(at, 'allowed'),
        (error: unknown) => (isPaxakosError(error, 'PAXAKOS_FORBIDDEN') ? note(at, error) : reject(error)),
      );
  });
  return all.finally(() => {
    isOver = true;
    cancel?.();
  });
}
