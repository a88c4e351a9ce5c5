import { type Clock, isPaxakosError } from '@paxakos/core/contracts';
import { type AccessDecision, decisionsOn, readDecisionsMs } from '../../shared/access-decisions.ts';
import { idOf } from '../../state/entries/key-selection.ts';
import type { MapCall } from '../../state/entries/map-entry.ts';
import { limitsKey } from '../calls/map-limits.ts';

/**
 * A call counts as late if `authorize` has not decided on its key within this many milliseconds. The limit must stay below a second. After a
 * second, a client also sends its batch to another member, and a refusal here would no longer prove that the batch had no effect.
 */
const hangMs = 700;
/**
 * If `authorize` is late for more keys than this, it is slow in general, so the member waits for all decisions. If the member refused the batch,
 * the client would retry its halves one after the other, which multiplies the delay.
 */
const hungKeysMax = 8;
const keysMax = 4_096;

const firstKeyOf = ({ operations, step }: MapCall): string => idOf(operations[0] ?? { ...limitsKey, ...step });

/**
 * Waits for `authorize` to decide on each call of a batch. It remembers since when a key is slow, so that resent copies and halves of the batch do
 * not restart the wait.
 */
export class ChangeDecisions {
  readonly #clock: Clock;
  readonly #slowSince = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async on(calls: readonly MapCall[], demand: (call: MapCall) => Promise<void>): Promise<readonly AccessDecision[]> {
    const slow = this.#slowSince;
    const demands = calls.map(async (call) => {
      const error: unknown = await demand(call).catch((thrown: unknown) => thrown);
      // Forget that the key was slow, unless the client has aborted the request before `authorize` decided.
      if (slow.size > 0 && !isPaxakosError(error, 'PAXAKOS_ABORTED')) slow.delete(firstKeyOf(call));
      if (error !== undefined) throw error;
    });
    const lateKeysOf = (decisions: readonly AccessDecision[]): ReadonlySet<string> =>
      new Set(calls.filter((_, at) => decisions[at] === 'late').map(firstKeyOf));
    const within = (waitMs: number, awaited = 0): Promise<readonly AccessDecision[]> =>
      decisionsOn(demands, (each) => each, this.#clock, waitMs, awaited);
    const early = await within(readDecisionsMs);
    if (!early.includes('late')) return early;
    const now = this.#clock.now();
    let first = now;
    for (const key of lateKeysOf(early)) {
      const since = slow.getOrInsert(key, now);
      first = Math.min(first, since);
    }
    for (const oldest of slow.keys()) if (slow.size > keysMax) slow.delete(oldest);
    const decisions = first + hangMs > now ? await within(first + hangMs - now) : early;
    return lateKeysOf(decisions).size > hungKeysMax ? within(0, calls.length) : decisions;
  }
}
