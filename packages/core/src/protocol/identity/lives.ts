import type {
  AnnouncedMessage,
  AnnounceMessage,
  ChallengeMessage,
  LifeId,
  NodeId,
  OverlapMessage,
  ResponseMessage,
  Sender,
} from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { dropOldest } from '../collections/fifo.ts';
import type { SharedState } from '../state/shared-state.ts';
import { IdentityConflict } from '../terms/invariant.ts';
import { hasAnswers } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';

/** The maximum number of tracked incarnations, and of tracked lives (runs of a process, from start to end) for each incarnation. */
const trackedMax = 64;
const livesMax = 4;

/** The maximum number of answered challenges to remember. */
const answeredMax = 32;

interface Challenge {
  readonly nonce: number;
  readonly createdAt: number;
  /**
   * The lives (runs of the process) that this node had heard from when it created the challenge. Only answers from these lives can prove that two
   * of them run at the same time.
   */
  readonly known: ReadonlySet<LifeId>;
  /** The lives that have answered. The value is true if the life has voted. */
  readonly answers: Map<LifeId, boolean>;
}

/** The recent lives (runs of the process) of one incarnation of another node, and the last challenge that this node sent to the incarnation. */
interface Tracked {
  readonly node: NodeId;
  readonly incarnation: IncarnationId;
  /** The time of the last message from each life. */
  readonly lives: Map<LifeId, number>;
  challenge: Challenge | undefined;
}

/**
 * Detects two processes that run on copies of one storage. A *life* is one run of a node's process, and an *incarnation* is the identity that its
 * storage holds. An incarnation must have only one life at a time (rule P15).
 *
 * A restarted node sends `announce`. Each member replies with a `challenge`, which every running life of the incarnation answers. The member
 * acknowledges the first life that answers. The node votes only after a majority has acknowledged it. If two lives answer, the member sends
 * `overlap`, and at least one of them stops.
 *
 * Merely hearing from two lives proves nothing, because a late frame from before a restart looks like a message from a second process. Two lives
 * are provably running at the same time if both answer a challenge that was created after both were known.
 */
export class Lives {
  readonly #shared: SharedState;
  /** Called when two lives of an incarnation have both voted. The incarnation's votes then no longer count. */
  readonly #onFinished: (node: NodeId, incarnation: IncarnationId) => void;
  readonly #tracked = new Map<IncarnationId, Tracked>();
  readonly #answered = new Map<number, NodeId>();
  /** The members that have acknowledged the `announce` message of this process. */
  readonly #knownBy = new Set<NodeId>();
  /** The time at which the announcement had been acknowledged by a majority of the members. */
  #knownSince: number | undefined;
  readonly #resend = new Resend();
  /** The incarnation that this process is announcing; `undefined` once a majority has confirmed that the process may vote. */
  #announcing: IncarnationId | undefined;

  constructor(shared: SharedState, onFinished: (node: NodeId, incarnation: IncarnationId) => void) {
    this.#shared = shared;
    this.#onFinished = onFinished;
  }

  /** Announces the start of this process to the members, until a majority has acknowledged it. The node does not vote before that. */
  announce(): void {
    const { audience, incarnation, now, effects, settings, window } = this.#shared;
    const announcing = this.#shared.isConfirmed ? undefined : incarnation;
    // After `forceActive`, a node may switch back to its own incarnation. It then announces itself again, and earlier answers do not count.
    if (announcing !== this.#announcing) {
      this.#announcing = announcing;
      this.#resend.reset();
      this.#knownBy.clear();
      this.#knownSince = undefined;
      if (announcing !== undefined) this.#answered.clear();
    }
    if (announcing === undefined) return;
    const voters = window.latest?.members ?? [];
    const isKnown = hasAnswers(voters, (id) => id === this.#shared.self.id || this.#knownBy.has(id));
    if (isKnown) this.#knownSince ??= now;
    // After a majority has acknowledged this process, wait `retransmitMs` longer. A second process with a copy of this storage may be slower to
    // answer the members' challenges.
    const due = voters.length === 1 ? now : (this.#knownSince ?? now) + settings.tuning.retransmitMs;
    if (isKnown && now >= due) {
      this.#shared.isConfirmed = true;
      return;
    }
    if (isKnown) return effects.wakeAt(due);
    if (this.#resend.take(this.#shared, false)) effects.send(audience, { type: 'announce', incarnation });
  }

  /** Handles a member's acknowledgement of this process's `announce` message. */
  announced(sender: Sender, { life }: AnnouncedMessage): void {
    // An acknowledgement counts only if this node has answered the sender's challenge under its current incarnation. A late acknowledgement may
    // concern a previous incarnation, which this node used after `forceActive`.
    if (life !== this.#shared.settings.life || ![...this.#answered.values()].includes(sender.id)) return;
    this.#knownBy.add(sender.id);
  }

  /**
   * Handles the `announce` message of a restarted node. Asks all processes with its incarnation to answer, because the new process must not vote
   * while an earlier one is still running.
   */
  heardAnnouncement(sender: Sender, { incarnation }: AnnounceMessage): void {
    const tracked = this.#note(sender, incarnation);
    this.#challenge(tracked);
  }

  #acknowledge(sender: Sender): void {
    this.#shared.effects.send([this.#shared.nodeOf(sender.id)], { type: 'announced', life: sender.life });
  }

  /**
   * Notes the sender of a vote or of a `rejoin` request. If the messages of two lives of one incarnation alternate, both may be running, so this
   * node challenges them to answer.
   */
  heardVote(sender: Sender, incarnation: IncarnationId): void {
    const before = this.#tracked.get(incarnation)?.lives.get(sender.life);
    const tracked = this.#note(sender, incarnation);
    if (before === undefined || tracked.lives.size === 1) return;
    for (const [life, heardAt] of tracked.lives)
      if (life !== sender.life && heardAt > before) return this.#challenge(tracked);
  }

  #note({ id: node, life }: Sender, incarnation: IncarnationId): Tracked {
    const tracked = this.#track(node, incarnation);
    tracked.lives.delete(life);
    tracked.lives.set(life, this.#shared.now);
    dropOldest(tracked.lives, livesMax);
    return tracked;
  }

  #track(node: NodeId, incarnation: IncarnationId): Tracked {
    const known = this.#tracked.get(incarnation);
    if (known?.node === node) return known;
    const tracked: Tracked = { node, incarnation, lives: new Map(), challenge: undefined };
    this.#tracked.set(incarnation, tracked);
    dropOldest(this.#tracked, trackedMax);
    return tracked;
  }

  /**
   * Asks all lives of an incarnation for an answer. Repeats the last challenge, unless it is older than `challengeMs` or a new life
   * has sent a message since then.
   */
  #challenge(tracked: Tracked): void {
    const { now, settings } = this.#shared;
    const { lives } = tracked;
    const isNews = [...lives.keys()].some((life) => tracked.challenge?.known.has(life) === false);
    if (tracked.challenge === undefined || isNews || now >= tracked.challenge.createdAt + settings.tuning.challengeMs) {
      const nonce = Math.floor(settings.random() * 2 ** 48);
      tracked.challenge = { nonce, createdAt: now, known: new Set(lives.keys()), answers: new Map() };
    }
    this.#send(tracked, tracked.challenge);
  }

  #send({ incarnation, node }: Tracked, { nonce }: Challenge): void {
    this.#shared.effects.send([this.#shared.nodeOf(node)], { type: 'challenge', incarnation, nonce });
  }

  /**
   * Checks whether any process with this incarnation still answers a challenge. While the result is `'waiting'`, each call sends the challenge, and
   * the caller must call again. A challenge from before the time `from` is discarded: it may have been lost, so a missing answer proves nothing.
   */
  livenessOf(node: NodeId, incarnation: IncarnationId, from: number): 'waiting' | 'alive' | 'silent' {
    const { now, settings } = this.#shared;
    const tracked = this.#track(node, incarnation);
    if (tracked.challenge !== undefined && tracked.challenge.createdAt < from) tracked.challenge = undefined;
    const last = tracked.challenge;
    if (last === undefined || (last.answers.size === 0 && now < last.createdAt + settings.tuning.challengeMs)) {
      this.#challenge(tracked);
      return 'waiting';
    }
    tracked.challenge = undefined;
    return last.answers.size > 0 ? 'alive' : 'silent';
  }

  /** Asks a member to prove that it is running under its incarnation in the log. */
  probe(node: NodeId): void {
    const incarnation = this.#shared.window.incarnationOf(node);
    if (incarnation === undefined || node === this.#shared.self.id) return;
    const tracked = this.#track(node, incarnation);
    // Resend the existing challenge, if there is one. A new challenge would restart the wait of `challengeMs`, and so delay any node that is
    // waiting to replace this incarnation.
    if (tracked.challenge === undefined) this.#challenge(tracked);
    else this.#send(tracked, tracked.challenge);
  }

  /** Answers a member that asks whether this incarnation is running. */
  challenged(sender: Sender, { incarnation, nonce }: ChallengeMessage): void {
    const { hasVoted, effects } = this.#shared;
    if (incarnation !== this.#shared.incarnation) return;
    this.#answered.delete(nonce);
    this.#answered.set(nonce, sender.id);
    dropOldest(this.#answered, answeredMax);
    effects.send([this.#shared.nodeOf(sender.id)], { type: 'response', incarnation, nonce, voted: hasVoted });
  }

  responded(sender: Sender, { incarnation, nonce, voted }: ResponseMessage): void {
    const tracked = this.#tracked.get(incarnation);
    const challenge = tracked?.challenge;
    if (tracked === undefined || tracked.node !== sender.id || challenge?.nonce !== nonce) return;
    const { now, peers } = this.#shared;
    peers.peerOf(sender, now).proven = { life: sender.life, incarnation, at: now };
    const isKnown = challenge.known.has(sender.life);
    this.#note(sender, incarnation);
    challenge.answers.set(sender.life, voted);
    if (challenge.answers.size === 1) return this.#acknowledge(sender);
    // Two lives have answered. If one of them was unknown when the challenge was created, it may have started after the other one ended. That
    // proves no overlap, so challenge both again.
    if (!isKnown || [...challenge.answers.keys()].some((life) => !challenge.known.has(life))) this.#challenge(tracked);
    else this.#reportOverlap(tracked, challenge);
  }

  /**
   * Tells two processes with the same incarnation of each other, because both have answered one challenge. If both have voted, the votes of their
   * incarnation no longer count.
   */
  #reportOverlap({ incarnation, node }: Tracked, { answers, nonce }: Challenge): void {
    const { finished, effects } = this.#shared;
    const to = [this.#shared.nodeOf(node)];
    for (const [life, voted] of answers) effects.send(to, { type: 'overlap', incarnation, nonce, life, voted });
    const isFinished = [...answers.values()].filter(Boolean).length > 1;
    const reason =
      `two processes are running with copies of one storage (incarnation ${incarnation})` +
      (isFinished
        ? '. Both have voted, so their votes no longer count: keep both copies, and recover the node as after a lost disk'
        : '');
    this.#shared.distrust(node, reason);
    if (!isFinished || finished.has(incarnation)) return;
    finished.add(incarnation);
    this.#onFinished(node, incarnation);
  }

  /**
   * Handles a member's proof that another life of this incarnation is running. If only one life has voted, the other one stops.
   * If both have voted, both stop. If neither has voted, the life with the greater id stops.
   *
   * @throws `IdentityConflict` (`cloned`) if this life must stop.
   */
  overlapped(sender: Sender, { incarnation, life, nonce, voted }: OverlapMessage): void {
    const { hasVoted, settings } = this.#shared;
    const isOwnNews = incarnation === this.#shared.incarnation && life !== settings.life;
    if (!isOwnNews || this.#answered.get(nonce) !== sender.id) return;
    const continues = voted ? false : hasVoted || settings.life < life;
    if (continues) return;
    throw new IdentityConflict('cloned', `"${sender.id}" hears from both processes (incarnation ${incarnation})`);
  }

  privateFields(): object {
    return [
      [this.#answered, this.#knownBy, this.#knownSince, this.#resend, this.#announcing, { tracked: this.#tracked }],
    ];
  }
}
