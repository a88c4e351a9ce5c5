import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../command-error.ts';
import { type AnsweredOperation, AppendStream } from './append-stream.ts';
import type { Answer } from './node/answer.ts';
import type { NodeProcess } from './node-process.ts';
import type { NumberedOperation, OperationSource } from './operation-source.ts';
import type { ProcessGroup } from './process-group.ts';

/** The maximum number of operations awaiting an answer. */
const openMax = 256;
/** If a node does not answer for this many ms, its operations are sent to other nodes. */
const stallMs = 3_000;
/** The load generator stops with an error if no node answers for this many ms. */
const giveUpMs = 60_000;
const pauseMs = 20;

/** Receives the progress of a load. */
export interface LoadListener {
  onAcknowledged(operation: NumberedOperation, answer: Answer): void;
  /** Called when an operation was refused permanently. */
  onRefused(operation: NumberedOperation, answer: Answer): void;
  /** Called when the load stops using a node. `unanswered` is the number of operations that must be sent again. */
  onMove(from: NodeProcess, reason: string, unanswered: number): void;
}

/**
 * Distributes operations among all nodes, or sends all to a single node if they must stay `inOrder`. If a node fails, the
 * load continues on the others, and uses the failed node again later. Operations without an answer are sent again, with the same
 * id.
 */
export class LoadGenerator {
  readonly #group: ProcessGroup;
  readonly #listener: LoadListener;
  readonly #inOrder: boolean;
  readonly #batches: AsyncIterator<readonly NumberedOperation[]>;
  readonly #done: PromiseWithResolvers<void> = Promise.withResolvers();
  readonly #streams = new Map<NodeProcess, AppendStream>();
  #again: NumberedOperation[] = [];
  #buffer: NumberedOperation[] = [];
  /** The node that the load most recently switched away from. */
  #left: NodeProcess | undefined;
  #isPulling = false;
  #isExhausted = false;
  #isOver = false;
  #answeredAt = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(group: ProcessGroup, { batches, inOrder }: OperationSource, listener: LoadListener) {
    this.#group = group;
    this.#listener = listener;
    this.#inOrder = inOrder;
    this.#batches = batches[Symbol.asyncIterator]();
  }

  /** Resolves when every operation has an answer. */
  async run(): Promise<void> {
    this.#answeredAt = performance.now();
    this.#timer = setInterval(() => this.#check(), 200);
    this.#connect();
    try {
      await this.#done.promise;
    } finally {
      clearInterval(this.#timer);
      this.#isOver = true;
      for (const stream of this.#streams.values()) stream.close('the load is over');
    }
  }

  /** Opens a stream to each ready node that lacks one. If the operations must stay `inOrder`, only one node gets a stream. */
  #connect(): void {
    if (this.#group.isClosed || this.#isOver) return;
    if (!this.#inOrder) for (const node of this.#group.nodes) this.#open(node);
    else if (this.#streams.size === 0) this.#open(this.#group.target(this.#left));
    if (this.#streams.size === 0) this.#connectLater();
    else this.#pump();
  }

  #connectLater(): void {
    void sleep(pauseMs).then(() => this.#connect());
  }

  #open(node: NodeProcess | undefined): void {
    if (node?.client === undefined || this.#streams.has(node)) return;
    const stream = new AppendStream(node.client.url, {
      onAnswers: (answers) => this.#onAnswers(node, answers),
      onEnd: (unanswered, reason) => this.#onEnd(node, unanswered, reason),
    });
    this.#streams.set(node, stream);
  }

  #onAnswers(node: NodeProcess, answers: readonly AnsweredOperation[]): void {
    let failure: Answer | undefined;
    try {
      for (const { operation, answer } of answers) {
        if (answer.error === undefined) this.#listener.onAcknowledged(operation, answer);
        else if (answer.error === 'INVALID' || answer.error === 'ID_TAKEN') this.#listener.onRefused(operation, answer);
        else {
          this.#again.push(operation);
          failure = answer;
          continue;
        }
        this.#answeredAt = performance.now();
      }
    } catch (error) {
      this.#done.reject(error);
    }
    if (failure === undefined) this.#pump();
    else this.#streams.get(node)?.close(`${failure.error}: ${failure.reason}`);
  }

  #onEnd(node: NodeProcess, unanswered: readonly NumberedOperation[], reason: string): void {
    if (this.#isOver) return;
    this.#streams.delete(node);
    this.#left = node;
    this.#again = [...unanswered, ...this.#again];
    if (!this.#group.isClosed) this.#listener.onMove(node, reason, this.#again.length);
    this.#connectLater();
  }

  /** Returns the stream with the fewest unanswered operations, or `undefined` if too many are unanswered across all streams. */
  #stream(): AppendStream | undefined {
    let open = 0;
    let least: AppendStream | undefined;
    for (const stream of this.#streams.values()) {
      open += stream.open;
      if (least === undefined || stream.open < least.open) least = stream;
    }
    return open < openMax ? least : undefined;
  }

  #pump(): void {
    for (let stream = this.#stream(); stream !== undefined; stream = this.#stream()) {
      const operation = this.#again.shift() ?? this.#buffer.pop();
      if (operation === undefined) break;
      stream.send(operation);
    }
    if (this.#buffer.length > 0) return;
    if (!this.#isExhausted) this.#pull();
    else if (this.#isIdle && this.#again.length === 0) this.#done.resolve();
  }

  get #isIdle(): boolean {
    for (const { open } of this.#streams.values()) if (open > 0) return false;
    return true;
  }

  #pull(): void {
    if (this.#isPulling) return;
    this.#isPulling = true;
    this.#batches.next().then(
      ({ done, value }) => {
        this.#isPulling = false;
        if (done === true) this.#isExhausted = true;
        // The batch is reversed, because `pop` is faster than `shift`.
        else this.#buffer = [...value].reverse();
        this.#pump();
      },
      (error: unknown) => this.#done.reject(error),
    );
  }

  #check(): void {
    const now = performance.now();
    // Open the missing streams, because a node that had failed may be ready again.
    this.#connect();
    if (this.#isIdle && this.#again.length === 0) {
      // No operation is awaiting an answer, perhaps because standard input is idle. That time must not count towards `giveUpMs`.
      this.#answeredAt = now;
    } else if (now - this.#answeredAt > giveUpMs) {
      this.#done.reject(new CommandError(`no node has acknowledged anything for a minute: ${this.#group.describe()}`));
    }
    // Close each stream that has waited too long, so that its operations are sent again. If no node answers at all, the cluster may be overloaded, so
    // the limit grows with that silence, and doubles with each retry.
    const limitMs = Math.max(stallMs, (now - this.#answeredAt) / 2);
    for (const stream of this.#streams.values())
      if (stream.waitsMs > limitMs) stream.close(`no answer for ${Math.round(limitMs)} ms`);
  }
}
