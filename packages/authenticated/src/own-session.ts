import type { KeyObject } from 'node:crypto';
import { sealContent } from './sealed-frame.ts';
import type { SharedKey } from './shared-key.ts';

/**
 * A session in which this process seals (encrypts and authenticates) its frames. Each session has its own key, and ends after a maximum number of
 * frames.
 */
export class OwnSession {
  readonly #keyId: number;
  readonly #session: Uint8Array;
  readonly #key: KeyObject;
  readonly #framesMax: number;
  #counter = 0;

  constructor(shared: SharedKey, random: (length: number) => Uint8Array, framesMax: number) {
    const session = shared.newSession(random);
    this.#keyId = shared.id;
    this.#session = session;
    this.#key = shared.sessionKey(session);
    this.#framesMax = framesMax;
  }

  /** True if no more frames can be sealed, because a counter value must never be reused with the same key. */
  get isSpent(): boolean {
    return this.#counter >= this.#framesMax;
  }

  seal(content: Uint8Array, receivers?: readonly Uint8Array[]): Uint8Array {
    if (this.isSpent) throw new RangeError('the session has reached its last frame');
    this.#counter += 1;
    const seal = { keyId: this.#keyId, session: this.#session, key: this.#key, counter: this.#counter };
    return sealContent(seal, content, receivers);
  }
}
