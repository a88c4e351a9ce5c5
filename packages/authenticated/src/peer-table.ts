import type { KeyObject } from 'node:crypto';
import type { NodeId, NodeInfo } from '@paxakos/core/contracts';
import { type PeerSession, PeerState } from './peer-state.ts';
import { ReplayWindow } from './replay-window.ts';

const peersMax = 256;

/** The peers by id and by session. The table keeps at most 256 peers. If it is full, a new peer replaces the least recently used one. */
export class PeerTable {
  readonly #peers = new Map<NodeId, PeerState>();
  readonly #sessions = new Map<string, PeerSession>();
  readonly #onForget: (peer: PeerState) => void;

  constructor(onForget: (peer: PeerState) => void) {
    this.#onForget = onForget;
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
  addUnproven(peer: PeerState, name: string, key: KeyObject): PeerSession {
    this.#forgetSession(peer.unproven);
    const session: PeerSession = { name, key, peer };
    peer.unproven = session;
    this.#sessions.set(name, session);
    return session;
  }

  /**
   * Replaces a peer's previous session with a proven one. Frames whose counter is at most `floor` are refused, because they were sealed
   * before the proof.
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
    for (const peer of this.#peers.values()) {
      if (id !== undefined && peer.id !== id) continue;
      peer.isReady = false;
      peer.handshakeSentAt = Number.NEGATIVE_INFINITY;
    }
  }

  clear(): void {
    this.#peers.clear();
    this.#sessions.clear();
  }

  #forgetOne(): void {
    let oldest: PeerState | undefined;
    for (const peer of this.#peers.values()) if (oldest === undefined || peer.usedAt < oldest.usedAt) oldest = peer;
    if (oldest === undefined) return;
    this.#forgetSession(oldest.proven);
    this.#forgetSession(oldest.unproven);
    this.#peers.delete(oldest.id);
    this.#onForget(oldest);
  }

  #forgetSession(session: PeerSession | undefined): void {
    if (session !== undefined) this.#sessions.delete(session.name);
  }
}
