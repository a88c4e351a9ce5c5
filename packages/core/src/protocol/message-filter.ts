import type { CoordNum, FetchMessage, Message, NodeId, NodeInfo, Proposal, Sender } from '../contracts/index.ts';
import { dropOldest } from './collections/fifo.ts';
import type { Fetcher } from './follow/fetcher.ts';
import type { SharedState } from './state/shared-state.ts';
import { compareCoordNums } from './terms/coord-num.ts';

function greatestOf(proposals: readonly Proposal[]): number {
  let greatest = 0;
  for (const { number } of proposals) greatest = Math.max(greatest, number.counter);
  return greatest;
}

/**
 * Returns the greatest counter of the coordination numbers in a message, or 0 if the message contains none.
 *
 * The receiver checks the counter, because a single counter near 2^53 would leave no greater numbers, and no node could bid for
 * leadership any more (H77).
 */
function greatestCounterIn(message: Message): number {
  if (message.type === 'supplanted' || message.type === 'converged') return message.greatest.counter;
  if (message.type === 'promise') return Math.max(message.number.counter, greatestOf(message.accepted));
  if (message.type === 'entries') return greatestOf(message.entries);
  return 'number' in message ? message.number.counter : 0;
}

/** The most by which a counter in a message may exceed the greatest known counter. A bid raises the counter by only 1. */
const counterStepMax = 2 ** 32;

/**
 * A message may also raise the counter by at most the distance to the greatest safe integer, divided by this number. So even a flood of messages
 * cannot exhaust the counters (H77).
 */
const counterStepShare = 2 ** 20;

/** The messages that a node without a cluster accepts (rule P13). */
const whileUnfounded: ReadonlySet<Message['type']> = new Set(['meet', 'founded', 'occupied']);

/**
 * The messages that a node accepts from a sender that has not joined a cluster yet. The node only answers them, except that a member's `rejoin`
 * request can also add an entry to the log.
 */
const fromUnfounded: ReadonlySet<Message['type']> = new Set(['meet', 'rejoin']);

/**
 * The messages that a node accepts from a stranger: a sender with the same cluster id that is not a known member. Their only effect
 * is that the node answers them.
 */
const fromStrangers: ReadonlySet<Message['type']> = new Set(['fetch', 'inquire', 'rejoin']);

/** The maximum number of non-members that this node remembers having sent decoration messages to, so that it accepts their answers. */
const correspondentsMax = 64;

/** The messages that only candidates and leaders send. */
const directives: ReadonlySet<Message['type']> = new Set(['prepare', 'propose', 'commit', 'lead']);

/**
 * Decides which messages this node accepts. It checks the cluster id (rule P13), whether the sender is a member (P14), and whether the
 * content is plausible (P16).
 */
export class MessageFilter {
  readonly #shared: SharedState;
  readonly #fetcher: Fetcher;
  /** The non-members that this node's decorations have sent messages to, and that may therefore answer. */
  readonly #correspondents = new Set<NodeId>();

  constructor(shared: SharedState, fetcher: Fetcher) {
    this.#shared = shared;
    this.#fetcher = fetcher;
  }

  /** Returns true if the node accepts this message. Reports a refusal if an operator should know about it. */
  admits(sender: Sender, message: Message): boolean {
    const { clusterId, self } = this.#shared;
    if (sender.isProven) this.#shared.areIdsProven = true;
    if (sender.id === self.id)
      return this.#refuse(sender, 'another process runs under the id of this node: give each process its own id');
    if (clusterId === undefined || this.#shared.isHeldBack) return this.#admitsOutside(sender, message);
    if (sender.cluster === undefined) return fromUnfounded.has(message.type);
    if (sender.cluster !== clusterId) return this.#reportForeign(sender);
    if (this.#shared.knows(sender.id)) return this.#isPlausible(sender, message);
    if (sender.isProven && message.type === 'fetch') return this.#withholdLog(sender, message);
    // A new member knows only the founders until it has caught up. The nodes in its `members` option tell it that it has been added.
    if (message.type === 'founded' && this.#shared.isMember === false && this.#isGiven(sender)) return true;
    return fromStrangers.has(message.type) || this.#isAnswerOrHint(sender, message);
  }

  /** Returns whether a node that does not take part in any cluster accepts the message. */
  #admitsOutside(sender: Sender, message: Message): boolean {
    const { clusterId } = this.#shared;
    if (!whileUnfounded.has(message.type)) return false;
    if (clusterId === undefined) return this.#shared.knows(sender.id);
    return sender.cluster === clusterId && (this.#shared.knows(sender.id) || this.#isGiven(sender));
  }

  /**
   * Returns true if an unknown sender may be a new member that this node has not learned of yet. If the bus authenticates ids, a valid key alone
   * must not give access to the log, so the sender must be in the `members` option.
   */
  #mayBeMember(sender: Sender): boolean {
    return sender.isProven !== true || this.#isGiven(sender);
  }

  #isGiven(sender: Sender): boolean {
    return this.#shared.settings.initial.members.some(({ id }) => id === sender.id);
  }

  /**
   * Refuses a non-member's request for entries, and tells the sender that the log does not list it. A former member still gets the entries up to
   * the end of its membership. Always returns false, because the request needs no further handling.
   */
  #withholdLog(sender: Sender, request: FetchMessage): false {
    const last = this.#shared.departed.get(sender.id) ?? 0;
    if (request.from <= last) {
      this.#fetcher.fetch({ id: sender.id }, { ...request, to: Math.min(request.to, last) });
      return false;
    }
    this.#shared.sendFounded({ id: sender.id }, undefined);
    // Report no problem if the sender is a former member, or if this node is behind and may lack the entry that adds the sender.
    if (this.#fetcher.behind || last > 0) return false;
    return this.#refuse(
      sender,
      'the peer asks for the log, but is no member: to let it observe, add it with votes: false',
    );
  }

  /** Returns whether the node accepts decoration messages from this sender. */
  admitsChannel(sender: Sender): boolean {
    const { clusterId, self } = this.#shared;
    if (clusterId === undefined || sender.id === self.id || this.#shared.isHeldBack) return false;
    if (sender.cluster !== clusterId) return sender.cluster !== undefined && this.#reportForeign(sender);
    if (this.#shared.knows(sender.id)) return true;
    return this.#mayBeMember(sender) && (this.#correspondents.has(sender.id) || this.#fetcher.isAlone);
  }

  /** Returns whether the node accepts a message for a client channel from this sender. A client may not know the cluster's id yet. */
  admitsClient(sender: Sender): boolean {
    const { clusterId, self } = this.#shared;
    if (clusterId === undefined || sender.id === self.id || this.#shared.isHeldBack) return false;
    return sender.cluster === undefined || sender.cluster === clusterId || this.#reportForeign(sender);
  }

  /** Records that one of this node's decorations is sending to these nodes, so that their answers are accepted. */
  expectAnswersFrom(receivers: readonly NodeInfo[]): void {
    for (const { id } of receivers) {
      if (this.#shared.knows(id)) continue;
      this.#correspondents.delete(id);
      this.#correspondents.add(id);
      dropOldest(this.#correspondents, correspondentsMax);
    }
  }

  /**
   * Returns true if a message from a non-member answers this node's request for entries. Any other message is dropped, and serves only as a hint
   * that this node may be behind, and may not know the current members.
   */
  #isAnswerOrHint(sender: Sender, message: Message): boolean {
    // If this node is the only voter, a non-member may be the only node that remembers its votes. So check the vote that the sender reports, to
    // detect that this node's storage was rolled back (H9).
    if (this.#fetcher.decidesAlone && message.type === 'progress' && message.seen !== undefined)
      this.#shared.checkVote(sender.id, message.seen);
    if (this.#fetcher.hasAsked(sender.id)) {
      if (!this.#fetcher.decidesAlone && (message.type === 'entries' || message.type === 'progress')) return true;
      if (message.type === 'entries') this.#checkOwnVotes(sender, message.entries);
    }
    const node = this.#shared.nodeOf(sender.id);
    if (this.#mayBeMember(sender)) this.#fetcher.noteStranger(node);
    // Answer with this node's progress, so that a former member notices that it is behind.
    const wants = message.type === 'progress' ? message.reply : directives.has(message.type);
    if (wants) this.#fetcher.sendProgress([node], false);
    return false;
  }

  /**
   * Checks whether entries from a non-member prove that the storage of this node, the only voter, was rolled back (H9). A sole voter stores each
   * entry durably before it commits the entry. So if it lacks an entry that was committed under its own coordination number, its storage has lost
   * data. The node never adds these entries to its log.
   */
  #checkOwnVotes({ id }: Sender, entries: readonly Proposal[]): void {
    const { incarnation, learner, self, window } = this.#shared;
    for (const { entry, number, round } of entries) {
      // Skip the rounds that this node knows to be committed. It may have cast no vote there, because other voters may have committed these rounds.
      const isKnown = learner.knows(round) && !learner.contradicts(round, entry);
      if (number.node === self.id && round <= window.reach && !isKnown)
        this.#shared.checkVote(id, { incarnation, life: number.life, number, accepted: round });
    }
  }

  #reportForeign(sender: Sender): false {
    const { clusterId, settings } = this.#shared;
    const reason =
      `another cluster named "${settings.cluster}" uses this bus, and this node ignores it. ` +
      `The other cluster is ${sender.cluster}, and this one is ${clusterId}. Move one of the two clusters to a different bus or prefix`;
    return this.#refuse(sender, reason);
  }

  #refuse(sender: Sender, reason: string): false {
    this.#shared.distrust(sender.id, reason);
    return false;
  }

  #isPlausible(sender: Sender, message: Message): boolean {
    const { finished } = this.#shared;
    switch (message.type) {
      case 'prepare':
      case 'propose':
      case 'commit':
      case 'lead':
        if (!isOwn(sender, message.number))
          return this.#refuse(sender, `the ${message.type} message uses the coordination number of another node`);
        break;
      case 'promise':
        if (!areBelow(message.accepted, message.number))
          return this.#refuse(sender, 'the promise reports a proposal with a greater number than the promised one');
        if (finished.has(message.incarnation)) return false;
        break;
      case 'abstention':
      case 'acceptance':
      case 'rejection':
      case 'support':
      case 'readAnswer':
        if (finished.has(message.incarnation)) return false;
        break;
    }
    // Skip the limit on counters for entries that this node has requested. A node that is far behind may need entries with much greater counters.
    if (message.type === 'entries' && this.#fetcher.hasAsked(sender.id)) return true;
    const counter = greatestCounterIn(message);
    const most = this.#counterMax;
    if (counter <= most) return true;
    return this.#refuse(
      sender,
      `the ${message.type} message contains the counter ${counter}; the greatest plausible one is ${most}`,
    );
  }

  get #counterMax(): number {
    const greatest = this.#shared.acceptor.greatest?.counter ?? 0;
    const left = Number.MAX_SAFE_INTEGER - greatest;
    return greatest + Math.min(counterStepMax, Math.floor(left / counterStepShare));
  }

  privateFields(): object {
    return { '#correspondents': this.#correspondents };
  }
}

function isOwn({ id, life }: Sender, number: CoordNum): boolean {
  return number.node === id && number.life === life;
}

function areBelow(proposals: readonly Proposal[], number: CoordNum): boolean {
  return proposals.every((proposal) => compareCoordNums(proposal.number, number) <= 0);
}
