import type { NodeId, NodeInfo } from '@paxakos/core/contracts';
import type { NodeView } from './detector-terms.ts';
import {
  heardMs,
  holdMs,
  invitedMs,
  invitingMs,
  longAgo,
  lossMs,
  never,
  probeMs,
  proofMs,
  recheckMs,
  restMs,
  yieldsKeptMs,
} from './detector-times.ts';
import { type Comparison, LinkLosses } from './link-losses.ts';
import { type Probe, probesCounted } from './probe-message.ts';

/** The values that `LinkSurvey` reads from its node. */
export type SurveyView = Pick<
  NodeView,
  'id' | 'leader' | 'hasMandate' | 'mayAppend' | 'voters' | 'answerMs' | 'intervalMs' | 'commitMs' | 'mayLackDecoration'
>;

export type SurveyInput =
  /** The failure detector has found a sign that messages get lost. */
  | { readonly type: 'suspicion' }
  | { readonly type: 'probe'; readonly from: NodeId; readonly probe: Probe }
  /** The survey's `dueAt` has come. */
  | { readonly type: 'time' };

export type SurveyEffect =
  | { readonly type: 'probe'; readonly to: readonly NodeInfo[]; readonly probe: Probe }
  /**
   * Makes this node step down. `share` is the fraction of messages that its links lose, from 0 to 1. `betterShare` is that fraction for the voter
   * `better`.
   */
  | { readonly type: 'yield'; readonly share: number; readonly better: NodeId; readonly betterShare: number };

interface Probing {
  readonly name: 'probing';
  dueAt: number;
  until: number;
  invitesUntil: number;
  /**
   * For how long this node's links have been much worse than another voter's. The time is counted in sent probes, so a pause of the process adds
   * nothing.
   */
  worseMs: number;
}

type Activity = { readonly name: 'resting'; readonly since: number } | Probing;

/**
 * The quality of this node's links. `lossy`: another voter has much better links. `yielded`: this node has stepped down for that reason, and no
 * other node has led since.
 */
type LinkQuality = 'sound' | 'lossy' | 'yielded';

/**
 * A link that loses this many probes fails a quarter of its round trips, and counts as bad. A link that loses less than half as many counts as
 * good.
 */
const badLoss = probesCounted / 4;
/**
 * A node's links are much worse if their loss is at least `badLoss` plus this multiple of another voter's loss. Equal links do not differ so much
 * by chance.
 */
const muchWorse = 3;

const shareOf = (loss: number): number => loss / (probesCounted * 2);

/**
 * Finds out whether a leader loses far more messages than another voter would. The failure detector cannot tell, because each message that gets
 * through resets its timeout. After a sign of loss, all voters exchange probes for a while, and a leader with much worse links steps down by itself.
 * The voters do not depose it, because that would break the master leases that they have granted. The survey is pure: it takes an input and returns
 * effects.
 */
export class LinkSurvey {
  standing: LinkQuality = 'sound';
  readonly #node: SurveyView;
  readonly #losses = new LinkLosses();
  #activity: Activity = { name: 'resting', since: longAgo };
  #number = 0;
  /** The time at which another voter last had much better links. */
  #outdoneAt = longAgo;
  /** How often this node has stepped down recently, when it last did, and until when it may refrain from bidding. */
  #yields = { count: 0, at: longAgo, holdsUntil: longAgo };
  /** The loss of the best link in the cluster, and the time at which it was measured. */
  #least = { loss: 0, at: longAgo };

  constructor(node: SurveyView) {
    this.#node = node;
  }

  /** The time at which the survey needs the input `time`. A node with lossy links repeats the survey, to notice when they are repaired. */
  get dueAt(): number {
    const activity = this.#activity;
    if (activity.name === 'probing') return activity.dueAt;
    return this.standing === 'sound' ? never : activity.since + recheckMs;
  }

  /**
   * Returns true while this node refrains from bidding after its step-down, so that a node with better links can win. The time is limited, because
   * that node may be unable to lead.
   */
  isStandingAside(now: number): boolean {
    const hasYielded = this.standing === 'yielded' && this.#node.leader === this.#node.id;
    return hasYielded && now < this.#yields.holdsUntil && now <= this.#outdoneAt + heardMs;
  }

  /** Returns the extra time to wait for the leader if all links in the cluster lose messages. Another leader would be no better then. */
  lossMs(now: number): number {
    const { at, loss } = this.#least;
    return loss < badLoss / 2 || now > at + restMs + heardMs ? 0 : lossMs(this.#node, shareOf(loss));
  }

  step(input: SurveyInput, now: number): readonly SurveyEffect[] {
    const activity = this.#activity;
    const node = this.#node;
    if (input.type === 'probe') {
      if (!node.voters.some(({ id }) => id === input.from)) return [];
      this.#losses.note(input.from, input.probe, now);
      // A leader with bad links misses most invitations to send probes, and most of its own invitations are lost too. So the leader starts probing
      // when any probe arrives, and the other voters repeat the leader's invitations.
      const { isInviting } = input.probe;
      if (isInviting && input.from === node.leader) this.#invite(now);
      else if (isInviting || node.hasMandate) this.#join(now);
    } else if (input.type === 'suspicion') {
      // While measured losses delay elections, skip the cool-down and measure again, because the losses may have ended.
      const isRested = activity.name === 'resting' && now >= activity.since + restMs;
      if (isRested || this.lossMs(now) > 0) this.#invite(now);
    } else if (activity.name === 'resting') this.#invite(now);
    else if (now < activity.until && node.mayAppend) return this.#probe(activity, now);
    else this.#activity = { name: 'resting', since: now };
    return [];
  }

  #join(now: number): Probing {
    if (this.#activity.name === 'resting')
      this.#activity = { name: 'probing', dueAt: now, until: now, invitesUntil: longAgo, worseMs: 0 };
    this.#activity.until = now + invitedMs;
    return this.#activity;
  }

  #invite(now: number): void {
    this.#join(now).invitesUntil = now + invitingMs;
  }

  #probe(probing: Probing, now: number): readonly SurveyEffect[] {
    const node = this.#node;
    const ids = node.voters.map(({ id }) => id);
    const lost = this.#losses.count(ids, now);
    const verdict = this.#judge(probing, this.#losses.compare(node.id, ids, lost), now);
    probing.dueAt = now + probeMs;
    this.#number += 1;
    const to = node.voters.filter(({ id }) => id !== node.id && (!node.mayLackDecoration(id) || this.#losses.has(id)));
    const probe = { number: this.#number, isInviting: now < probing.invitesUntil, lost };
    return [{ type: 'probe', to, probe }, ...verdict];
  }

  /** Updates `standing` from a comparison of the links. Returns the effect `yield` if this node should step down. */
  #judge(probing: Probing, { best, least, own, ownMax }: Comparison, now: number): readonly SurveyEffect[] {
    const node = this.#node;
    const wasLastLeader = node.leader === node.id;
    if (least !== undefined) this.#least = { loss: least, at: now };
    // If the nodes with better links went silent while this node was still refraining from bids, they had no fair chance to lead. So this node may
    // step down again when they return.
    const wasCutShort = this.#outdoneAt + heardMs < Math.min(now, this.#yields.holdsUntil);
    if (this.standing === 'yielded' && (!wasLastLeader || wasCutShort)) this.standing = 'lossy';
    if (own === undefined || best === undefined || own < badLoss + best.loss * muchWorse) {
      if (ownMax < badLoss / 2) this.standing = 'sound';
      probing.worseMs = 0;
      return [];
    }
    this.#outdoneAt = now;
    probing.worseMs += probeMs;
    // Keep inviting the others to send probes until the survey has a result. A node steps down only once (`'yielded'`): if it is then elected again,
    // no other node can lead, so it stays the leader.
    const mayYield = wasLastLeader && this.standing !== 'yielded';
    if (this.standing === 'sound' || mayYield || this.isStandingAside(now)) this.#invite(now);
    const count = now < this.#yields.at + yieldsKeptMs ? this.#yields.count : 0;
    if (probing.worseMs < proofMs(node, mayYield ? count : 0) || this.standing === 'yielded') return [];
    this.standing = mayYield ? 'yielded' : 'lossy';
    if (!mayYield) return [];
    probing.worseMs = 0;
    this.#yields = { count: count + 1, at: now, holdsUntil: now + holdMs(node) };
    return [{ type: 'yield', share: shareOf(own), better: best.id, betterShare: shareOf(best.loss) }];
  }
}
