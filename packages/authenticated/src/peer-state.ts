import type { KeyObject } from 'node:crypto';
import type { NodeId, NodeInfo } from '@paxakos/core/contracts';
import type { ReplayWindow } from './replay-window.ts';
import { receiverTag } from './sealed-frame.ts';

const heldBytesMax = 256 * 1024;
const heldMsMax = 1_000;
/** The approximate memory overhead of a waiting frame, in bytes. */
const heldFrameBytes = 64;
const challengeMsMax = 10_000;
const responsesMax = 8;
const responseMs = 25;

/** A session in which frames arrive. Its handshake names `peer` as the sender, which is unproven until the peer answers a challenge. */
export interface PeerSession {
  readonly name: string;
  readonly key: KeyObject;
  /** The id of the shared key from which `key` is derived. */
  readonly keyId: number;
  readonly peer: PeerState;
  /** Detects frames that arrive twice. It is set once the session is proven to belong to a running peer process. */
  window?: ReplayWindow;
}

/** The state of a peer, and the frames queued until the peer is ready for them. */
export class PeerState {
  readonly id: NodeId;
  readonly tag: Uint8Array;
  info: NodeInfo;
  /** The last session that the peer has proven to be its own. */
  proven: PeerSession | undefined;
  /** A session that the peer has not yet proven to be its own. */
  unproven: PeerSession | undefined;
  /** True if the peer accepts the frames of this node, as far as this node knows. */
  isReady = false;
  heardAt: number = Number.NEGATIVE_INFINITY;
  /** The time of the first challenge that the peer has not answered. */
  askedAt: number | undefined;
  handshakeSentAt: number = Number.NEGATIVE_INFINITY;
  usedAt: number;
  #challenge: Uint8Array | undefined;
  #challengedAt = 0;
  #held: { readonly frame: Uint8Array; readonly heldAt: number }[] = [];
  #heldBytes = 0;
  #responses = responsesMax;
  #respondedAt: number;

  constructor(info: NodeInfo, now: number) {
    this.id = info.id;
    this.tag = receiverTag(info.id);
    this.info = info;
    this.usedAt = now;
    this.#respondedAt = now;
  }

  /** Returns the time since the first challenge that the peer has not answered, or 0 if there is none. */
  unansweredMs(now: number): number {
    return this.askedAt === undefined || this.heardAt >= this.askedAt ? 0 : now - this.askedAt;
  }

  /**
   * Returns the challenge that the peer must answer. Until the peer answers, the challenge remains the same for 10 s, so that a
   * response can arrive in time even on a slow bus.
   */
  challenge(now: number, random: () => Uint8Array): Uint8Array {
    if (this.#challenge === undefined || now - this.#challengedAt > challengeMsMax) {
      this.#challenge = random();
      this.#challengedAt = now;
    }
    return this.#challenge;
  }

  /**
   * Returns true if `response` answers the current challenge. Only the first response to a challenge is accepted, because a second one may
   * be a late response from before the peer restarted.
   */
  isExpectedResponse(response: Uint8Array | undefined, now: number): boolean {
    if (response === undefined || this.#challenge === undefined) return false;
    if (now - this.#challengedAt > challengeMsMax || Buffer.compare(this.#challenge, response) !== 0) return false;
    this.#challenge = undefined;
    return true;
  }

  /**
   * Returns true if this node may answer another challenge of this peer, and counts that response. The limit is 40 responses per second, in bursts of
   * up to 8.
   */
  mayRespond(now: number): boolean {
    const earned = Math.floor((now - this.#respondedAt) / responseMs);
    this.#responses = Math.min(responsesMax, this.#responses + earned);
    this.#respondedAt += earned * responseMs;
    if (this.#responses === 0) return false;
    this.#responses -= 1;
    return true;
  }

  /** Keeps a frame until the peer is ready. Returns how many older frames were dropped because they had expired or to free space. */
  hold(frame: Uint8Array, now: number): number {
    this.#held.push({ frame, heldAt: now });
    this.#heldBytes += frame.byteLength + heldFrameBytes;
    let gone = 0;
    while (gone < this.#held.length - 1 && (this.#heldBytes > heldBytesMax || this.#isStale(gone, now))) {
      this.#heldBytes -= (this.#held[gone]?.frame.byteLength ?? 0) + heldFrameBytes;
      gone += 1;
    }
    this.#held.splice(0, gone);
    return gone;
  }

  /** Removes and returns the waiting frames. `gone` is the number of frames that were dropped because they had waited too long. */
  takeHeld(now: number): { readonly frames: readonly Uint8Array[]; readonly gone: number } {
    const held = this.#held;
    this.#held = [];
    this.#heldBytes = 0;
    const frames = held.filter(({ heldAt }) => now - heldAt <= heldMsMax).map(({ frame }) => frame);
    return { frames, gone: held.length - frames.length };
  }

  /**
   * The memory that the waiting frames take, in bytes. A frame above `heldBytesMax` counts only as `heldBytesMax`, because the queues of all its
   * receivers share one copy of it.
   */
  get heldBytes(): number {
    return Math.min(this.#heldBytes, heldBytesMax);
  }

  #isStale(at: number, now: number): boolean {
    return now - (this.#held[at]?.heldAt ?? now) > heldMsMax;
  }
}
