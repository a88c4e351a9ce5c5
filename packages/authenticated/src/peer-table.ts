import type { KeyObject } from 'node:crypto';
import type { NodeId, NodeInfo } from '@paxakos/core/contracts';
import { type PeerSession, PeerState } from './peer-state.ts';
import { ReplayWindow } from './replay-window.ts';

/** The maximum number of peers in the table. It is twice the number of clients that a member can serve. */
const peersMax = 8_192;
/** The maximum size of the frames that wait for all peers together. Beyond it, the peer that has waited longest loses its frames. */
const heldBytesMax = 64 * 1024 * 1024;

/** The peers by id and by session. The table keeps at most 8,192 peers. If it is full, a new peer replaces the least recently used one. */
export class PeerTable {
  readonly #peers = new Map<NodeId, PeerState>();
  readonly #sessions = new Map<string, PeerSession>();
  /** The peers for which frames wait, in the order in which they began to wait. */
  readonly #holding = new Set<PeerState>();
  #heldBytes = 0;
  readonly #onDropped: (peer: PeerState, count: number) => void;

  constructor(onDropped: (peer: PeerState, count: number) => void) {
    this.#onDropped = (peer, count) => count > 0 && onDropped(peer, count);
  }

  /** Keeps a frame until the peer is ready. */
  hold(peer: PeerState, frame: Uint8Array, now: number): void {
    const before = peer.heldBytes;
    const gone = peer.hold(frame, now);
    this.#heldBytes += peer.heldBytes - before;
    this.#holding.add(peer);
    this.#onDropped(peer, gone);
    for (const oldest of this.#holding) {
      if (this.#heldBytes <= heldBytesMax) break;
      this.takeHeld(oldest, Number.POSITIVE_INFINITY);
    }
  }

  /** Removes the frames that wait for a peer, and returns those that have not waited too long. */
  takeHeld(peer: PeerState, now: number): readonly Uint8Array[] {
    this.#heldBytes -= peer.heldBytes;
    this.#holding.delete(peer);
    const { frames, gone } = peer.takeHeld(now);
    this.#onDropped(peer, gone);
    return frames;
  }

  /** Returns the peer with this id, and adds it if it is new. */
  of(info: NodeInfo, now: number): PeerState {
    let peer = this.#peers.get(info.id);
    if (peer === undefined) {
      if (this.#peers.size >= peersMax) this.#forgetOne();
      peer = new PeerState(info, now);
      this.#peers.set(info.id, peer);
    }
    peer.usedAt = now;
    return peer;
  }

  session(name: string): PeerSession | undefined {
    return this.#sessions.get(name);
  }

  /** Adds a session that the peer has not yet proven to be its own. */
  addUnproven(peer: PeerState, name: string, key: KeyObject, keyId: number): PeerSession {
    this.#forgetSession(peer.unproven);
    const session: PeerSession = { name, key, keyId, peer };
    peer.unproven = session;
    this.#sessions.set(name, session);
    return session;
  }

  /**
   * Makes `session` the proven session of its peer, and forgets the previous one. `floor` is the counter of the frame that has proven the session.
   * Frames with a counter up to `floor` are refused, because they are not newer than that proof.
   */
  adopt(session: PeerSession, floor: number): void {
    const { peer } = session;
    this.#forgetSession(peer.proven);
    session.window = new ReplayWindow(floor);
    peer.proven = session;
    peer.unproven = undefined;
  }

  /** Records that the peer with this id does not know this node's new session yet. Without an id, this applies to all peers. */
  markUnready(id?: NodeId): void {
    for (const peer of id === undefined ? this.#peers.values() : [this.#peers.get(id)]) {
      if (peer === undefined) continue;
      peer.isReady = false;
      peer.handshakeSentAt = Number.NEGATIVE_INFINITY;
    }
  }

  clear(): void {
    this.#peers.clear();
    this.#sessions.clear();
    this.#holding.clear();
  }

  #forgetOne(): void {
    let oldest: PeerState | undefined;
    for (const peer of this.#peers.values()) if (oldest === undefined || peer.usedAt < oldest.usedAt) oldest = peer;
    if (oldest === undefined) return;
    this.#forgetSession(oldest.proven);
    this.#forgetSession(oldest.unproven);
    this.#peers.delete(oldest.id);
    this.takeHeld(oldest, Number.POSITIVE_INFINITY);
  }

  #forgetSession(session: PeerSession | undefined): void {
    if (session !== undefined) this.#sessions.delete(session.name);
  }
}
