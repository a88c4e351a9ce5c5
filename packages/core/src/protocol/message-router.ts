import type { CommitMessage, CoordNum, Message, NodeInfo, RoundNum, Sender } from '../contracts/index.ts';
import type { Inquiries } from './calls/inquiries.ts';
import type { Offers } from './calls/offers.ts';
import type { Reads } from './calls/reads.ts';
import type { AcceptorHandler } from './follow/acceptor-handler.ts';
import type { Fetcher } from './follow/fetcher.ts';
import type { Progress } from './follow/progress.ts';
import type { Founder } from './identity/founder.ts';
import type { Joining } from './identity/joining.ts';
import type { Lives } from './identity/lives.ts';
import type { Rejoining } from './identity/rejoining.ts';
import type { Election } from './lead/election.ts';
import type { Proposer } from './lead/proposer.ts';
import type { SharedState } from './state/shared-state.ts';
import { sameCoordNum } from './terms/coord-num.ts';

type VoteMessage = Extract<Message, { type: 'promise' | 'abstention' | 'acceptance' | 'rejection' }>;

/** The parts of the protocol that handle its messages. */
export interface Roles {
  readonly election: Election;
  readonly fetcher: Fetcher;
  readonly founder: Founder;
  readonly inquiries: Inquiries;
  readonly joining: Joining;
  readonly progress: Progress;
  readonly proposer: Proposer;
  readonly lives: Lives;
  readonly offers: Offers;
  readonly reads: Reads;
  readonly rejoining: Rejoining;
  readonly acceptorHandler: AcceptorHandler;
  /** Ends the bid or the mandate, because another node has a greater coordination number. */
  stepDown(): void;
}

/** Passes each message to the role that handles it. */
export class MessageRouter {
  readonly #shared: SharedState;
  readonly #roles: Roles;

  constructor(shared: SharedState, roles: Roles) {
    this.#shared = shared;
    this.#roles = roles;
  }

  route(from: Sender, message: Message): void {
    if (from.cluster === this.#shared.clusterId) this.#shared.addresses.noteMessage(from);
    this.#shared.peers.noteLife(from.id, from.life);
    const sender = this.#shared.nodeOf(from.id);
    switch (message.type) {
      case 'prepare':
        return this.#roles.acceptorHandler.prepare(sender, message);
      case 'propose':
        return this.#roles.acceptorHandler.propose(sender, message);
      case 'commit':
        this.#seenOfLeader(sender, message);
        return this.#roles.acceptorHandler.commit(sender, message);
      case 'lead':
        return this.#roles.acceptorHandler.lead(sender, message);
      case 'support':
        this.#roles.lives.heardVote(from, message.incarnation);
        this.#seen(from, sender, message);
        return this.#roles.proposer.heartbeat.supported(sender, message);
      case 'promise':
        this.#roles.lives.heardVote(from, message.incarnation);
        this.#seen(from, sender, message);
        this.#vote(sender, message, message.from, undefined);
        return this.#roles.election.promised(sender, message);
      case 'abstention':
        this.#roles.lives.heardVote(from, message.incarnation);
        this.#vote(sender, message, 0, message.data);
        return this.#roles.election.abstained(sender, message);
      case 'acceptance':
      case 'rejection':
        this.#roles.lives.heardVote(from, message.incarnation);
        if (message.type === 'acceptance') this.#seen(from, sender, message);
        return this.#answerToProposal(sender, message);
      case 'supplanted':
        return this.#supplanted(message.refused, message.greatest);
      case 'converged':
        this.#shared.acceptor.observe(message.greatest);
        this.#heard(sender, message.committed);
        return this.#roles.inquiries.answered(sender, message.committed);
      case 'founded':
        // A sender that has not joined a cluster knows nothing about the log.
        if (from.cluster === undefined) return;
        if (!this.#roles.joining.founded(from, message) && from.cluster !== this.#shared.clusterId) return;
        this.#roles.rejoining.noteFact(from.cluster, message.receiver);
        this.#roles.rejoining.noteRemoval(sender, message);
        if (message.receiver === undefined) this.#roles.fetcher.refused(sender);
        return this.#heard(sender, message.committed);
      case 'readQuery':
        return this.#roles.reads.asked(sender, message);
      case 'readAnswer':
        this.#roles.lives.heardVote(from, message.incarnation);
        return this.#roles.reads.answered(sender, message);
      case 'announce':
        return this.#roles.lives.heardAnnouncement(from, message);
      case 'announced':
        return this.#roles.lives.announced(from, message);
      case 'challenge':
        return this.#roles.lives.challenged(from, message);
      case 'response':
        this.#shared.addresses.noteAnswer(from.id, message.nonce, this.#shared.now);
        if (!message.voted) this.#roles.fetcher.remind(sender, from.life);
        return this.#roles.lives.responded(from, message);
      case 'overlap':
        return this.#roles.lives.overlapped(from, message);
      default:
        return this.#news(from, sender, message);
    }
  }

  #news(from: Sender, sender: NodeInfo, message: Message): void {
    switch (message.type) {
      case 'entries':
        this.#roles.acceptorHandler.entries(sender, message.entries);
        return this.#roles.fetcher.answered(sender, message);
      case 'fetch':
        return this.#roles.fetcher.fetch(sender, message);
      case 'offer':
        return this.#shared.effects.send([sender], { type: 'received', id: message.entry.id });
      case 'received':
        return this.#roles.offers.received(sender, message.id);
      case 'progress':
        this.#roles.election.noteProgress(sender.id, message.committed);
        this.#roles.fetcher.progress(sender, message);
        this.#roles.rejoining.invite(sender.id);
        return this.#roles.inquiries.answered(sender, message.committed);
      case 'inquire':
        return this.#roles.fetcher.sendProgress([sender], false, !this.#shared.writes.isEmpty);
      case 'meet':
        return this.#roles.founder.met(sender, message);
      case 'rejoin':
        // Two processes with copies of one storage could both be confirmed as voters before the log contains their incarnation. To detect them,
        // this node tracks the sending processes from the first `rejoin` request on.
        if (this.#shared.knows(from.id)) this.#roles.lives.heardVote(from, message.incarnation);
        return this.#roles.rejoining.asked(sender, message);
      case 'occupied':
        return this.#roles.rejoining.occupied(sender, message);
    }
  }

  #heard(sender: NodeInfo, committed: RoundNum): void {
    this.#shared.peers.noteProgress(sender, committed, undefined, this.#shared.now);
  }

  /**
   * Remembers the sender's vote and progress. This node later sends the vote back, so that the voter can detect if its storage was rolled
   * back and has lost the vote (H9).
   */
  #seen(
    { life }: Sender,
    sender: NodeInfo,
    message: Extract<Message, { type: 'promise' | 'acceptance' | 'support' }>,
  ): void {
    const { committed, incarnation, number } = message;
    const vote = { incarnation, life, number, ...(message.type === 'acceptance' && { accepted: message.to }) };
    this.#shared.peers.noteProgress(sender, committed, vote, this.#shared.now);
  }

  /**
   * Remembers the leader's vote for its own proposals, which the `commit` message reports. If the leader's storage is rolled back and loses that
   * vote, only a node that remembers the vote can reveal the loss (H9).
   */
  #seenOfLeader(sender: NodeInfo, { number, vote }: CommitMessage): void {
    if (vote === undefined) return;
    const peer = this.#shared.peers.peerOf(sender, this.#shared.now);
    this.#shared.peers.noteVote(peer, { life: number.life, number, ...vote });
  }

  #answerToProposal(sender: NodeInfo, message: Extract<Message, { type: 'acceptance' | 'rejection' }>): void {
    const { mandate } = this.#roles.election;
    if (message.type === 'acceptance') {
      for (let index = 0; index < Math.max(message.data.length, 1); index += 1) {
        this.#vote(sender, message, message.from + index, message.data[index]);
      }
    } else {
      this.#vote(sender, message, message.round, message.data);
      this.#roles.proposer.rejections.rejected(sender.id, message);
    }
    if (mandate === undefined || !sameCoordNum(message.number, mandate.number)) return;
    mandate.heardAt = this.#shared.now;
    if (message.type === 'acceptance')
      this.#roles.proposer.count(mandate, sender.id, message.incarnation, message.from, message.to);
  }

  #vote(
    { id: voter }: NodeInfo,
    { type: kind, incarnation, number }: VoteMessage,
    round: RoundNum,
    data: Uint8Array = new Uint8Array(),
  ): void {
    if (!this.#shared.settings.votesWanted()) return;
    const { mandate } = this.#roles.election;
    if (mandate === undefined || !sameCoordNum(number, mandate.number)) return;
    // `requestedAt` must not be later than the request that this vote answers, and the request may have been repeated. So report the time of the
    // first proposal, or the start of the election if the round has no pending proposal.
    const requestedAt = mandate.open.get(round)?.openedAt ?? mandate.startedAt;
    this.#shared.effects.emit({ type: 'vote', kind, voter, incarnation, number, round, data, requestedAt });
  }

  #supplanted(refused: CoordNum, greatest: CoordNum): void {
    this.#shared.acceptor.observe(greatest);
    const { mandate } = this.#roles.election;
    if (mandate !== undefined && sameCoordNum(refused, mandate.number)) this.#roles.stepDown();
  }
}
