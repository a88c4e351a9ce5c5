import type {
  AnyLogEntry,
  Candidacy,
  CandidateVote,
  Decoration,
  NodeId,
  ProposalSeen,
  ProposalVote,
  ReadFunction,
  StateReader,
  Voter,
} from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { LeaseError } from '@paxakos/errors';
import { DualClock, distantPast, momentAfter } from './dual-clock.ts';
import { checkCodec, type GrantingData } from './grant.ts';
import { LeaseGrantor, msUntil } from './lease-grantor.ts';
import { LeaseHolder } from './lease-holder.ts';
import { LeaseReader } from './lease-reader.ts';
import { LeaseRenewal } from './lease-renewal.ts';
import {
  type CheckedMasterLeases,
  checkedLease,
  checkedMasterLeases,
  type MasterLeasesOptions,
} from './master-leases-options.ts';

/** The API of this decoration: `node.masterLeases`. */
export interface MasterLeases {
  /** Tells you how much longer this node can serve `'lease'` reads, in milliseconds; 0 if it cannot serve them. */
  readonly strictForMs: number;
  /** Tells you how much longer this node can serve `'laxLease'` reads, in milliseconds; 0 if it cannot serve them. */
  readonly laxForMs: number;
  /** The current value of the `leaseMs` option; 0 if the decoration is off. */
  readonly leaseMs: number;
  /**
   * Renews the leases with a heartbeat. Adds nothing to the log, and never bids for leadership. Resolves when a majority has
   * answered.
   *
   * @throws `LeaseError` (`PAXAKOS_NO_LEASE`) if this node does not lead, or if no majority answers within the duration of a lease.
   */
  renew(): Promise<void>;
}

/**
 * Creates a decoration that lets the leader read its own state without sending a message. The result is never stale. Members that accept
 * the leader's proposal promise not to vote for any other candidate for a limited time (Gray, Cheriton, *Leases*, 1989; *Paxos Made Live*,
 * section 5.2).
 *
 * @returns The decoration. Its API is `node.masterLeases`. It also enables reads with `'lease'` or `'laxLease'` consistency. Such a read
 * rejects with `LeaseError` (`PAXAKOS_NO_LEASE`) if the node does not hold the leases.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(masterLeases()).start();
 * const sum = await node.read((state) => state.value, { consistency: 'lease' });
 * ```
 */
export function masterLeases<S = unknown>(
  options: MasterLeasesOptions<S> = {},
): Decoration<'masterLeases', MasterLeases> {
  const checked = checkedMasterLeases(options);
  return defineInternalDecoration()({
    name: 'masterLeases',
    inert: { strictForMs: 0, laxForMs: 0, leaseMs: 0 },
    install: (host) => install(host, checked),
  });
}

/**
 * Returns the safety factor of a lease. It is the greatest possible ratio between the rates of two clocks, squared to allow for
 * errors in measuring that ratio.
 */
function ratioOf(driftMax: number): number {
  return ((1 + driftMax) / (1 - driftMax)) ** 2;
}

function install(host: InternalHost, options: CheckedMasterLeases): MasterLeases {
  const { node, clock, random } = host;
  const { leaseMsMax, driftMax, measuresDrift: measures, fallback } = options;
  checkCodec(host.codec);
  const ratioMax = ratioOf(driftMax);
  const check = (value: unknown): number => checkedLease(value, leaseMsMax);
  const leaseMs = host.setting('leaseMs', options.leaseMs, Math.min(1_000, leaseMsMax), check);
  const wallClock = options.wallClock ?? (clock.wallNow && (() => clock.wallNow?.() ?? Number.NaN));
  const time = new DualClock(clock, wallClock, leaseMsMax, ratioMax);
  const grantor = new LeaseGrantor(time, random(), leaseMs);
  const leaseHolder = new LeaseHolder({ self: node, time, ratioMax, measures });
  const reader = new LeaseReader(host, leaseHolder);
  const renewal = new LeaseRenewal(host);
  host.onVote((vote) => {
    leaseHolder.onVote(vote);
    renewal.onAnswer();
  });
  host.aroundVoter((next) => leasingVoter(host, next, { time, grantor, leaseMsMax, formerMs: leaseMsMax * ratioMax }));
  host.aroundRead((next) => leasingRead(host, next, reader, fallback));
  return {
    get strictForMs() {
      return reader.remainingMs(false);
    },
    get laxForMs() {
      return reader.remainingMs(true);
    },
    get leaseMs() {
      return leaseMs();
    },
    renew: () => renewal.renew(leaseMs()),
  };
}

interface VoterParts {
  readonly time: DualClock;
  readonly grantor: LeaseGrantor;
  readonly leaseMsMax: number;
  /** A promise made before a restart may stay valid for this many milliseconds afterwards. */
  readonly formerMs: number;
}

function leasingVoter(
  { isBidding, node, mandate, promised }: InternalHost,
  next: Required<Voter<AnyLogEntry>>,
  { time, grantor, leaseMsMax, formerMs }: VoterParts,
): Voter<AnyLogEntry> {
  const { incarnation } = node;
  const formerUntil = momentAfter(time.now(), formerMs);
  // A node that has never voted with its current storage (its incarnation) has granted no lease. Promises that it made with a lost storage do not
  // bind it (rule P10).
  const isNew = promised === undefined;
  /** Returns how much longer a promise made before the restart may remain valid, in milliseconds (H25). */
  const former = (): number => (isNew && node.incarnation === incarnation ? 0 : msUntil(formerUntil, time.now()));
  /**
   * While this node leads, it votes for no other candidate until this time. The members may be about to promise it a lease, so
   * a competing candidate would probably fail, and would only delay the cluster.
   */
  let ownUntil = distantPast;
  return {
    contemplateCandidate(candidacy: Candidacy): CandidateVote {
      const { number, candidate } = candidacy;
      const formerForMs = former();
      if (formerForMs > 0) return abstention(undefined, formerForMs);
      const blockingLease = grantor.blockingLease(number);
      if (blockingLease !== undefined) return abstention(blockingLease.holder, blockingLease.forMs);
      const ownForMs = candidate === node.id || mandate() === undefined ? 0 : msUntil(ownUntil, time.now());
      if (ownForMs > 0) return abstention(node.id, ownForMs);
      return next.contemplateCandidate(candidacy);
    },
    contemplateProposal(proposal: ProposalSeen<AnyLogEntry>): ProposalVote {
      const vote = next.contemplateProposal(proposal);
      if (vote.vote === 'nay') return vote;
      if (proposal.leader === node.id) {
        // Record the current time on both clocks, because the proposal is sent right after this call. The voters' leases count from this moment, and
        // `DualClock.at` needs the record to find its wall time.
        time.keep();
        ownUntil = momentAfter(time.now(), leaseMsMax);
        return vote;
      }
      // Grant no lease while this node bids. A slow link can deliver the heartbeats of a dead leader for a long time, and the renewed leases would
      // block this node's own bid.
      const masterLease = isBidding() ? undefined : grantor.grant(proposal.number);
      if (masterLease === undefined && vote.data === undefined) return vote;
      const data: GrantingData = {
        ...(masterLease && { masterLease }),
        ...(vote.data !== undefined && { data: vote.data }),
      };
      return { vote: 'yea', data };
    },
  };
}

function abstention(holder: NodeId | undefined, forMs: number): CandidateVote {
  return { vote: 'abstain', data: { masterLease: holder === undefined ? { forMs } : { holder, forMs } } };
}

function leasingRead(
  { node, sendHeartbeat }: InternalHost,
  next: ReadFunction,
  reader: LeaseReader,
  fallback: CheckedMasterLeases['fallback'],
): ReadFunction {
  return async <Result>(fn: StateReader<unknown, Result>, options: Parameters<ReadFunction>[1]) => {
    const consistency = options?.consistency;
    if (consistency !== 'lease' && consistency !== 'laxLease') return next(fn, options) as Promise<Result>;
    try {
      return await reader.read(next, fn, options, consistency === 'laxLease');
    } catch (error) {
      // The node has stopped. Pass the read on to `next`, which rejects it with the error of a stopped node.
      if (node.status === 'stopped') return next(fn, { ...options, consistency: 'stale' });
      if (!(error instanceof LeaseError) || fallback === 'refuse') throw error;
      // If this node leads, the heartbeat renews the leases for the next reads.
      sendHeartbeat();
      return next(fn, { ...options, consistency: 'linearizable' });
    }
  };
}
