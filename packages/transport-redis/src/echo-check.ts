/** The message that a node publishes to itself. */
export const echoMessage: Buffer = Buffer.from('echo');

/** The number of missing echoes in a row that is tolerated. A subscriber that is connected to a Redis replica receives each echo a little late. */
const checksWithoutEchoMax = 3;

/**
 * Detects that the messages of a node no longer reach its own subscriber, for example because its two connections lead to different
 * servers (H93).
 *
 * The node regularly publishes an echo message to itself. The check uses order instead of a timeout, because an echo may wait behind many frames. If
 * the server has acknowledged an echo, it delivers the echo before it answers a later command of the subscriber.
 */
export class EchoCheck {
  readonly #onLost: () => void;
  #isPublished = false;
  #checksWithoutEcho = 0;

  constructor(onLost: () => void) {
    this.#onLost = onLost;
  }

  notePublished(): void {
    this.#isPublished = true;
  }

  noteReceived(): void {
    this.#checksWithoutEcho = 0;
  }

  /**
   * `answer` is the reply to a command that the subscriber has just sent. Waits for it, and calls `onLost` if several echoes in a row are
   * missing.
   */
  async check(answer: Promise<unknown>): Promise<void> {
    const isDue = this.#isPublished;
    this.#isPublished = false;
    await answer;
    if (isDue) this.#checksWithoutEcho += 1;
    if (this.#checksWithoutEcho <= checksWithoutEchoMax) return;
    this.#checksWithoutEcho = 0;
    this.#onLost();
  }
}
