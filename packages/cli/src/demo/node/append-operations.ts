import type { ServerResponse } from 'node:http';
import { backoff } from '@paxakos/core';
import { type Line, lineBytesMax } from '../../lines-of.ts';
import type { CalculatorOperation } from '../calculator/calculator-operation.ts';
import { parseOperation } from '../calculator/parse-operation.ts';
import { type Answer, errorAnswer, invalidAnswer, outcomeAnswer } from './answer.ts';
import type { DemoNode } from './demo-node.ts';

/** The maximum number of concurrent operations per request. */
const openMax = 1_024;

/** The node retries only for a short time, so that the client can soon try another node. */
const retry = backoff({ elapsedMsMax: 5_000 });

/** Appends one operation and waits until this node has applied it. Never rejects. */
async function appendOperation(node: DemoNode, operation: CalculatorOperation, signal?: AbortSignal): Promise<Answer> {
  try {
    const commit = await node.append(operation, signal === undefined ? { retry } : { retry, signal });
    return outcomeAnswer(operation, await commit.applied());
  } catch (error) {
    return errorAnswer(operation, error);
  }
}

/** Parses a line and appends its operation. */
export function appendLine(
  node: DemoNode,
  line: Line,
  makeId: () => string,
  signal?: AbortSignal,
): Answer | Promise<Answer> {
  if (line === undefined) return invalidAnswer(`it is longer than ${lineBytesMax} bytes`);
  const { operation, reason } = parseOperation(line, makeId);
  return operation === undefined ? invalidAnswer(reason) : appendOperation(node, operation, signal);
}

/**
 * Appends the operation on each line, and writes one line of JSON per answer, in the same order. At most `openMax` operations are
 * outstanding at once. An operation is outstanding until it is committed and the client has read its answer.
 *
 * If the client disconnects, its appends are aborted. The client sends them again, and the copies would otherwise pile up on a slow node.
 */
export async function appendOperations(
  node: DemoNode,
  chunks: AsyncIterable<readonly Line[]>,
  response: ServerResponse,
  { makeId, onAppended }: { readonly makeId: () => string; readonly onAppended: () => void },
): Promise<void> {
  const answers = new OrderedAnswers(response);
  const disconnection = new AbortController();
  response.once('close', () => disconnection.abort());
  let number = 0;
  for await (const lines of chunks) {
    for (const line of lines) {
      number += 1;
      answers.add(number, appendLine(node, line, makeId, disconnection.signal), onAppended);
      if (answers.open >= openMax) await answers.below(openMax);
    }
    if (response.destroyed) return;
  }
  await answers.below(1);
  response.end();
}

interface Slot {
  text: string | undefined;
}

/**
 * Sends the answers in the order of their lines, even if the appends end in a different order. Writes once per turn of the event
 * loop.
 */
class OrderedAnswers {
  readonly #response: ServerResponse;
  #slots: Slot[] = [];
  #isDue = false;
  #isBlocked = false;
  #waiting: { readonly below: number; readonly resolve: () => void } | undefined;

  constructor(response: ServerResponse) {
    this.#response = response;
  }

  get open(): number {
    return this.#slots.length;
  }

  add(line: number, answer: Answer | Promise<Answer>, onAppended: () => void): void {
    const slot: Slot = { text: undefined };
    this.#slots.push(slot);
    const settle = (settled: Answer): void => {
      slot.text = `${JSON.stringify({ line, ...settled })}\n`;
      if (settled.error === undefined) onAppended();
      if (this.#isDue) return;
      this.#isDue = true;
      setImmediate(() => this.#flush());
    };
    if (answer instanceof Promise) void answer.then(settle);
    else settle(answer);
  }

  /** Resolves when fewer than `count` answers are still to be sent. */
  async below(count: number): Promise<void> {
    if (this.#slots.length < count) return;
    await new Promise<void>((resolve) => {
      this.#waiting = { below: count, resolve };
    });
  }

  #flush(): void {
    this.#isDue = false;
    if (this.#isBlocked) return;
    const end = this.#slots.findIndex(({ text }) => text === undefined);
    const done = this.#slots.splice(0, end < 0 ? this.#slots.length : end);
    if (done.length > 0 && !this.#response.destroyed) this.#write(done.map(({ text }) => text).join(''));
    this.#wake();
  }

  /**
   * Writes answers, and pauses the output until `drain` if the client does not read them. Later answers then remain in `#slots`, and once there are
   * `openMax` of them, no more operations are read.
   */
  #write(text: string): void {
    const response = this.#response;
    if (response.write(text)) return;
    this.#isBlocked = true;
    void drained(response).then(() => {
      this.#isBlocked = false;
      this.#flush();
    });
  }

  #wake(): void {
    const waiting = this.#waiting;
    if (waiting === undefined || this.#slots.length >= waiting.below) return;
    this.#waiting = undefined;
    waiting.resolve();
  }
}

export function drained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const go = (): void => {
      response.off('drain', go).off('close', go);
      resolve();
    };
    response.on('drain', go).on('close', go);
  });
}
