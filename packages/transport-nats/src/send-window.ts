import type { BusConnection } from './bus-connection.ts';

/** The transport asks the server for an acknowledgement (a flush) after this many bytes, or after a quarter of `queueBytesMax` if that is less. */
const flushEveryBytes = 256 * 1024;
/** The approximate overhead of a message, in bytes. */
const overheadBytes = 64;

/** Publishes messages. Limits the number of bytes that the server has not acknowledged. */
export class SendWindow {
  readonly #bus: BusConnection;
  readonly #bytesMax: number;
  /** The number of bytes that were sent before the last `flush`, and are not acknowledged yet. */
  #bytesUnacknowledged = 0;
  #bytesSinceFlush = 0;

  constructor(bus: BusConnection, bytesMax: number) {
    this.#bus = bus;
    this.#bytesMax = bytesMax;
  }

  /** Publishes a message. If that is not possible, returns the reason. Never throws. */
  publish(subject: string, payload: Uint8Array): string | undefined {
    const bytes = payload.byteLength + overheadBytes;
    // If no acknowledgement is pending, a frame may exceed the limit. Without this exception, a frame that is larger than the
    // limit could never be sent.
    if (this.#bytesUnacknowledged > 0 && this.#bytesUnacknowledged + this.#bytesSinceFlush + bytes > this.#bytesMax) {
      return 'the NATS server does not keep up';
    }
    try {
      this.#bus.publish(subject, payload);
    } catch (error) {
      return String(error);
    }
    this.#bytesSinceFlush += bytes;
    if (this.#bytesSinceFlush >= Math.min(flushEveryBytes, this.#bytesMax / 4)) this.#flush();
    return undefined;
  }

  #flush(): void {
    const flushed = this.#bytesSinceFlush;
    this.#bytesSinceFlush = 0;
    this.#bytesUnacknowledged += flushed;
    const answered = (): void => {
      this.#bytesUnacknowledged -= flushed;
    };
    // `flush` rejects if the connection is lost. In that case, the bytes in flight are lost, too.
    this.#bus.flush().then(answered, answered);
  }
}
