import { Agent, type IncomingMessage, type RequestOptions, request } from 'node:http';
import type { CalculatorOperation } from './calculator/calculator-operation.ts';
import type { Answer } from './node/answer.ts';
import type { NodeStatus } from './node/node-status.ts';

/** An HTTP client for one node. */
export class NodeClient {
  readonly url: string;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 2 });

  constructor(url: string) {
    this.url = url;
  }

  async status(timeoutMs = 5_000): Promise<NodeStatus> {
    return JSON.parse(String(await this.#send('/status', { signal: AbortSignal.timeout(timeoutMs) })));
  }

  /** Resolves to the bytes of the whole state. */
  state(timeoutMs = 120_000): Promise<Buffer> {
    return this.#send('/state', { signal: AbortSignal.timeout(timeoutMs) });
  }

  /** Appends one operation over a separate connection. Rejects if the append fails. */
  async append(operation: CalculatorOperation): Promise<Answer> {
    const options = { method: 'POST', agent: false, headers: { 'content-type': 'application/json' } };
    return JSON.parse(String(await this.#send('/append', options, JSON.stringify(operation))));
  }

  close(): void {
    this.#agent.destroy();
  }

  async #send(path: string, options: RequestOptions, body?: string): Promise<Buffer> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`${this.url}${path}`, { agent: this.#agent, ...options }, resolve)
        .on('error', reject)
        .end(body);
    });
    const bytes = Buffer.concat(await response.toArray());
    if (response.statusCode === 200) return bytes;
    throw new Error(`${path} returned ${response.statusCode}: ${bytes.toString('utf8', 0, 300)}`);
  }
}
