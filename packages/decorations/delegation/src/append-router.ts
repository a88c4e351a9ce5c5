import {
  type AnyLogEntry,
  type AppendError,
  type CoordNum,
  DecorationAppendError,
  InvalidError,
  type NodeId,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { realTime } from '@paxakos/core/plugin-kit';
import type { DelegateeContext } from './delegation-options.ts';

/** The node to which an append goes. */
export interface Destination {
  readonly peer: NodeId;
  /** True if `peer` was chosen because it seems to lead. */
  readonly mustLead: boolean;
}

/** The time after a restart during which a node assumes that the cluster has a leader, in milliseconds. */
const afterRestartMs = 1_000;

/** Decides where appends go: to the leader, or to the node that the application chooses. */
export class AppendRouter {
  readonly #host: InternalHost;
  readonly #choose: ((context: DelegateeContext) => NodeId | undefined) | undefined;
  /** The greatest coordination number that this node has seen. It changes with each new bid. */
  lastBid: CoordNum | undefined;
  #guessesUntil = Number.NEGATIVE_INFINITY;
  #guesses = 0;
  #localAttempts = 0;

  constructor(host: InternalHost, choose: ((context: DelegateeContext) => NodeId | undefined) | undefined) {
    this.#host = host;
    this.#choose = choose;
    host.onEvent('init', () => {
      if (host.node.committed > 0) this.#guessesUntil = host.clock.now() + afterRestartMs;
    });
    this.onChange(() => {
      if (host.likelyLeader.lastBid === this.lastBid) return;
      this.lastBid = host.likelyLeader.lastBid;
      // Another node may have bid for leadership. Appends that still wait on this node would make it bid too, and depose the new leader. `stepDown`
      // ends their attempts, so that they go to that leader instead. The call is deferred, because new appends reach the protocol only in a
      // microtask.
      realTime.queueMicrotask(() => {
        if (this.#localAttempts > 0 && choose === undefined && !this.isLocal) host.stepDown();
      });
    });
  }

  /** Counts an attempt to append an entry on this node. `change` is 1 when the attempt begins, and -1 when it ends. */
  countLocalAttempt(change: 1 | -1): void {
    this.#localAttempts += change;
  }

  /** True if the application chooses the destinations. */
  get hasChooser(): boolean {
    return this.#choose !== undefined;
  }

  /** True if this node appends every entry itself, without delegation. */
  get isLocal(): boolean {
    const { status } = this.#host.node;
    if (status === 'failed' || status === 'stopped' || this.#host.isExiled) return true;
    // Check this node's own bid first. `host.likelyLeader` does not reflect that bid, so `leader` may name a candidate that has already lost to this
    // node.
    return this.#choose === undefined && (this.#leadsOrBids || this.leader === undefined);
  }

  get #leadsOrBids(): boolean {
    return this.#host.node.status === 'leading' || this.#host.isBidding();
  }

  /** Another node that leads or seems to lead; `undefined` if none is known. */
  get leader(): NodeId | undefined {
    const { likelyLeader, node } = this.#host;
    return likelyLeader.id === node.id ? undefined : likelyLeader.id;
  }

  /** Returns true if this peer may still be the leader, so that the appends which were sent to it need not move. */
  mayLead(peer: NodeId): boolean {
    return this.isLocal ? this.#mayGuess : this.leader === peer;
  }

  /** Calls `listener` whenever a different node may lead. */
  onChange(listener: () => void): void {
    this.#host.likelyLeader.onChange(listener);
  }

  /**
   * Returns the destination of an append, or `undefined` for this node. Throws a `DecorationAppendError` if `delegatee` throws or
   * returns an invalid id. A change of the members has no `entry`, and always goes to the leader.
   */
  next(entry: AnyLogEntry | undefined, attempts: number, error: AppendError | undefined): Destination | undefined {
    if (this.isLocal || (entry === undefined && this.#leadsOrBids)) return this.#guess();
    const { leader } = this;
    if (this.#choose === undefined || entry === undefined)
      return leader === undefined ? undefined : { peer: leader, mustLead: true };
    const peer = this.#ask({ entry, leader, attempts, error });
    return peer === undefined || peer === this.#host.node.id ? undefined : { peer, mustLead: false };
  }

  /**
   * Guesses a destination if this node has just restarted, and has not seen the leader yet. Returns the other members in round robin, or `undefined`
   * if no guess is needed. The chosen member appends the entry or names the leader. If this node appended the entry itself, it would depose a healthy
   * leader.
   */
  #guess(): Destination | undefined {
    if (!this.#mayGuess) return undefined;
    const { node } = this.#host;
    const others = node.members.all.filter(({ id }) => id !== node.id);
    this.#guesses += 1;
    const peer = others[this.#guesses % others.length]?.id;
    return peer === undefined ? undefined : { peer, mustLead: true };
  }

  get #mayGuess(): boolean {
    const { clock, node } = this.#host;
    const isFollower = (node.status === 'following' || node.status === 'lagging') && !this.#host.isBidding();
    return isFollower && clock.now() < this.#guessesUntil;
  }

  #ask(context: DelegateeContext): NodeId | undefined {
    try {
      const peer: unknown = this.#choose?.(context);
      if (peer === undefined || (typeof peer === 'string' && peer !== '' && peer.length <= 255)) return peer;
      throw new InvalidError('delegation.delegatee()', peer, 'it must return the id of a node, or undefined');
    } catch (error) {
      this.#host.reportError('delegatee', error);
      throw new DecorationAppendError('none', error);
    }
  }
}
