import { type ClientRequest, request } from 'node:http';
import { LineSplitter } from '../lines-of.ts';
import type { Answer } from './node/answer.ts';
import type { NumberedOperation } from './operation-source.ts';

/** An operation with its answer. */
export interface AnsweredOperation {
  readonly operation: NumberedOperation;
  /** The time when the operation was sent, as returned by `performance.now()`. */
  readonly sentAt: number;
  readonly answer: Answer;
}

/** Receives the answers of a stream. */
export interface AppendStreamListener {
  /** Called with each batch of answers. Answers arrive in the order in which the operations were sent. */
  onAnswers(answers: readonly AnsweredOperation[]): void;
  /** Called when the stream has ended. Operations without an answer may have taken effect. */
  onEnd(unanswered: readonly NumberedOperation[], reason: string): void;
}

/** A single HTTP request that sends operations to a node, line by line. Answers can arrive while the request is still being sent. */
export class AppendStream {
  readonly #request: ClientRequest;
  readonly #listener: AppendStreamListener;
  readonly #splitter = new LineSplitter();
  #open: Omit<AnsweredOperation, 'answer'>[] = [];
  #heardAt = 0;
  #ended = false;
  #batch = '';

  constructor(url: string, listener: AppendStreamListener) {
    this.#listener = listener;
    this.#request = request(
      `${url}/append`,
      { method: 'POST', agent: false, headers: { 'content-type': 'application/x-ndjson' } },
      (response) => {
        if (response.statusCode !== 200) this.close(`the node returned ${response.statusCode}`);
        response.on('data', (chunk: Buffer) => this.#take(chunk));
        response.on('error', (error) => this.close(error.message));
        response.on('close', () => this.close('the connection was closed'));
      },
    );
    this.#request.on('error', (error) => this.close(error.message));
    this.#request.on('close', () => this.close('the connection was closed'));
    this.#request.flushHeaders();
  }

  /** The number of operations without an answer. */
  get open(): number {
    return this.#open.length;
  }

  /** The time the node has gone without answering, in milliseconds; 0 if no operation is waiting for an answer. */
  get waitsMs(): number {
    const [oldest] = this.#open;
    return oldest === undefined ? 0 : performance.now() - Math.max(oldest.sentAt, this.#heardAt);
  }

  /** Sends an operation. All operations from one turn of the event loop are sent in a single write. */
  send(operation: NumberedOperation): void {
    const { id, type, value } = operation;
    this.#open.push({ operation, sentAt: performance.now() });
    if (this.#batch === '') setImmediate(() => this.#flush());
    this.#batch += `${JSON.stringify({ id, type, value })}\n`;
  }

  #flush(): void {
    if (!this.#ended) this.#request.write(this.#batch);
    this.#batch = '';
  }

  #take(chunk: Buffer): void {
    if (this.#ended) return;
    const lines = this.#splitter.push(chunk);
    this.#heardAt = performance.now();
    const answers = this.#open.splice(0, lines.length).map((sent, index) => {
      const answer = JSON.parse(lines[index] ?? '{}') as Answer;
      return { ...sent, answer };
    });
    this.#listener.onAnswers(answers);
  }

  /** Ends the stream, and passes the unanswered operations to `onEnd`. */
  close(reason: string): void {
    if (this.#ended) return;
    this.#ended = true;
    const unanswered = this.#open.map(({ operation }) => operation);
    this.#open = [];
    this.#request.destroy();
    this.#listener.onEnd(unanswered, reason);
  }
}
