// This transport protects a node from an attacker who can read, drop, delay, reorder, replay, alter and forge frames on the bus, but who
// lacks the key of the node being impersonated. A frame is delivered only if a key holder sealed it for this node and this cluster name, in
// a process that was running a moment earlier. No frame is delivered twice. This is how it works:
//
// - Each session seals frames with its own key, which is derived from a shared key, the cluster name and a random id. One counter
//   provides the nonces of handshakes and data. The session ends before a counter would repeat. The tag authenticates the key id,
//   kind, session, counter and receivers together with the content.
// - A recorded session must not be accepted, even by a node that has restarted and remembers nothing. A handshake therefore asks
//   the peer to send back a random challenge. The response is sealed in the session of the peer and contains the ids of both
//   nodes. So it cannot come from an earlier run of the peer or from another node, and an attacker cannot send this node's own
//   response back to it. A challenge can be answered only once, and only within 10 s. So an attacker that withholds a response
//   cannot use it later to restore a session that was replaced.
// - The counter of the response is the lower limit of the replay window. Frames that were sealed earlier are refused, because
//   the receiver may have received them before it restarted. Frames that wait for a peer are therefore sealed only when they are
//   sent.
// - If only two nodes share the key, the key proves who sent a frame. The inner transport may prove this, too. In both cases, the
//   handshake must contain the id of the proven sender.
//
// No timer starts a handshake. A handshake starts when a frame is sent to a peer that may not be running or may not know this
// node's session. It also starts when data arrives in a session that the peer has announced, but not yet proven to be its own.
import type { KeyObject } from 'node:crypto';
import {
  type NodeId,
  type NodeInfo,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { TroubleReporter } from '@paxakos/core/plugin-kit';
import { showText } from '@paxakos/settings';
import type { AuthenticatedTransport, RejectedFrames } from './authenticated-transport.ts';
import { challengeBytes, decodeHandshake, encodeHandshake, type Handshake } from './handshake.ts';
import type { Keyring, KeyringFactory } from './keyring.ts';
import { OwnSession } from './own-session.ts';
import type { PeerSession, PeerState } from './peer-state.ts';
import { PeerTable } from './peer-table.ts';
import { newestVersion, otherFormatOf, overheadBytes, receiverTag, SealedFrame } from './sealed-frame.ts';
import type { SharedKey } from './shared-key.ts';

/** The delay before a handshake is repeated, in ms. */
const handshakeRetryMs = 100;
/** After this many ms of silence from a peer, this node asks whether the peer is still running. */
const silentMs = 500;

/** If a peer has not answered for this many ms while unreadable frames keep arriving, it is reported as their likely sender. */
const unansweredMs = 2_000;

const unknownKey =
  'foreign: a frame was encrypted with a key that this node does not know: give all nodes the same cluster name and matching keys';
const unsealed = 'forged: a frame is not sealed: give every node the key, or wrap its transport in authenticated()';

const rejections = {
  forged: 'forged: a frame was altered, was made without the key, or names a sender that does not own the key',
  replayed: 'replayed: a frame arrived twice, or far too late',
  foreign: 'foreign: a frame is for a different node',
  unverified: 'unverified: the sender of a frame has not proven that it is running',
};

/** The platform's random source and clock, the number of frames after which a session ends, and the option `insecure`. */
export interface SealedTransportParts {
  readonly insecure?: boolean;
  readonly random: (length: number) => Uint8Array;
  readonly now: () => number;
  readonly sessionFramesMax: number;
}

type Deliver = (frame: Uint8Array, sender?: NodeId) => void;

/** The transport that `authenticated` returns. The comment at the top of this file explains the protocol. */
export class SealedTransport implements AuthenticatedTransport {
  readonly #inner: Transport;
  readonly #parts: SealedTransportParts;
  readonly #trouble = new TroubleReporter();
  readonly #rejected = { forged: 0, replayed: 0, foreign: 0, unverified: 0 };
  readonly #peers = new PeerTable(({ id }, count) => {
    if (!this.#parts.insecure) this.#trouble.dropped(id, count, 'the peer has not answered the handshake in time');
  });
  /** The last frame with an unknown key or format. Such a frame does not name its sender. */
  #unreadable: { readonly reason: string; readonly at: number } | undefined;
  #createKeyring: KeyringFactory | undefined;
  #keyring: Keyring | undefined;
  #ownSessions = new WeakMap<SharedKey, OwnSession>();
  #self: NodeInfo | undefined;
  #tag: Uint8Array = new Uint8Array();
  #deliver: Deliver | undefined;
  #isOpen = false;
  #closing: Promise<void> | undefined;

  constructor(inner: Transport, createKeyring: KeyringFactory, parts: SealedTransportParts) {
    this.#inner = inner;
    this.#createKeyring = createKeyring;
    this.#parts = parts;
    inner.onTrouble?.((trouble) => {
      // A new connection of the inner transport also clears the `refused` trouble that this wrapper has reported for the peer. If the wrapper refuses
      // the peer again, it reports that again.
      if (trouble.type !== 'reconnected' || !this.#trouble.reconnected(trouble.peer)) this.#trouble.report(trouble);
    });
  }

  unopened(): Transport | undefined {
    const inner = this.#inner.unopened?.();
    return inner && this.#createKeyring && new SealedTransport(inner, this.#createKeyring, this.#parts);
  }

  checkedAddress(node: NodeInfo): string | undefined {
    return this.#inner.checkedAddress === undefined ? node.address : this.#inner.checkedAddress(node);
  }

  addressesOf(nodes: readonly NodeInfo[]): readonly NodeInfo[] {
    return this.#inner.addressesOf?.(nodes) ?? [];
  }

  watchMembers(onFound: (id: NodeId) => boolean): (() => void) | undefined {
    return this.#inner.watchMembers?.(onFound);
  }

  get busName(): string | undefined {
    return this.#inner.busName;
  }

  get isInMemory(): boolean {
    return this.#inner.isInMemory === true;
  }

  get frameBytesMax(): number {
    return Math.max(0, this.#inner.frameBytesMax - overheadBytes);
  }

  get rejected(): RejectedFrames {
    return { ...this.#rejected };
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  async open(self: NodeInfo, deliver: Deliver, cluster: string): Promise<void> {
    if (this.#createKeyring === undefined) {
      throw new TransportError('this transport has already been opened or closed: create a new one');
    }
    this.#keyring = this.#createKeyring(self.id, cluster);
    this.#createKeyring = undefined;
    this.#self = self;
    this.#tag = receiverTag(self.id);
    this.#deliver = deliver;
    await this.#inner.open({ ...self, isSealed: true }, (frame, sender) => this.#receive(frame, sender), cluster);
    if (this.#closing !== undefined) throw new TransportError('the transport was closed while it was opening');
    this.#isOpen = true;
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    if (!this.#isOpen || this.#keyring === undefined) return;
    const now = this.#parts.now();
    const isTooLong = frame.byteLength > this.frameBytesMax;
    const ready: PeerState[] = [];
    for (const receiver of receivers) {
      if (receiver.id === this.#self?.id) continue;
      if (isTooLong) {
        this.#trouble.dropped(
          receiver.id,
          1,
          `a frame of ${frame.byteLength} bytes is larger than frameBytesMax, ${this.frameBytesMax}`,
        );
        continue;
      }
      if (this.#sessionWith(receiver.id) === undefined) {
        this.#trouble.dropped(receiver.id, 1, 'publicKeys has no valid key for this peer');
        this.#trouble.refused(
          receiver.id,
          `publicKeys has no valid key for ${showText(receiver.id)}: add its public key`,
        );
        continue;
      }
      const peer = this.#peers.of(receiver, now);
      peer.info = receiver;
      this.#sendHandshakeIfDue(peer, now);
      // The peer may have no key. If it has one, it gets the frame twice, which any transport may cause.
      if (this.#parts.insecure && (!peer.isReady || peer.unansweredMs(now) >= silentMs))
        this.#inner.send([receiver], frame);
      if (peer.isReady) ready.push(peer);
      else this.#peers.hold(peer, frame, now);
    }
    const { receiversMax } = this.#keyring;
    for (let from = 0; from < ready.length; from += receiversMax) {
      this.#sendSealed(ready.slice(from, from + receiversMax), frame);
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    this.#isOpen = false;
    this.#deliver = undefined;
    this.#createKeyring = undefined;
    this.#keyring = undefined;
    this.#ownSessions = new WeakMap();
    this.#peers.clear();
    await this.#inner.close();
    this.#trouble.close();
  }

  /**
   * Returns the session that seals frames to a node. Creates a new session if the old one is used up, or if no session exists
   * yet. Returns undefined if this node shares no key with the receiver.
   */
  #sessionWith(receiver: NodeId): OwnSession | undefined {
    const key = this.#keyring?.sealingKey(receiver);
    if (key === undefined) return undefined;
    const known = this.#ownSessions.get(key);
    if (known !== undefined && !known.isSpent) return known;
    const session = new OwnSession(key, this.#parts.random, this.#parts.sessionFramesMax);
    this.#ownSessions.set(key, session);
    this.#peers.markUnready(key.owner);
    return session;
  }

  /** Sends a frame to peers that share the same key with this node. */
  #sendSealed(peers: readonly PeerState[], frame: Uint8Array): void {
    const session = this.#sessionWith((peers[0] as PeerState).id);
    if (session === undefined) return;
    const tags = peers.map(({ tag }) => tag);
    this.#inner.send(
      peers.map(({ info }) => info),
      session.seal(frame, tags),
    );
  }

  #sendHandshakeIfDue(peer: PeerState, now: number): void {
    const isMet = peer.isReady && peer.proven !== undefined;
    const waitMs = isMet ? silentMs : handshakeRetryMs;
    if (now - peer.handshakeSentAt >= waitMs && (!isMet || now - peer.heardAt >= silentMs)) {
      this.#sendHandshake(peer, now, { hasChallenge: true });
      this.#explainSilence(peer, now);
    }
  }

  #explainSilence(peer: PeerState, now: number): void {
    if (peer.askedAt === undefined || peer.heardAt >= peer.askedAt) peer.askedAt = now;
    const { reason, at = Number.NEGATIVE_INFINITY } = this.#unreadable ?? {};
    if (at - peer.askedAt < unansweredMs || now - at > unansweredMs) return;
    this.#trouble.refused(
      peer.id,
      `${showText(peer.id)} does not answer, while this node receives frames that it cannot open (${reason})`,
    );
  }

  #sendHandshake(peer: PeerState, now: number, { hasChallenge, response, to = peer.info }: HandshakeOptions): void {
    const session = this.#sessionWith(peer.id);
    if (session === undefined) return;
    const challenge = hasChallenge ? { challenge: peer.challenge(now, () => this.#parts.random(challengeBytes)) } : {};
    if (hasChallenge) peer.handshakeSentAt = now;
    const from = this.#self as NodeInfo;
    const handshake = encodeHandshake({
      from,
      to: peer.id,
      newestVersion,
      ...challenge,
      ...(response === undefined ? {} : { response }),
    });
    this.#inner.send([to], session.seal(handshake));
  }

  /** Receives a frame. `proven` is the sender's id, if the inner transport authenticates each node with its own key. */
  #receive(bytes: Uint8Array, proven: NodeId | undefined): void {
    if (this.#deliver === undefined) return;
    const frame = SealedFrame.read(bytes);
    if (frame === undefined && this.#parts.insecure && otherFormatOf(bytes) === 'unsealed')
      return this.#deliver(bytes, proven);
    if (frame === undefined) return this.#rejectFormat(otherFormatOf(bytes), proven);
    const shared = this.#keyring?.openingKey(frame.keyId);
    if (shared === undefined) return this.#refuse('foreign', unknownKey, proven);
    const session = this.#peers.session(frame.sessionName);
    // A session is bound to its key id. Otherwise, the holder of a replaced key could continue its session under the id of the new key.
    if (session !== undefined && session.keyId !== shared.id) return this.#reject('forged');
    if (session === undefined) {
      // Anyone can make up a session id. Checking the id is much cheaper than deriving the session key.
      if (!shared.isGenuine(frame.session)) return this.#reject('forged');
      if (!frame.isHandshake) return this.#reject(frame.isFor(this.#tag) ? 'unverified' : 'foreign');
    }
    const key = session?.key ?? shared.sessionKey(frame.session);
    const content = frame.open(key);
    if (content === undefined) return this.#reject('forged');
    const sender = shared.owner ?? proven;
    if (frame.isHandshake) this.#receiveHandshake(frame, content, { key, session, sender });
    else if (session !== undefined) this.#receiveData(frame, content, session, sender);
  }

  #receiveData(frame: SealedFrame, content: Uint8Array, session: PeerSession, sender: NodeId | undefined): void {
    if (!frame.isFor(this.#tag)) return this.#reject('foreign');
    if (sender !== undefined && sender !== session.peer.id) return this.#reject('forged');
    const now = this.#parts.now();
    if (session.window === undefined) {
      this.#reject('unverified');
      // The peer's response was probably lost, so this node asks again.
      if (now - session.peer.handshakeSentAt >= handshakeRetryMs)
        this.#sendHandshake(session.peer, now, { hasChallenge: true });
      return;
    }
    if (!session.window.take(frame.counter)) return this.#reject('replayed');
    session.peer.heardAt = now;
    session.peer.usedAt = now;
    this.#deliver?.(content, sender);
  }

  #receiveHandshake(frame: SealedFrame, content: Uint8Array, { key, session: known, sender }: Opened): void {
    const handshake = decodeHandshake(content);
    if (handshake === undefined) return this.#reject('forged');
    if (handshake.to !== this.#self?.id || handshake.from.id === handshake.to) return this.#reject('foreign');
    if (sender !== undefined && sender !== handshake.from.id) return this.#reject('forged');
    if (known?.window?.take(frame.counter) === false) return this.#reject('replayed');
    const now = this.#parts.now();
    const peer = this.#peers.of(handshake.from, now);
    const session = known ?? this.#peers.addUnproven(peer, frame.sessionName, key, frame.keyId);
    if (session.peer !== peer) return this.#reject('forged');
    const isProven = peer.isExpectedResponse(handshake.response, now);
    if (isProven && session.window === undefined) this.#peers.adopt(session, frame.counter);
    if (isProven) this.#trouble.reconnected(peer.id);
    if (session.window !== undefined) peer.heardAt = now;
    this.#respond(peer, session, handshake, now);
    if (isProven && handshake.challenge === undefined) this.#setReady(peer, now);
  }

  #respond(peer: PeerState, session: PeerSession, { challenge, from }: Handshake, now: number): void {
    if (challenge === undefined) return;
    if (!peer.mayRespond(now)) return;
    const to = peer.info.address === undefined ? from : peer.info;
    this.#sendHandshake(peer, now, { hasChallenge: session.window === undefined, response: challenge, to });
    this.#setReady(peer, now);
  }

  /**
   * Marks the peer as ready, and sends the frames that were queued for it. Call this when the peer knows this node's session, or will know it from
   * the handshake that this node has just sent.
   */
  #setReady(peer: PeerState, now: number): void {
    peer.isReady = true;
    for (const frame of this.#peers.takeHeld(peer, now)) this.#sendSealed([peer], frame);
  }

  #rejectFormat(format: ReturnType<typeof otherFormatOf>, sender: NodeId | undefined): void {
    if (format === undefined) return this.#reject('forged');
    if (format === 'unsealed') return this.#refuse('forged', unsealed, sender);
    const reason = `foreign: a sealed frame has version ${format}, and this node reads up to version ${newestVersion}: upgrade this node`;
    this.#refuse('foreign', reason, sender);
  }

  /** Rejects and reports a frame whose likely cause is a misconfiguration. `sender` is known only if the inner transport proves it. */
  #refuse(cause: keyof RejectedFrames, reason: string, sender: NodeId | undefined): void {
    this.#rejected[cause] += 1;
    this.#unreadable = { reason, at: this.#parts.now() };
    this.#trouble.refused(undefined, reason);
    if (sender !== undefined) this.#trouble.refused(sender, reason);
  }

  #reject(cause: keyof RejectedFrames): void {
    this.#rejected[cause] += 1;
    this.#trouble.dropped(undefined, 1, rejections[cause]);
  }
}

/** The result of opening a handshake. */
interface Opened {
  readonly key: KeyObject;
  readonly session: PeerSession | undefined;
  /** The id of the sender, if a key that only two nodes share or the inner transport proves it. */
  readonly sender: NodeId | undefined;
}

interface HandshakeOptions {
  readonly hasChallenge: boolean;
  readonly response?: Uint8Array;
  readonly to?: NodeInfo;
}
