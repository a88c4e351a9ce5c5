import type { OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';
import { mountRemedy } from './exchange.ts';
import { jsonOf } from './json.ts';

/** The connection is closed if the client reads nothing for this many milliseconds, unless the route calls `waitAsAsked`. */
const stalledMs = 30_000;
const stalledMsMax = 86_400_000;

const safeHeaders: OutgoingHttpHeaders = {
  // Without `no-transform`, a compressing proxy holds the lines of a stream back.
  'cache-control': 'no-store, no-transform',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
};

/** The answer to one request. */
export class Reply {
  readonly #response: ServerResponse;
  #hasLines = false;
  #stalledMs = stalledMs;

  constructor(response: ServerResponse) {
    this.#response = response;
    if (this.hasBegun) return;
    // Preset an error status, which `begin` replaces. A framework may end the response before the route has answered. With its default status of 200,
    // a failing probe would then pass.
    response.statusCode = 500;
    response.setHeader('paxakos-remedy', mountRemedy);
  }

  get hasBegun(): boolean {
    return this.#response.headersSent;
  }

  /** Waits for a client that reads nothing for as long as its header `paxakos-pause-ms` says, but at most a day. */
  waitAsAsked(): void {
    const askedMs = Number(this.#response.req.headers['paxakos-pause-ms']);
    if (!(askedMs > stalledMs)) return;
    this.#stalledMs = Math.min(askedMs, stalledMsMax);
    // The server's own limit for an idle connection applies to the end of the answer.
    this.#response.setTimeout(this.#stalledMs);
  }

  begin(type: string, headers: OutgoingHttpHeaders = {}, status = 200): void {
    this.#response.removeHeader('paxakos-remedy');
    this.#response.writeHead(status, { ...safeHeaders, 'content-type': type, ...headers });
  }

  text(status: number, type: string, text: string, headers: OutgoingHttpHeaders = {}): void {
    this.begin(type, { 'content-length': Buffer.byteLength(text), ...headers }, status);
    this.#response.end(text);
  }

  json(status: number, body: object, headers?: OutgoingHttpHeaders): void {
    this.text(status, 'application/json; charset=utf-8', `${jsonOf(body)}\n`, headers);
  }

  /** Sends one line of a stream. Resolves once the connection can take more, or has closed. */
  line(line: object): Promise<void> {
    if (!this.hasBegun) this.begin('application/x-ndjson', { 'x-accel-buffering': 'no' });
    this.#hasLines = true;
    return this.write(`${jsonOf(line)}\n`);
  }

  async write(chunk: string | Uint8Array): Promise<void> {
    const response = this.#response;
    if (response.writableEnded || response.destroyed || response.write(chunk)) return;
    await new Promise<void>((resolve) => {
      const limit = new TimeLimit(realTimers, this.#stalledMs, () => response.destroy());
      const end = (): void => {
        limit.cancel();
        response.off('drain', end).off('close', end);
        resolve();
      };
      response.on('drain', end).on('close', end);
    });
  }

  end(): void {
    if (!this.#response.writableEnded) this.#response.end();
  }

  /**
   * Ends a stream that has failed. A stream of JSON lines ends with `lastLine`. A binary stream cannot carry such a line, so its connection is
   * destroyed, and the client does not take the data for complete. Only a client that asks for trailers gets the line as the trailer `paxakos-error`.
   */
  breakOff(lastLine: object): void {
    const response = this.#response;
    if (response.writableEnded) return;
    if (this.#hasLines) return void response.end(`${JSON.stringify(lastLine)}\n`);
    if (response.req.headers['paxakos-trailers'] !== 'true' || !response.chunkedEncoding)
      return void response.destroy();
    response.addTrailers({ 'paxakos-error': Buffer.from(JSON.stringify(lastLine)).toString('base64') });
    response.end();
  }
}
