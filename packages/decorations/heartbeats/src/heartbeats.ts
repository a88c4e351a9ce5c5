import type { AnyLogEntry, Decoration, Later, OfState } from '@paxakos/core/contracts';
import { InvalidError, later } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkedMs, checkedMsSetting, checkNames } from '@paxakos/core/plugin-kit';
import { Connectivity } from './connectivity.ts';
import { HeartbeatSender } from './heartbeat-sender.ts';

/** The options of `heartbeats`. */
export interface HeartbeatsOptions<S = unknown, E extends AnyLogEntry = never> {
  /**
   * The interval for the connection checks, in milliseconds. A node that is cut off notices this within two intervals. Can be a
   * function of the state.
   * @defaultValue 1,000; the node then waits longer for the answers of a slow cluster
   */
  readonly intervalMs?: OfState<S>;
  /**
   * The interval between a leader's heartbeats, in milliseconds. Can be a function of the state.
   * @defaultValue `intervalMs`
   */
  readonly leaderIntervalMs?: OfState<S>;
  /**
   * Returns an entry that the leader appends instead of sending a heartbeat. Each entry needs a new id.
   * @defaultValue no entry; a heartbeat adds nothing to the log
   */
  readonly entry?: () => E;
}

/** The API of this decoration: `node.heartbeats`. */
export interface Heartbeats {
  /** True if no majority answered when this node last asked, and no entry has been applied since. */
  readonly isCutOff: boolean;
  /** The last time at which an entry was applied or a majority answered, in milliseconds on the node's clock. */
  readonly lastAliveAt: number | undefined;
  /**
   * Calls `listener` whenever `isCutOff` changes. If the listener throws, the node emits a `hookError` event.
   *
   * @returns A function that removes the listener.
   */
  onChange(listener: (isCutOff: boolean) => void): () => void;
}

const intervalMsDefault = 1_000;
const names: readonly string[] = ['intervalMs', 'leaderIntervalMs', 'entry'];

/**
 * Creates a decoration that makes the leader send heartbeats at regular intervals. A node that is cut off notices this within two
 * intervals. A heartbeat adds nothing to the log, and never starts an election.
 *
 * @returns The decoration. Its API is `node.heartbeats`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(heartbeats()).start();
 * node.heartbeats.onChange((isCutOff) => console.log(isCutOff ? 'cut off' : 'connected'));
 * ```
 */
export function heartbeats<S = unknown, const E extends AnyLogEntry = never>(
  options: HeartbeatsOptions<S, E> = {},
): Decoration<'heartbeats', Heartbeats, { readonly delegation: Later }, E> {
  const { intervalMs, leaderIntervalMs, entry } = checked(options);
  return defineInternalDecoration<E>()({
    name: 'heartbeats',
    stability: 'stable',
    needs: { delegation: later() },
    inert: { isCutOff: false, lastAliveAt: undefined, onChange: () => () => {} },
    install(host): Heartbeats {
      const connectivity = new Connectivity(host);
      const read = (name: string, option: OfState<S>, initialMs: number): (() => number) =>
        host.setting(name, option, initialMs, (value) => checkedMs(`heartbeats.${name}`, value));
      const interval = read('intervalMs', intervalMs, intervalMsDefault);
      const ofLeader =
        leaderIntervalMs === undefined ? undefined : read('leaderIntervalMs', leaderIntervalMs, intervalMsDefault);
      const dependsOnState = [intervalMs, leaderIntervalMs].some((option) => typeof option === 'function');
      const pace = options.intervalMs === undefined ? host.pace : { roundTripMs: 0, roundMs: 0, syncMs: 0 };
      new HeartbeatSender(host, connectivity, { interval, pace, ofLeader, dependsOnState, entry }).start();
      return connectivity;
    },
  });
}

function checked<S, E extends AnyLogEntry>(options: HeartbeatsOptions<S, E>) {
  checkNames('heartbeats', options, names);
  const { intervalMs = intervalMsDefault, leaderIntervalMs, entry } = options;
  if (entry !== undefined && typeof entry !== 'function')
    throw new InvalidError('heartbeats.entry', entry, 'pass a function that returns an entry');
  return {
    intervalMs: checkedMsSetting<S>('heartbeats.intervalMs', intervalMs),
    leaderIntervalMs:
      leaderIntervalMs === undefined ? undefined : checkedMsSetting<S>('heartbeats.leaderIntervalMs', leaderIntervalMs),
    entry,
  };
}
