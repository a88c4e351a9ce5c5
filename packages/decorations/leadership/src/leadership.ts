import type { Decoration, Later, Need, NodeId, OfState } from '@paxakos/core/contracts';
import { InvalidError, later, optional } from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import { HandOver } from './hand-over.ts';
import { Successors } from './successors.ts';

/** The options of `leadership`. */
export interface LeadershipOptions<S = unknown> {
  /**
   * The id of the node that should lead whenever it is running and has caught up. Can be a function of the state. The option counts only if
   * the leader and the preferred node agree on it.
   * @defaultValue no preference
   */
  readonly preferred?: OfState<S, NodeId | undefined>;
  /**
   * The time limit for each step of a transfer, in milliseconds: the successor's answer, the end of this node's appends, and the election.
   * @defaultValue 1,000, or four measured rounds if that is longer
   */
  readonly stepMs?: number;
}

/** The API of this decoration: `node.leadership`. */
export interface Leadership {
  /**
   * Hands the leadership over to another voter, and resolves to its id once it leads. This node first lets its earlier appends finish,
   * for up to `stepMs`, and holds back new ones (Ongaro, Consensus: Bridging Theory and Practice, section 3.10).
   *
   * @param to - The successor. By default, the first voter that is ready.
   * @throws `LostError` (`PAXAKOS_LOST`) if this node does not lead. Its `leader` property names the node to call.
   * @throws `TransferError` (`PAXAKOS_TRANSFER`) if the successor is not ready or is not elected in time, or if a transfer is in progress.
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if `to` is not a voter.
   */
  transfer(this: void, to?: NodeId): Promise<NodeId>;
}

/** The part of `masterLeases` that says for how long the voters will elect no other node, in milliseconds. */
interface Leases {
  readonly leaseMs: number;
}

/** The part of `ensureLeadership` that says whether this node has lossy links. Such a node would soon step down again. */
interface Links {
  readonly hasLossyLinks?: boolean;
}

/** The time that a stopping leader waits for a successor to answer, in milliseconds. The other nodes may have stopped, too. */
const stopAnswerMs = 250;
/** The interval at which a leader looks for the preferred node, and the pause after a transfer to that node has failed, in milliseconds. */
const lookMs = 1_000;
const afterFailureMs = 30_000;

/**
 * Creates a decoration that moves the leadership without an interruption: on request, to a preferred node, and before a leader stops.
 *
 * @returns The decoration. Its API is `node.leadership`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(leadership({ preferred: 'a' })).start();
 * if (node.status === 'leading') await node.leadership.transfer('b');
 * ```
 */
export function leadership<S = unknown>(
  options: LeadershipOptions<S> = {},
): Decoration<'leadership', Leadership, { readonly delegation: Later; readonly masterLeases: Need<Leases, true> }> {
  checkNames('leadership', options, ['preferred', 'stepMs']);
  const givenMs = checkedMs('leadership.stepMs', options.stepMs ?? 1_000);
  if (typeof options.preferred !== 'function') checkedId(options.preferred);
  const decoration = defineInternalDecoration()({
    name: 'leadership',
    needs: { delegation: later(), masterLeases: optional<Leases>(), ensureLeadership: optional<Links>() },
    install(host): Leadership {
      const preferred = host.setting('preferred', options.preferred, undefined, checkedId);
      const stepMs = (): number => (options.stepMs === undefined ? Math.max(givenMs, host.pace.roundMs * 4) : givenMs);
      const leaseMs = (): number => host.uses.masterLeases?.leaseMs ?? 0;
      const isPreferred = (): boolean => preferred() === host.node.id && !host.uses.ensureLeadership?.hasLossyLinks;
      const successors = new Successors(host, isPreferred, stepMs, leaseMs);
      const handOver = new HandOver(host, successors, stepMs, leaseMs);
      if (host.uses.masterLeases !== undefined) successors.reserveVotes();
      host.beforeStop(async () => {
        successors.isStopping = true;
        await handOver.running;
        // If the transfer fails, the other nodes elect a leader as they do after a crash.
        if (host.node.status === 'leading')
          await handOver
            .transfer(undefined, Math.min(stepMs(), Math.max(stopAnswerMs, host.pace.roundTripMs * 2)))
            .catch(() => {});
      });
      if (options.preferred !== undefined) host.poll(() => favour(host, preferred(), successors, handOver));
      return { transfer: (to) => handOver.transfer(to, stepMs()) };
    },
  });
  // The released return type does not list `ensureLeadership` among the needs, and must not change. A type that lists it is not assignable to the
  // released type, hence the cast.
  return decoration as unknown as ReturnType<typeof leadership>;
}

/** Hands the leadership over to the preferred node if that node is ready. Resolves to the delay until the next try. */
async function favour(
  { node, pace }: InternalHost,
  preferred: NodeId | undefined,
  successors: Successors,
  handOver: HandOver,
): Promise<number> {
  if (node.status !== 'leading' || preferred === undefined || preferred === node.id) return lookMs;
  const answerMs = Math.max(lookMs, pace.roundTripMs * 2);
  if (!(await successors.wantsToLead(preferred, answerMs))) return 0;
  return handOver.transfer(preferred, answerMs).then(
    () => lookMs,
    () => afterFailureMs,
  );
}

function checkedId(value: unknown): NodeId | undefined {
  if (value === undefined || (typeof value === 'string' && value !== '')) return value;
  throw new InvalidError('leadership.preferred', value, 'pass the id of a member');
}
