import type { AnyLogEntry, Decoration, Later, OfState } from '@paxakos/core/contracts';
import { InvalidError, later } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkedMs, checkedMsSetting, checkNames } from '@paxakos/core/plugin-kit';
import { DetectorDriver } from './detector-driver.ts';

/** The options of `ensureLeadership`. */
export interface EnsureLeadershipOptions<S = unknown, E extends AnyLogEntry = never> {
  /**
   * The interval at which the nodes check whether there is a leader, in milliseconds. If the leader dies, another node takes over within
   * two intervals. Can be a function of the state.
   * @defaultValue 500, plus the time that answers need on a slow or lossy network
   */
  readonly intervalMs?: OfState<S>;
  /**
   * Returns the entry to append. Each entry needs a new id.
   * @defaultValue a protocol no-op
   */
  readonly entry?: () => E;
}

/** The API of this decoration: `node.ensureLeadership`. */
export interface EnsureLeadership {
  /** The number of entries that this node has appended to become the leader. */
  readonly attempts: number;
  /** The error of the last of these appends; `undefined` if it succeeded, or if there has been none yet. */
  readonly lastError: unknown;
  /** True from when this node finds that its links lose far more messages than those of another voter, until they are good again. */
  readonly hasLossyLinks: boolean;
}

const intervalMsDefault = 500;

/**
 * Creates a decoration that ensures the cluster has a leader. If the log is idle, the nodes take turns to ask whether the leader is still
 * there. If no leader answers, the node that asked appends an entry, and so becomes the leader. If a leader dies, another node therefore
 * takes over within twice `intervalMs`.
 *
 * @returns The decoration. Its API is `node.ensureLeadership`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(ensureLeadership({ intervalMs: 300 })).start();
 * ```
 */
export function ensureLeadership<S = unknown, const E extends AnyLogEntry = never>(
  options: EnsureLeadershipOptions<S, E> = {},
): Decoration<'ensureLeadership', EnsureLeadership, { readonly delegation: Later }, E> {
  const { intervalMs, entry } = checked(options);
  return defineInternalDecoration<E>()({
    name: 'ensureLeadership',
    stability: 'stable',
    needs: { delegation: later() },
    inert: { attempts: 0, lastError: undefined, hasLossyLinks: false },
    install(host): EnsureLeadership {
      const check = (value: unknown): number => checkedMs('ensureLeadership.intervalMs', value);
      const interval = host.setting('intervalMs', intervalMs, intervalMsDefault, check);
      const isIntervalGiven = options.intervalMs !== undefined;
      // If the user has set the interval, slow round trips may add at most a quarter of it to the time until a bid.
      const answerMs = (): number =>
        Math.min(host.pace.roundTripMs * 1.25, isIntervalGiven ? interval() / 4 : Number.POSITIVE_INFINITY);
      const dependsOnState = typeof intervalMs === 'function';
      return new DetectorDriver(host, { intervalMs: interval, answerMs, isIntervalGiven, dependsOnState, entry });
    },
  });
}

function checked<S, E extends AnyLogEntry>(options: EnsureLeadershipOptions<S, E>) {
  checkNames('ensureLeadership', options, ['intervalMs', 'entry']);
  const { intervalMs = intervalMsDefault, entry } = options;
  if (entry !== undefined && typeof entry !== 'function')
    throw new InvalidError('ensureLeadership.entry', entry, 'pass a function that returns an entry');
  return { intervalMs: checkedMsSetting<S>('ensureLeadership.intervalMs', intervalMs), entry };
}
