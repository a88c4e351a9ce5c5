import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { clusterBytesMax } from '../bytes/byte-writer.ts';
import { isText } from '../bytes/utf8.ts';
import { ValueCache } from '../bytes/value-cache.ts';
import type {
  Clock,
  ClusterId,
  Communicator,
  CommunicatorTrouble,
  LifeId,
  Message,
  NodeId,
  NodeInfo,
  Sender,
  Transport,
} from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import { decodeMessage } from '../formats/message.ts';
import { realTime } from '../platform/real-time.ts';
import { BlockExchange } from './blocks/block-exchange.ts';
import { BlockReader } from './blocks/block-reader.ts';
import {
  checksumBytes,
  type FrameHeads,
  type FrameOrigin,
  frameHeads,
  messagesMax,
  openFrame,
  sealFrame,
} from './frame.ts';
import { FrameBatch, type FrameSettings, frameBytesMin } from './frame-batch.ts';
import { Reassembly } from './reassembly.ts';
import { TroubleCounter } from './trouble-counter.ts';

/** The options of `overTransport`. */
export interface OverTransportOptions {
  /** The name of the cluster: 1 to 255 bytes of UTF-8. Frames from a cluster with a different name are refused. */
  readonly cluster: string;
  /**
   * The clock that times the requests for parts of large blocks. It paces the requests, and determines when a lost part is requested again.
   * @defaultValue no clock; a lost part is requested again after the peer has repeated the message twice
   */
  readonly clock?: Clock;
  /**
   * The longest message that is sent or accepted, in bytes.
   * @defaultValue 64 MiB
   */
  readonly messageBytesMax?: number;
  /**
   * The maximum total size, in bytes, of the messages being reassembled from several frames. Incomplete messages with blocks of at least
   * 128 KiB have a separate limit of the same size. The value must be at least three times `messageBytesMax`.
   * @defaultValue four times `messageBytesMax`
   */
  readonly reassemblyBytesMax?: number;
  /**
   * Schedules a flush, which sends all messages collected since the previous flush.
   * @defaultValue `queueMicrotask`, which flushes right after the current synchronous code
   */
  readonly defer?: (flush: () => void) => void;
}

/**
 * Creates a communicator over any transport. It encodes messages in a binary format, with the cluster, the sender and a checksum.
 * Short messages that are sent to the same receivers in one synchronous step share a frame. A message that is longer than a frame is
 * split into chunks.
 *
 * A block of at least 128 KiB, such as a large entry, is not sent with its message. Unless the receiver already has the block, it requests
 * the block in small parts, as fast as the link can carry them. Other messages are hardly delayed, and may overtake the message to which
 * the block belongs.
 *
 * The bytes from a peer are copied once and checked completely. If they are invalid, they are dropped and reported as `refused`
 * trouble. They never make the communicator throw. Messages to the same set of receivers are sent in order, but those with large
 * blocks can arrive late. Messages to different sets can overtake one another.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid.
 */
export function overTransport(transport: Transport, options: OverTransportOptions): Communicator {
  return new TransportCommunicator(transport, options);
}

/** The maximum number of unused batches that are kept for reuse. */
const idleBatchesMax = 16;

class TransportCommunicator implements Communicator {
  readonly isInMemory: boolean;
  readonly #transport: Transport;
  readonly #cluster: string;
  readonly #messageBytesMax: number;
  readonly #defer: (flush: () => void) => void;
  readonly #reassembly: Reassembly;
  readonly #listeners: ((trouble: CommunicatorTrouble) => void)[] = [];
  readonly #troubles: TroubleCounter;
  readonly #frameReader: ByteReader;
  readonly #messageReader: BlockReader;
  readonly #blocks: BlockExchange;
  readonly #flush: () => void = () => this.#flushNow();
  #self: NodeInfo | undefined;
  #settings: (FrameSettings & { heads: FrameHeads }) | undefined;
  #origin: FrameOrigin | undefined;
  #deliver: (sender: Sender, message: Message) => void = () => {};
  #onTransfer: (peer: NodeId) => void = () => {};
  #batches: FrameBatch[] = [];
  #idleBatches: FrameBatch[] = [];
  #isFlushDue = false;
  #closing: Promise<void> | undefined;

  constructor(transport: Transport, options: OverTransportOptions) {
    const { clock, cluster, messageBytesMax, reassemblyBytesMax } = checkedOptions(options);
    this.#transport = transport;
    this.isInMemory = transport.isInMemory === true;
    this.#cluster = cluster;
    this.#messageBytesMax = messageBytesMax;
    this.#defer = options.defer ?? realTime.queueMicrotask;
    this.#troubles = new TroubleCounter((trouble) => this.#report(trouble));
    this.#reassembly = new Reassembly({ messageBytesMax, reassemblyBytesMax }, (sender) =>
      this.#troubles.count('refused', 'an incomplete message was discarded', sender),
    );
    this.#blocks = new BlockExchange({
      clock,
      incomingBytesMax: reassemblyBytesMax,
      bodyBytesMax: () => this.#bodyBytesMax,
      send: (receiver, kind, body) => this.#sendBody(receiver, kind, body),
      deliver: (sender, message) => this.#deliverFrom(sender, message),
      onTransfer: (peer) => this.#onTransfer(peer),
      onGivenUp: (peer, reason) => this.#troubles.count('refused', reason, peer),
    });
    const cache = new ValueCache();
    this.#frameReader = new ByteReader(undefined, cache);
    this.#messageReader = new BlockReader(this.#blocks.store, cache);
    transport.onTrouble?.((trouble) => this.#report(trouble));
  }

  async open(
    self: NodeInfo,
    life: LifeId,
    deliver: (sender: Sender, message: Message) => void,
    version = 1,
  ): Promise<void> {
    if (this.#self !== undefined)
      throw new InvalidError('communicator', undefined, 'create a new one', 'has already been opened');
    const origin: FrameOrigin = { name: this.#cluster, cluster: undefined, sender: self.id, life, version };
    const heads = frameHeads(origin);
    const least = frameBytesMin(heads);
    let sequence = 0;
    this.#self = self;
    this.#deliver = deliver;
    const transport = this.#transport;
    await transport.open(self, (frame, proven) => this.#receive(frame, proven), this.#cluster);
    const { frameBytesMax } = transport;
    if (!(frameBytesMax >= least)) {
      await transport.close();
      throw new InvalidError('frameBytesMax', frameBytesMax, `use a transport with frames of ${least} bytes or more`);
    }
    this.#origin = origin;
    this.#settings = {
      heads,
      blocks: this.#blocks.store,
      messageBytesMax: this.#messageBytesMax,
      nextSequence: () => ++sequence,
      // The transport's limit may become lower when it reconnects to a different server. Never go below `least`, the size that the headers need. If
      // the transport's limit is even lower, the transport drops the frames that are too long.
      get frameBytesMax() {
        return Math.max(least, transport.frameBytesMax);
      },
    };
  }

  setCluster(cluster: ClusterId): void {
    if (this.#settings === undefined || this.#origin === undefined) return;
    // The messages that are already waiting are sent first, so that their frames keep the earlier cluster id.
    this.#flushNow();
    this.#origin = { ...this.#origin, cluster };
    this.#settings.heads = frameHeads(this.#origin);
  }

  send(receivers: readonly NodeInfo[], message: Message): void {
    if (this.#settings === undefined || this.#closing !== undefined) return;
    const others = this.#othersAmong(receivers);
    if (others.length === 0) return;
    try {
      this.#batchFor(others, this.#settings).add(message);
    } catch (error) {
      this.#troubles.count('dropped', 'a message could not be sent', undefined, `${message.type}: ${String(error)}`);
    }
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    this.#defer(this.#flush);
  }

  onTrouble(listener: (trouble: CommunicatorTrouble) => void): void {
    this.#listeners.push(listener);
  }

  onTransfer(listener: (peer: NodeId) => void): void {
    this.#onTransfer = listener;
  }

  afterTransfers(peer: NodeId, callback: () => void): void {
    this.#blocks.afterTransfers(peer, callback);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#flushNow();
    this.#deliver = () => {};
    this.#blocks.close();
    await this.#transport.close();
  }

  #othersAmong(receivers: readonly NodeInfo[]): readonly NodeInfo[] {
    const self = (this.#self as NodeInfo).id;
    for (const receiver of receivers) {
      if (receiver.id === self) return receivers.filter(({ id }) => id !== self);
    }
    return receivers;
  }

  #batchFor(receivers: readonly NodeInfo[], settings: FrameSettings): FrameBatch {
    for (const batch of this.#batches) {
      if (batch.isFor(receivers)) return batch;
    }
    const batch = this.#idleBatches.pop() ?? new FrameBatch(settings);
    batch.address(receivers);
    this.#blocks.noteReceivers(receivers);
    this.#batches.push(batch);
    return batch;
  }

  #flushNow(): void {
    this.#isFlushDue = false;
    const batches = this.#batches;
    this.#batches = [];
    for (const batch of batches) {
      for (const frame of batch.take()) this.#sendFrame(batch.receivers, frame);
      if (this.#idleBatches.length < idleBatchesMax) this.#idleBatches.push(batch);
    }
  }

  get #bodyBytesMax(): number {
    // Frames may arrive while the transport is still opening, before its frame size is known.
    if (this.#settings === undefined) return Number.MAX_SAFE_INTEGER;
    const { frameBytesMax, heads } = this.#settings;
    return frameBytesMax - heads.part.length - checksumBytes;
  }

  #sendBody(receiver: NodeInfo, kind: 'requests' | 'part', body: Uint8Array): void {
    if (this.#settings !== undefined) this.#sendFrame([receiver], sealFrame(this.#settings.heads[kind], body));
  }

  #sendFrame(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    try {
      this.#transport.send(receivers, frame);
    } catch (error) {
      this.#troubles.count('dropped', 'the transport threw an error', undefined, String(error));
    }
  }

  /**
   * Receives a frame from the transport. Never throws, whatever the frame contains. If the transport has authenticated the sender,
   * `proven` is the sender's id.
   */
  #receive(frame: Uint8Array, proven: NodeId | undefined): void {
    if (this.#closing !== undefined) return;
    let peer = proven;
    try {
      const { name, sender: named, kind } = openFrame(this.#frameReader, frame);
      const sender: Sender = proven === undefined ? named : { ...named, isProven: true };
      peer = sender.id;
      if (name !== this.#cluster) {
        const names = `it is ${JSON.stringify(name)}, and not ${JSON.stringify(this.#cluster)}`;
        throw new MalformedError(
          "the sender's cluster has a different name",
          `${names}: give all nodes the same cluster option`,
        );
      }
      if (peer === this.#self?.id) throw new MalformedError('the sender has the id of this node');
      if (proven !== undefined && peer !== proven) throw new MalformedError('the sender is not the owner of the key');
      if (kind === 'part') return this.#blocks.take(sender, this.#frameReader);
      if (kind === 'requests') return this.#blocks.answer(peer, this.#frameReader);
      // The frame is copied, because the transport may reuse its memory (H62). For a `Buffer`, `slice` would return a view instead.
      const own = new Uint8Array(frame);
      this.#frameReader.open(own, this.#frameReader.at, own.length - checksumBytes);
      if (kind === 'messages') this.#takeMessages(sender, own);
      else this.#takeChunk(sender);
    } catch (error) {
      this.#refuse(error, peer);
    }
  }

  /** Checks the lengths of all messages, and only then delivers the first one. */
  #takeMessages(sender: Sender, own: Uint8Array): void {
    const reader = this.#frameReader;
    const bounds: number[] = [];
    while (reader.remaining > 0) {
      if (bounds.length === messagesMax * 2) throw new MalformedError('the frame holds too many messages');
      const length = reader.u32();
      const start = reader.take(length);
      bounds.push(start, start + length);
    }
    for (let at = 0; at < bounds.length; at += 2) this.#deliverFrom(sender, own, bounds[at], bounds[at + 1]);
  }

  #takeChunk(sender: Sender): void {
    const reader = this.#frameReader;
    const chunk = {
      sequence: reader.varint(),
      messageBytes: reader.varint(),
      checksum: reader.u32(),
      offset: reader.varint(),
      bytes: reader.raw(reader.remaining),
    };
    const whole = this.#reassembly.add(sender.id, chunk);
    if (whole !== undefined) this.#deliverFrom(sender, whole);
  }

  /**
   * Decodes and delivers a message. If the message is malformed, only the message is refused, not its frame, because a newer peer
   * may send types that this version does not know.
   *
   * A decoded message can take a hundred times as much memory as its encoded form. The next message is therefore only decoded once the node
   * has handled this one (H67).
   */
  #deliverFrom(sender: Sender, bytes: Uint8Array, from = 0, to: number = bytes.length): void {
    if (to - from > this.#messageBytesMax)
      return this.#refuse(new MalformedError('it is too long'), sender.id, 'message');
    let message: Message;
    try {
      this.#messageReader.open(bytes, from, to);
      message = decodeMessage(this.#messageReader);
    } catch (error) {
      const { missing } = this.#messageReader;
      if (missing === undefined) return this.#refuse(error, sender.id, 'message');
      if (missing.length > this.#messageBytesMax)
        return this.#refuse(new MalformedError('it is too long'), sender.id, 'message');
      return this.#blocks.await(sender, bytes.slice(from, to), missing);
    }
    try {
      this.#deliver(sender, message);
    } catch (error) {
      this.#troubles.count('refused', 'the node threw an error', sender.id, String(error));
    }
  }

  #refuse(error: unknown, peer: string | undefined, what: 'frame' | 'message' = 'frame'): void {
    const isExpected = error instanceof MalformedError;
    const reason = isExpected ? `a ${what} was refused: ${error.message}` : `a ${what} was refused`;
    this.#troubles.count('refused', reason, peer, isExpected ? error.detail : String(error));
  }

  #report(trouble: CommunicatorTrouble): void {
    for (const listener of this.#listeners) {
      try {
        listener(trouble);
      } catch {
        // A listener that throws must not affect the transport or the other listeners.
      }
    }
  }
}

const stoppedClock: Clock = { now: () => 0, after: () => () => {} };

function checkedOptions(options: OverTransportOptions): Required<Omit<OverTransportOptions, 'defer'>> {
  const { clock = stoppedClock, cluster, messageBytesMax = 64 * 1_024 * 1_024 } = options;
  const { reassemblyBytesMax = 4 * messageBytesMax } = options;
  if (!isText(cluster, clusterBytesMax))
    throw new InvalidError('cluster', cluster, `pass a name of 1 to ${clusterBytesMax} bytes`);
  if (!Number.isInteger(messageBytesMax) || messageBytesMax < 1_024 || messageBytesMax > 0xffffffff) {
    throw new InvalidError('messageBytesMax', messageBytesMax, 'pass an integer from 1,024 to 2^32 - 1');
  }
  if (!Number.isSafeInteger(reassemblyBytesMax) || reassemblyBytesMax < 3 * messageBytesMax) {
    throw new InvalidError(
      'reassemblyBytesMax',
      reassemblyBytesMax,
      'pass an integer that is at least 3 times messageBytesMax',
    );
  }
  return { clock, cluster, messageBytesMax, reassemblyBytesMax };
}
