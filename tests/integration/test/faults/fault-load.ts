import { setMaxListeners } from 'node:events';
import { Agent, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Acknowledgement, Answer } from '@paxakos/cli/internal';
import { livenessMs } from '@paxakos/testing';
import type { FaultNode } from './fault-node.ts';

/** The options of a load. */
export interface LoadOptions {
  /** The maximum number of operations that wait for an answer at the same time. Default: 8. */
  readonly openMax?: number;
  /** The pause after each answer, in ms, so that several tests fit on a machine. Default: 20. */
  readonly pauseMs?: number;
  /**
   * The length of the ids, in characters. A long id is the only way to make an operation large. Default: as short as possible.
   */
  readonly idLength?: number;
}

/** The time without an answer after which the load tries the next node: its initial value and its maximum. */
const timeoutMsMin = 2_000;
const timeoutMsMax = 16_000;
const retryMs = 20;
/** For this long after a wait for progress, the load keeps its rate, so that the next fault strikes a busy cluster. */
const busyMs = 500;
/** After that, it pauses this many times as long. A fault lasts for seconds, in which a full load would take the processors from other tests. */
const calmFactor = 16;

/** One acknowledgement: the number of its operation, the node that answered, the time of the answer, and how long it took. */
interface Answered {
  readonly number: number;
  readonly node: FaultNode;
  readonly at: number;
  readonly tookMs: number;
}

/**
 * Appends constantly, over HTTP, on one node. If that node fails or does not answer, the load sends all open operations to the
 * next node, with the same ids. Each consecutive timeout is twice as long as the one before, so that a slow machine does not
 * always look like a dead node. Remembers every acknowledgement and its time.
 */
export class FaultLoad {
  readonly #nodes: readonly FaultNode[];
  readonly #options: Required<LoadOptions>;
  readonly #agent = new Agent({ keepAlive: true });
  readonly #stopping = new AbortController();
  readonly #workers: Promise<void>[] = [];
  readonly #answered: Answered[] = [];
  #target = 0;
  #count = 0;
  #timeoutMs = timeoutMsMin;
  #busyUntil = 0;
  readonly acknowledged: Map<string, Acknowledgement> = new Map();
  /** The wrong answers so far. A test fails if there are any. */
  readonly faults: string[] = [];
  /** The reasons why the load moved from one node to another. */
  readonly moves: string[] = [];

  constructor(nodes: readonly FaultNode[], { openMax = 8, pauseMs = 20, idLength = 1 }: LoadOptions = {}) {
    this.#nodes = nodes;
    setMaxListeners(0, this.#stopping.signal);
    this.#options = { openMax, pauseMs, idLength };
  }

  start(): void {
    for (let index = 0; index < this.#options.openMax; index += 1) this.#workers.push(this.#work());
  }

  /** Ends the load. The outcome of unanswered operations stays unknown. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#workers);
    this.#agent.destroy();
  }

  /** The node to which the load is sent now. */
  get target(): FaultNode {
    return this.#nodes[this.#target] as FaultNode;
  }

  /** Sends the load to this node from now on. */
  aim(node: FaultNode): void {
    this.#target = this.#nodes.indexOf(node);
  }

  /**
   * Waits until `count` operations that are sent from now on are acknowledged. Resolves to the time that this took, in ms.
   * Rejects after `msMax`. If `at` is given, only the answers from that node count.
   */
  async progress({ count = 20, msMax = livenessMs, at }: ProgressOptions = {}): Promise<number> {
    const from = performance.now();
    const [last, seen] = [this.#count, this.#answered.length];
    for (;;) {
      this.#busyUntil = performance.now() + busyMs;
      const fresh = this.#answered
        .slice(seen)
        .filter(({ number, node }) => number > last && (at === undefined || node === at)).length;
      const ms = Math.round(performance.now() - from);
      if (fresh >= count) return ms;
      const why = this.moves.slice(-3).join('; ');
      if (ms > msMax) throw new Error(`${fresh} of ${count} new operations acknowledged after ${ms} ms: ${why}`);
      // The load may have moved to another node in the meantime.
      if (at !== undefined) this.aim(at);
      await sleep(5);
    }
  }

  /** Returns the nodes that acknowledged operations sent after `from`. */
  acknowledgersSince(from: number): ReadonlySet<FaultNode> {
    return new Set(this.#sentSince(from).map(({ node }) => node));
  }

  /** Returns the number of acknowledgements per second after `from`. */
  rateSince(from: number): number {
    return Math.round((this.#since(from).length * 1_000) / (performance.now() - from));
  }

  /** Returns the shortest time to an acknowledgement, in ms, among the operations sent after `from`. */
  fastestSince(from: number): number {
    return Math.round(Math.min(...this.#sentSince(from).map(({ tookMs }) => tookMs)));
  }

  /** Returns the longest time without an acknowledgement after `from`, in ms. */
  longestGap(from: number): number {
    const times = [from, ...this.#since(from), performance.now()];
    return Math.round(Math.max(...times.slice(1).map((time, index) => time - (times[index] ?? 0))));
  }

  #since(from: number): number[] {
    return this.#answered.filter(({ at }) => at > from).map(({ at }) => at);
  }

  #sentSince(from: number): Answered[] {
    return this.#answered.filter(({ at, tookMs }) => at - tookMs > from);
  }

  async #work(): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      this.#count += 1;
      await this.#append(this.#count);
      const pauseMs = this.#options.pauseMs * (performance.now() < this.#busyUntil ? 1 : calmFactor);
      await sleep(pauseMs, undefined, { signal }).catch(() => {});
    }
  }

  async #append(number: number): Promise<void> {
    const id = `${number}-`.padEnd(this.#options.idLength, 'x');
    const body = JSON.stringify({ id, type: number % 2 === 0 ? 'add' : 'sub', value: number % 1_000 });
    const sentAt = performance.now();
    while (!this.#stopping.signal.aborted) {
      const target = this.#target;
      const node = this.target;
      const answer = await this.#ask(node, body);
      if (answer.error === undefined) return this.#acknowledge({ number, node, sentAt }, id, answer);
      if (answer.error === 'INVALID' || answer.error === 'ID_TAKEN')
        this.faults.push(`${id}: ${JSON.stringify(answer)}`);
      // All workers move together, so that the nodes do not take the leadership from one another.
      if (target === this.#target) {
        this.moves.push(`${node.id}: ${answer.error} ${answer.reason}`);
        this.#target = (target + 1) % this.#nodes.length;
        if (answer.error === 'SILENT') this.#timeoutMs = Math.min(timeoutMsMax, this.#timeoutMs * 2);
      }
      await sleep(retryMs);
    }
  }

  #acknowledge(sent: { number: number; node: FaultNode; sentAt: number }, id: string, { round, value }: Answer): void {
    if (round === undefined || value === undefined) this.faults.push(`the answer to ${id} lacks its round or value`);
    else this.acknowledged.set(id, { round, value });
    const at = performance.now();
    this.#timeoutMs = timeoutMsMin;
    this.#answered.push({ number: sent.number, node: sent.node, at, tookMs: at - sent.sentAt });
  }

  #ask({ client }: FaultNode, body: string): Promise<Answer> {
    if (client === undefined) return Promise.resolve({ error: 'DOWN', reason: 'no process' });
    const timeoutMs = this.#timeoutMs;
    return new Promise((resolve) => {
      const late = AbortSignal.timeout(timeoutMs);
      const fail = (error: Error): void =>
        resolve(
          late.aborted
            ? { error: 'SILENT', reason: `no answer for ${timeoutMs} ms` }
            : { error: 'UNREACHABLE', reason: error.message },
        );
      const signal = AbortSignal.any([late, this.#stopping.signal]);
      const outgoing = request(`${client.url}/append`, { method: 'POST', agent: this.#agent, signal }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
        });
        response.on('error', fail).on('close', () => fail(new Error('the answer is incomplete')));
        response.on('end', () => resolve(JSON.parse(text) as Answer));
      });
      outgoing.on('error', fail).end(body);
    });
  }
}

/** The conditions under which `FaultLoad.progress` resolves. */
export interface ProgressOptions {
  /** The number of acknowledgements. Default: 20. */
  readonly count?: number;
  /** The longest wait, in ms. Default: `livenessMs`. */
  readonly msMax?: number;
  /** Counts only the answers from this node, and sends the load there. */
  readonly at?: FaultNode;
}
