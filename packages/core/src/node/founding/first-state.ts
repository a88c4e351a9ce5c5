import { encodeUtf8 } from '../../bytes/utf8.ts';
import type { Message, NodeId, NodeInfo, PaxakosEvent, Sender } from '../../contracts/index.ts';
import { InvalidError, showText } from '../../contracts/index.ts';
import type { InternalHost } from '../../contracts/internal-host.ts';
import { type AnyState, FrozenState } from '../../formats/frozen-state.ts';
import { sameBytes } from '../../protocol/terms/same-bytes.ts';
import type { Applier } from '../apply/applier.ts';
import type { MissingDecorations } from '../health/missing-decorations.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

/** It cannot clash with the channel of a decoration, whose name contains a slash. A node that does not compare first states ignores it. */
const channel = 'firstState';

/** The node whose first state is compared. */
export interface StateHolder {
  readonly applier: Applier;
  readonly missing: MissingDecorations;
  readonly shutdown: { fail(error: Error): void };
  emit(event: PaxakosEvent): void;
}

/**
 * Keeps nodes from applying one log to different results of `create` (H61). It does nothing until a decoration calls `compare`.
 *
 * A node that has started with its first state sends the digest of that state just before each `meet` and `founded`, so both share a frame. A node
 * without a cluster fails if its own digest differs. So it neither founds a cluster with the sender, nor joins it.
 *
 * If no member has sent an equal digest, a node that joins never learns round 1. It fetches a snapshot instead, as it does if the members
 * have dropped that round.
 */
export class FirstState {
  readonly #parts: NodeParts;
  readonly #holder: StateHolder;
  #isOn = false;
  /** The digests by their channels: of the first state, and for founders of each later version. Empty if this node has started from a later state. */
  readonly #digests = new Map<string, Uint8Array>();
  /** True if a peer has sent an equal digest, or if this node has used its first state in the cluster before it restarted. */
  #isConfirmed = false;
  #isStranded = false;

  constructor(parts: NodeParts, holder: StateHolder) {
    this.#parts = parts;
    this.#holder = holder;
  }

  /** Starts to compare, unless the application has no state of its own. Call it before the start. */
  compare(digestOf: Parameters<InternalHost['compareFirstState']>[0]): void {
    const { applier } = this.#holder;
    const { codec, state: factory } = this.#parts.options;
    const { firstStateIn = (state) => (applier.round === 0 ? state : 'used') } = factory;
    const first = applier.state === undefined ? 'used' : firstStateIn(applier.state);
    this.#isOn = first !== 'none';
    if (typeof first === 'string') return;
    const add = (name: string, create: () => unknown): void => {
      // Freeze only if the parts are read, because the application may have a cheaper digest of its own.
      const parts = { [Symbol.iterator]: () => new FrozenState(create() as AnyState, { codec }).comparableParts() };
      const digest = digestOf(parts);
      if (digest !== undefined) this.#digests.set(name, encodeUtf8(digest));
    };
    add(channel, () => first);
    this.#isConfirmed = this.#parts.view.learner.committed > 0;
    if (this.#parts.view.clusterId !== undefined) return;
    for (const { version, state } of factory.laterVersions ?? []) add(`${channel}${version}`, () => state.create());
  }

  /** Call this before the protocol sends a message. */
  announce(receivers: readonly NodeInfo[], { type }: Message): void {
    if (type === 'meet') this.#send(receivers);
    else if (type === 'founded' && this.#isOfCluster && !this.#hasSwitched) this.#send(receivers, [channel]);
  }

  /** True once a later version of the state is in force. A node that joins may then rightly lack the version of the first state. */
  get #hasSwitched(): boolean {
    const { state } = this.#holder.applier;
    return state !== undefined && this.#parts.options.state.versionOf?.(state) !== undefined;
  }

  /** Returns true if the protocol must not get this message. */
  withholds(sender: Sender, message: Message): boolean {
    if (!this.#isOn || this.#parts.view.learner.committed > 0) return false;
    if (message.type !== 'channel' || !this.#digests.has(message.channel))
      return this.#parts.view.clusterId !== undefined && hasFirstRound(message) && !this.#acceptsFirstRound();
    const isListed = this.#parts.options.members.some(({ id }) => id === sender.id);
    const digest = this.#digests.get(message.channel);
    if (digest === undefined || !isListed) return true;
    // Only a member vouches for the first state of the cluster. Two nodes that join may both be wrong.
    if (sameBytes(message.bytes, digest)) this.#isConfirmed ||= sender.cluster !== undefined;
    else if (this.#parts.view.clusterId === undefined) this.#refuse(sender.id);
    return true;
  }

  get #isOfCluster(): boolean {
    const { founding, incarnation } = this.#parts.view;
    return this.#isConfirmed || founding?.incarnations.some(([, each]) => each === incarnation) === true;
  }

  #send(receivers: readonly NodeInfo[], names: Iterable<string> = this.#digests.keys()): void {
    for (const name of names) {
      const bytes = this.#digests.get(name);
      if (bytes !== undefined) this.#parts.communicator.send(receivers, { type: 'channel', channel: name, bytes });
    }
  }

  #refuse(peer: NodeId): void {
    // The other founders may not have heard this node yet, and would wait without knowing why.
    this.#send(this.#parts.options.members);
    const problem = `returns another state here than on ${showText(peer)}`;
    const remedy = 'let it return the same state on every machine, and bring old data in by appending entries';
    this.#holder.shutdown.fail(new InvalidError('state.create', undefined, remedy, problem));
  }

  #acceptsFirstRound(): boolean {
    // A node that could get no snapshot would be stuck, although nothing shows that its state is wrong.
    if (this.#isOfCluster || !this.#holder.missing.installed.has('catchUp')) return true;
    if (!this.#isStranded) this.#holder.emit({ type: 'stranded', round: 1, retained: 2 });
    this.#isStranded = true;
    return false;
  }
}

function hasFirstRound(message: Message): boolean {
  if (message.type === 'entries') return message.entries.some(({ round }) => round === 1);
  return message.type === 'propose' && message.from === 1;
}
