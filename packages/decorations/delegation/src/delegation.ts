import { type Decoration, type Later, later, type Need, type NodeId, required } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkedMs } from '@paxakos/core/plugin-kit';
import type { TrackLeadership } from '@paxakos/track-leadership';
import { AppendRouter } from './append-router.ts';
import { decodeDelegationMessage } from './decode-delegation-message.ts';
import { Delegatee } from './delegatee.ts';
import { checkedDelegation, type DelegationOptions, defaultTimes } from './delegation-options.ts';
import { Delegator } from './delegator.ts';
import { Relay, relayVersion } from './relay.ts';

/** The API of this decoration: `node.delegation`. */
export interface Delegation {
  /**
   * Another node that seems to lead; `undefined` if this node leads, or if no leader is known. Without the `delegatee` option, this
   * node sends its appends to that node.
   */
  readonly leader: NodeId | undefined;
  /** The number of this node's appends that other nodes are handling, or that are waiting for another node. */
  readonly inFlight: number;
  /** The total size of those appends' encoded entries, in bytes. */
  readonly inFlightBytes: number;
  /** The number of other nodes' appends that this node is handling. */
  readonly working: number;
  /** The number of other nodes' appends that this node remembers, so that it never carries out an append twice. */
  readonly remembered: number;
}

/**
 * `trackLeadership` must be added before `delegation`. `leaser`, `releaser`, `clients`, `locks` and `maps` must be added after
 * `delegation`, so that their entries go to the leader.
 */
export type DelegationNeeds = {
  readonly trackLeadership: Need<TrackLeadership, false>;
  readonly leaser: Later;
  readonly releaser: Later;
  readonly clients: Later;
  readonly locks: Later;
  readonly maps: Later;
};

/**
 * Creates a decoration that sends each append to the leader, or to the node that `delegatee` returns. The caller gets the same result as
 * from `append` on that node. Each entry carries a session ticket, so it takes effect once, even if it is sent again after a leader has
 * died.
 *
 * @returns The decoration. Its API is `node.delegation`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(trackLeadership()).with(delegation()).start();
 * ```
 */
export function delegation<S = unknown>(
  options: DelegationOptions<S> = {},
): Decoration<'delegation', Delegation, DelegationNeeds> {
  const { delegatee, queuedBytesMax, ...wanted } = checkedDelegation(options);
  return defineInternalDecoration()({
    name: 'delegation',
    needs: {
      trackLeadership: required<TrackLeadership>(),
      leaser: later(),
      releaser: later(),
      clients: later(),
      locks: later(),
      maps: later(),
    },
    inert: { leader: undefined, inFlight: 0, inFlightBytes: 0, working: 0, remembered: 0 },
    install(host): Delegation {
      const tripMs = (): number => host.pace.roundTripMs * (host.likelyLeader.detour?.length ?? 1);
      const paced = {
        answerMs: () => Math.max(tripMs() * 4, host.pace.roundMs * 2),
        cancelMs: () => tripMs() * 2,
        // `answerMs` is raised to at least three times `resendMs`. So if the user has set `answerMs`, `resendMs` must not grow.
        resendMs: () => (options.answerMs === undefined ? tripMs() : 0),
      };
      const ms = (name: keyof typeof defaultTimes): (() => number) =>
        options[name] === undefined
          ? () => Math.max(defaultTimes[name], paced[name]())
          : host.setting<number>(name, wanted[name], defaultTimes[name], (value) =>
              checkedMs(`delegation.${name}`, value),
            );
      const format = host.format('delegation', relayVersion);
      const channel = new Relay(host, format);
      const router = new AppendRouter(host, delegatee);
      const [answerMs, cancelMs, resendMs] = [ms('answerMs'), ms('cancelMs'), ms('resendMs')];
      const times = { answerMs: () => Math.max(answerMs(), resendMs() * 3), cancelMs, resendMs };
      // `aroundRoute` calls its argument at once.
      let delegator!: Delegator;
      host.keepOrder(() => (delegator.inFlight > 0 ? queuedBytesMax : undefined));
      const inSendQueue = (): { count: number; bytes: number } =>
        delegator.inFlight > 0 ? host.waitingAppends : { count: 0, bytes: 0 };
      host.aroundRoute((local) => {
        delegator = new Delegator({ host, channel, format, router, local, queuedBytesMax, times });
        return delegator;
      });
      const server = new Delegatee(host, channel, times.answerMs, router, delegator.local);
      channel.onMessage((sender, bytes) => {
        const message = decodeDelegationMessage(bytes);
        if (message?.type === 'hello') server.hello(sender, message.nonce);
        else if (message?.type === 'requests') server.requests(sender, message);
        else if (message !== undefined) delegator.receive(sender, message);
      });
      return {
        get leader() {
          return router.isLocal ? undefined : router.leader;
        },
        get inFlight() {
          return delegator.inFlight + delegator.gate.forOthers.count + inSendQueue().count;
        },
        get inFlightBytes() {
          return delegator.inFlightBytes + delegator.gate.forOthers.bytes + inSendQueue().bytes;
        },
        get working() {
          return server.working;
        },
        get remembered() {
          return server.remembered;
        },
      };
    },
  });
}
