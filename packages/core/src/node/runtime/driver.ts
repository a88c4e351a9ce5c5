import type {
  Clock,
  Communicator,
  LogRecord,
  Message,
  NodeInfo,
  Proposal,
  RoundNum,
  RoundRange,
  Sender,
  Storage,
} from '../../contracts/index.ts';
import { encodeRecord } from '../../formats/record.ts';
import { catchUpMs } from '../../plugin-kit/time-limit.ts';
import type { DurableRecord, Effect, Input, Protocol } from '../../protocol/index.ts';
import type { AttemptFailure, ProtocolEvent, Settlement } from '../../protocol/terms/effect.ts';
import type { ChannelListeners } from './channel-listeners.ts';
import { isTransient } from './is-transient.ts';
import type { PaceMeter } from './pace-meter.ts';
import { readHistory } from './read-history.ts';

/** The dependencies of a driver. */
export interface DriverParts {
  readonly protocol: Protocol;
  readonly storage: Storage;
  readonly communicator: Communicator;
  readonly clock: Clock;
  readonly pace: PaceMeter;
  readonly messageEntryBytesMax: number;
  readonly channels: ChannelListeners<NodeInfo>;
  readonly clientChannels: ChannelListeners<Sender>;
  onApply(proposals: Extract<Effect, { type: 'apply' }>['proposals']): void;
  onSettle(key: number, settlement: Settlement): void;
  onReadable(key: number, failure: AttemptFailure | undefined): void;
  onEvent(event: ProtocolEvent): void;
  onSend(message: Message, receivers: readonly NodeInfo[]): void;
  /** Called after each batch of inputs, once all effects have been carried out. */
  onIdle(): void;
  /** Called if the storage cannot read old entries. The node must then store a new snapshot, which replaces the damaged records. */
  onDamage(reason: string): void;
  /** Called if the storage failed or an invariant is broken. */
  onFailure(error: unknown): void;
}

/** Feeds inputs to the protocol, one after another, and carries out their effects in order. */
export class Driver {
  readonly #parts: DriverParts;
  #inputs: Input[] = [];
  /** True while new inputs must wait: during a step, and before `begin`. */
  #running = true;
  #hasBegun = false;
  #halted = false;
  #cancelTimer: (() => void) | undefined;
  #records: LogRecord[] = [];
  #afterWrite: Effect[] = [];
  #ticket = 0;
  /**
   * The number of bytes passed to the storage since the last snapshot. It is set to infinity if stored records are damaged, so
   * that a snapshot is due.
   */
  bytesWritten = 0;
  /** Resolves when the last write to the storage has succeeded or failed. */
  written: Promise<void> = Promise.resolve();
  #serving = 0;
  /**
   * The first round that this node still serves to peers from its storage. After a failed read, it advances past the rounds that could not
   * be read.
   */
  readableFrom: RoundNum = 1;

  constructor(parts: DriverParts) {
    this.#parts = parts;
    parts.communicator.onTransfer((node) => this.feed({ type: 'transfer', node }));
  }

  /** True once `begin` has been called. */
  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** True once the driver ignores all inputs. */
  get halted(): boolean {
    return this.#halted;
  }

  /** Processes the inputs that have arrived so far. From now on, each input is processed immediately. */
  begin(): void {
    this.#hasBegun = true;
    this.#running = false;
    if (this.#inputs.length > 0) this.#run();
  }

  deliver(sender: Sender, message: Message): void {
    if (message.type !== 'channel') return this.feed({ type: 'message', sender, message });
    const { channels, clientChannels, protocol } = this.#parts;
    const { channel, bytes } = message;
    if (clientChannels.has(channel)) {
      if (protocol.messageFilter.admitsClient(sender)) clientChannels.deliver(sender, channel, bytes);
    } else if (protocol.messageFilter.admitsChannel(sender))
      channels.deliver(protocol.nodeOf(sender.id), channel, bytes);
  }

  feed(input: Input): void {
    if (this.#halted) return;
    this.#inputs.push(input);
    if (!this.#running) this.#run();
  }

  /** Carries out effects that are not the result of an input. */
  perform(effects: readonly Effect[]): void {
    this.#guard(() => {
      for (const effect of effects) this.#perform(effect);
    });
    this.#write();
    this.#parts.onIdle();
  }

  /** Makes the driver ignore all further inputs. */
  halt(): void {
    this.#halted = true;
    this.#inputs = [];
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #run(): void {
    const { protocol, clock, pace } = this.#parts;
    this.#running = true;
    this.#guard(() => {
      for (let index = 0; index < this.#inputs.length; index += 1) {
        const now = clock.now();
        if (index === 0) pace.retune(now);
        const effects = protocol.step(this.#inputs[index] as Input, now);
        for (const effect of effects) this.#perform(effect);
      }
    });
    this.#inputs = [];
    this.#write();
    this.#running = false;
    this.#parts.onIdle();
  }

  /** Halts the driver if a step throws. That happens only if the node must not continue. */
  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.halt();
      this.#parts.onFailure(error);
    }
  }

  #perform(effect: Effect): void {
    switch (effect.type) {
      case 'persist':
        return this.#persist(effect.ticket, effect.records, effect.then);
      case 'send':
        this.#parts.onSend(effect.message, effect.to);
        return this.#parts.communicator.send(effect.to, effect.message);
      case 'apply':
        return this.#parts.onApply(effect.proposals);
      case 'serve':
        return this.#serve(effect);
      case 'settle':
        return this.#parts.onSettle(effect.key, effect.settlement);
      case 'readable':
        return this.#parts.onReadable(effect.key, effect.failure);
      case 'emit':
        return this.#parts.onEvent(effect.event);
      case 'join':
        return this.#parts.communicator.setCluster(effect.cluster);
      case 'wakeAt':
        return this.#wakeAt(effect.at);
    }
  }

  /**
   * Feeds the input `time` to the protocol at the time `at`. That input makes the protocol check its timeouts for disks and peers. If the event loop
   * was blocked, their answers may be waiting unread. So a late timer delays the input a little longer, until those answers have been read.
   */
  #wakeAt(at: number): void {
    this.#cancelTimer?.();
    const { clock } = this.#parts;
    const now = clock.now();
    const wake = (): void => this.feed({ type: 'time' });
    this.#cancelTimer = clock.after(Math.max(0, at - now), () => {
      const waitMs = catchUpMs(clock.now() - Math.max(at, now));
      if (waitMs === 0) wake();
      else this.#cancelTimer = clock.after(waitMs, wake);
    });
  }

  #persist(ticket: number, records: readonly DurableRecord[], then: readonly Effect[]): void {
    for (const record of records) {
      const encoded = encodeRecord(record);
      for (const part of encoded.parts) this.bytesWritten += part.length;
      this.#records.push(encoded);
    }
    for (const effect of then) this.#afterWrite.push(effect);
    this.#ticket = ticket;
  }

  /** Writes all new records at once. Once they are durable, carries out the effects that were waiting for them. */
  #write(): void {
    const ticket = this.#ticket;
    if (ticket === 0) return;
    const records = this.#records;
    const afterWrite = this.#afterWrite;
    this.#records = [];
    this.#afterWrite = [];
    this.#ticket = 0;
    if (records.length > 0) this.#parts.pace.noteWrite(ticket);
    // The function is async, so that an error that the storage throws synchronously also becomes a rejection.
    const append = async (): Promise<void> => this.#parts.storage.append(records);
    this.written = append().then(
      () => this.#durable(ticket, afterWrite),
      (error: unknown) => this.#failed(error),
    );
  }

  #durable(ticket: number, afterWrite: readonly Effect[]): void {
    if (this.#halted) return;
    this.#parts.pace.noteDurable(ticket);
    this.#guard(() => {
      for (const effect of afterWrite) this.#perform(effect);
    });
    this.feed({ type: 'persisted', ticket });
  }

  #failed(error: unknown): void {
    if (this.#halted) return;
    this.halt();
    this.#parts.onFailure(error);
  }

  #reportDamage({ from, to }: RoundRange, error: unknown): void {
    const what = `the entries of rounds ${from} to ${to} cannot be read from the storage`;
    // The damaged records might prevent the storage from reopening, so a snapshot must replace them soon.
    this.bytesWritten = Number.POSITIVE_INFINITY;
    this.#parts.onDamage(`${what}, so peers must get them from other nodes: ${String(error)}`);
  }

  #serve({ to, rounds, committed }: Extract<Effect, { type: 'serve' }>): void {
    const { clock, communicator, messageEntryBytesMax, storage } = this.#parts;
    // Limits concurrent storage reads, because a peer may repeat its requests.
    if (this.#serving >= 4) return;
    this.#serving += 1;
    const answer = (entries: readonly Proposal[], retained: RoundNum): void => {
      if (this.#halted) return;
      if (entries.length > 0) communicator.send([to], { type: 'entries', entries, committed });
      else communicator.send([to], { type: 'progress', committed, retained, reply: false, partial: true });
    };
    readHistory(storage, rounds, messageEntryBytesMax, clock)
      .then(
        (entries) => answer(entries, rounds.from + 1),
        (error: unknown) => {
          // The entries are not damaged, so keep offering them. Without an answer, the peer asks again, or asks another node.
          if (isTransient(error)) return;
          // The error is not fatal: this node does not need these entries itself, and the peer can get them from another node.
          const isKnown = rounds.to < this.readableFrom;
          this.readableFrom = Math.max(this.readableFrom, rounds.to + 1);
          answer([], this.readableFrom);
          if (!this.#halted && !isKnown) this.#reportDamage(rounds, error);
        },
      )
      .finally(() => {
        this.#serving -= 1;
      });
  }
}
