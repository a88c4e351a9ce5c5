import type { Socket } from 'node:net';

const signature = Buffer.from([0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f, 3]);
/** The minor version 1, the mechanism NULL, and zeros up to the 64 bytes of a greeting. */
const restOfGreeting = Buffer.from('\x01NULL'.padEnd(53, '\0'), 'latin1');
const mechanismOf = (rest: Buffer): Buffer => rest.subarray(1, 21);
const flag = { more: 1, long: 2, command: 4 } as const;
const command = (body: string): Buffer => Buffer.from([flag.command, body.length, ...Buffer.from(body, 'latin1')]);
const ready = command('\x05READY\x0bSocket-Type\0\0\0\x04PULL');
/** No known message has so many parts. Further parts are not kept, so that one message cannot fill the memory. */
const partsMax = 8;
/** While bytes arrive, the peer hears from this end at least so often, in ms. Its ping may wait behind a large message for longer than its timeout. */
const signOfLifeMs = 50;

/** The limits and the listeners of a `ZmtpReader`. */
export interface ZmtpReaderOptions {
  readonly partBytesMax: number;
  readonly handshakeMsMax: number;
  onMessage(parts: Buffer[]): void;
  /** The peer uses another mechanism or type of socket. */
  onRefusal(reason: string): void;
  /** The connection has ended during its handshake, for any other reason. */
  onBrokenHandshake(): void;
}

/**
 * The PULL end of a connection without encryption, in ZeroMQ's wire protocol ZMTP 3.1 (ZeroMQ RFC 37). It serves the connections that `IpcServer` has
 * accepted, because ZeroMQ cannot take over a connection. `#converse` is the protocol: it yields the number of bytes that it needs next, and is
 * resumed with these bytes. When it returns, the connection ends.
 */
export class ZmtpReader {
  readonly #socket: Socket;
  readonly #options: ZmtpReaderOptions;
  readonly #conversation = this.#converse();
  #state: 'handshake' | 'ready' | 'refused' = 'handshake';
  #step: IteratorResult<number, void>;
  #chunks: Buffer[] = [];
  #bytes = 0;
  #answeredAt = 0;

  constructor(socket: Socket, options: ZmtpReaderOptions) {
    this.#socket = socket;
    this.#options = options;
    socket.setTimeout(options.handshakeMsMax, () => socket.destroy());
    socket.on('data', (chunk: Buffer) => this.#read(chunk));
    socket.on('close', () => this.#state === 'handshake' && options.onBrokenHandshake());
    this.#step = this.#conversation.next();
  }

  #read(chunk: Buffer): void {
    if (this.#step.done) return;
    if (this.#state === 'ready' && performance.now() > this.#answeredAt + signOfLifeMs) this.#pong();
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#step.value) return;
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    let at = 0;
    while (!this.#step.done && at + this.#step.value <= bytes.length) {
      const from = at;
      at += this.#step.value;
      this.#step = this.#conversation.next(bytes.subarray(from, at));
    }
    this.#bytes = bytes.length - at;
    this.#chunks = this.#bytes === 0 ? [] : [bytes.subarray(at)];
    if (this.#step.done) this.#socket.destroy();
  }

  *#converse(): Generator<number, void, Buffer> {
    this.#socket.write(signature);
    const start = yield signature.length;
    if (start[0] !== 0xff || start.readUInt8(10) < 3) return this.#refuse('the peer does not speak ZMTP 3');
    // Read before writing: a peer with another mechanism would otherwise close the connection before it has named that mechanism.
    const rest = yield restOfGreeting.length;
    this.#socket.write(Buffer.concat([restOfGreeting, ready]));
    if (!mechanismOf(rest).equals(mechanismOf(restOfGreeting))) return this.#refuse('Mechanism mismatch');
    for (let parts: Buffer[] = []; ; ) {
      const head = yield 2;
      const flags = head.readUInt8(0);
      const size = flags & flag.long ? Number(Buffer.concat([head, yield 7]).readBigUInt64BE(1)) : head.readUInt8(1);
      if (size > this.#options.partBytesMax) return;
      const body = yield size;
      if (this.#state === 'handshake') {
        if (!(flags & flag.command) || !/^.READY.*Socket-Type\0{3}.PUSH/is.test(body.toString('latin1', 0, 1_024)))
          return this.#refuse('the peer is no PUSH socket');
        this.#state = 'ready';
        this.#socket.setTimeout(0);
      } else if (flags & flag.command) {
        // A ping has a time to live of 2 bytes, and up to 16 bytes that the answer repeats.
        if (body.toString('latin1', 0, 5) === '\x04PING') this.#pong(body.toString('latin1', 7, 23));
      } else {
        if (parts.length < partsMax) parts.push(body);
        if (flags & flag.more) continue;
        this.#options.onMessage(parts);
        parts = [];
      }
    }
  }

  #pong(context = ''): void {
    this.#answeredAt = performance.now();
    if (this.#socket.writable && !this.#socket.writableNeedDrain) this.#socket.write(command(`\x04PONG${context}`));
  }

  #refuse(reason: string): void {
    this.#state = 'refused';
    this.#options.onRefusal(reason);
  }
}
