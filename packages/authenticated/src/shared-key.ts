import { type Cipheriv, createCipheriv, createHash, createSecretKey, hkdfSync, type KeyObject } from 'node:crypto';
import type { NodeId } from '@paxakos/core/contracts';

/** The length of a session's id: 12 random bytes, and 4 bytes that only a holder of the key can compute from them. */
export const sessionBytes = 16;
const randomBytes = 12;
const sessionKeyBytes = 32;
/**
 * The maximum number of derived keys to cache. Without the cache, every invalid frame that reuses a real session's id would force another
 * derivation.
 */
const derivedMax = 256;

const block = Buffer.alloc(sessionBytes);

/** A secret that nodes share, and the keys that they derive from it. Each `scope` yields a different set of keys. */
export class SharedKey {
  /** A 32-bit number that identifies the key in each frame. */
  readonly id: number;
  /** The only other node that has the key; undefined if every node of the cluster has it. */
  readonly owner: NodeId | undefined;
  readonly #secret: KeyObject;
  readonly #scope: Uint8Array;
  readonly #mac: Cipheriv;
  readonly #derived = new Map<string, KeyObject>();

  constructor(secret: KeyObject, scope: string, owner?: NodeId) {
    this.owner = owner;
    this.#secret = secret;
    this.#scope = createHash('sha256').update(scope).digest();
    this.id = this.#derive('id', '', 4).readUInt32BE();
    // This cipher computes the MAC in a session id. Its input is always a single block, so plain AES (ECB) is a sufficient pseudorandom function.
    // Chaining blocks would have no benefit.
    this.#mac = createCipheriv('aes-256-ecb', this.#derive('mark', '', 32), null).setAutoPadding(false);
  }

  /** Creates the id of a new session. */
  newSession(random: (length: number) => Uint8Array): Buffer {
    const session = Buffer.alloc(sessionBytes);
    session.set(random(randomBytes));
    session.writeUInt32BE(this.#macOf(session), randomBytes);
    return session;
  }

  /**
   * Returns true if a holder of this key has created the session id. This check is much faster than deriving a key, so a
   * flood of invented ids causes little load.
   */
  isGenuine(session: Buffer): boolean {
    return session.readUInt32BE(randomBytes) === this.#macOf(session);
  }

  /** Returns the key that seals the frames of a session. */
  sessionKey(session: Buffer): KeyObject {
    const name = session.toString('latin1');
    const known = this.#derived.get(name);
    if (known !== undefined) return known;
    const derived = this.#derive('session', session, sessionKeyBytes);
    const key = createSecretKey(derived);
    derived.fill(0);
    const [oldest] = this.#derived.size < derivedMax ? [] : this.#derived.keys();
    if (oldest !== undefined) this.#derived.delete(oldest);
    this.#derived.set(name, key);
    return key;
  }

  #macOf(session: Buffer): number {
    session.copy(block, 0, 0, randomBytes);
    return this.#mac.update(block).readUInt32BE();
  }

  #derive(purpose: string, salt: Uint8Array | string, length: number): Buffer {
    const info = Buffer.concat([Buffer.from(`paxakos authenticated 1 ${purpose}\0`), this.#scope]);
    return Buffer.from(hkdfSync('sha256', this.#secret, salt, info, length));
  }
}
