import type { CoordNum, NodeId, Status } from '../../contracts/index.ts';
import type { LikelyLeader } from '../../contracts/internal-host.ts';
import { compareCoordNums, type Protocol } from '../../protocol/index.ts';
import type { ProtocolEvent } from '../../protocol/terms/effect.ts';
import { callHook } from '../runtime/call-hook.ts';

/** Computes the likely leader after each batch of the protocol's inputs, so that reading it costs nothing. */
export class LeaderWatch implements LikelyLeader {
  id: NodeId | undefined;
  lastBid: CoordNum | undefined;
  detour: readonly NodeId[] | undefined;
  readonly #protocol: Protocol;
  readonly #onHookError: (hook: string, error: unknown) => void;
  readonly #listeners: (() => void)[] = [];
  /** The greatest coordination number (ballot) that this node has seen since it started. */
  #greatest: CoordNum | undefined;
  /** The time at which a candidate asked for votes under `#greatest`; `undefined` once that candidate has led, or has probably failed. */
  #bidAt: number | undefined;

  constructor(protocol: Protocol, onHookError: (hook: string, error: unknown) => void) {
    this.#protocol = protocol;
    this.#onHookError = onHookError;
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  note(event: ProtocolEvent): void {
    // A commit event may come from catching up on old entries, so it does not show who leads now.
    if (event.type === 'commit') this.#led(event.number, Number.NEGATIVE_INFINITY);
    if (event.type !== 'directive') return;
    if (event.kind !== 'prepare') return this.#led(event.number, event.at);
    if (this.#compare(event.number) <= 0 || !this.#canLead(event.leader)) return;
    this.#greatest = event.number;
    this.#bidAt = event.at;
  }

  /**
   * Records that a node has acted as the leader under `number`. If the previous leader still acts after a candidate has asked for votes, that
   * candidate has probably failed.
   */
  #led(number: CoordNum, at: number): void {
    const order = this.#compare(number);
    if (order > 0) this.#greatest = number;
    if (order >= 0 || (number.node === this.#protocol.view.leader && at > (this.#bidAt ?? at))) this.#bidAt = undefined;
  }

  #compare(number: CoordNum): number {
    return this.#greatest === undefined ? 1 : compareCoordNums(number, this.#greatest);
  }

  /** Returns true if the node is a member, or still votes in some rounds. A node that was removed may ask for votes, but cannot lead. */
  #canLead(node: NodeId): boolean {
    const { epochs, members } = this.#protocol.view.window;
    return epochs.some(({ incarnations }) => incarnations.has(node)) || members.some(({ id }) => id === node);
  }

  /**
   * Computes the likely leader again, and calls the listeners if it has changed. Must be called after each batch of inputs, and
   * when `status` or `detour` changes.
   */
  refresh(status: Status, { detour }: Pick<LikelyLeader, 'detour'> = this): void {
    const { mandate } = this.#protocol;
    if (mandate?.established) this.#led(mandate.number, mandate.open.committedAt);
    const isInTouch = status === 'following' || status === 'leading' || status === 'lagging';
    const id = detour?.at(-1) ?? (isInTouch ? this.#likely(status) : undefined);
    const lastBid = isInTouch ? this.#greatest : this.lastBid;
    if (id === this.id && lastBid === this.lastBid && detour === this.detour) return;
    this.detour = detour;
    this.id = id;
    this.lastBid = lastBid;
    for (const listener of this.#listeners) callHook(listener, (error) => this.#onHookError('onChange', error));
  }

  #likely(status: Status): NodeId | undefined {
    const { leader, self } = this.#protocol.view;
    const greatest = this.#greatest;
    if (greatest !== undefined && this.#bidAt !== undefined && this.#canLead(greatest.node)) return greatest.node;
    if (leader === self.id) return status === 'leading' ? leader : undefined;
    // A lagging node does not know the current members, so it names the leader without checking `#canLead`. Any other node names a leader only if it
    // has seen a candidate or a leader since its start.
    if (status === 'lagging') return leader;
    return greatest !== undefined && leader !== undefined && this.#canLead(leader) ? leader : undefined;
  }
}
