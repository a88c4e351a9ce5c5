import type { OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { realTime } from '@paxakos/core/plugin-kit';

/** A reader that takes nothing for this many milliseconds loses its connection. */
const stalledMs = 30_000;

const safeHeaders: OutgoingHttpHeaders = {
  // Without `no-transform`, a compressing proxy holds the lines of a stream back.
  'cache-control': 'no-store, no-transform',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
};

/** JSON has neither bytes nor big integers, but a codec may. */
function plain(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  const original = this[key];
  if (original instanceof Uint8Array) return { $bytes: Buffer.from(original).toString('base64') };
  return typeof value === 'bigint' ? String(value) : value;
}

/** The answer to one request. */
export class Reply {
  readonly #response: ServerResponse;
  #hasLines = false;

  constructor(response: ServerResponse) {
    this.#response = response;
  }

  get hasBegun(): boolean {
    return this.#response.headersSent;
  }

  begin(type: string, headers: OutgoingHttpHeaders = {}, status = 200): void {
    this.#response.writeHead(status, { ...safeHeaders, 'content-type': type, ...headers });
  }

  text(status: number, type: string, text: string, headers: OutgoingHttpHeaders = {}): void {
    this.begin(type, { 'content-length': Buffer.byteLength(text), ...headers }, status);
    this.#response.end(text);
  }

  json(status: number, body: object, headers?: OutgoingHttpHeaders): void {
    this.text(status, 'application/json; charset=utf-8', `${JSON.stringify(body, plain)}\n`, headers);
  }

  /** Sends one line of a stream. Resolves once the connection can take more, or has closed. */
  line(line: object): Promise<void> {
    if (!this.hasBegun) this.begin('application/x-ndjson', { 'x-accel-buffering': 'no' });
    this.#hasLines = true;
    return this.write(`${JSON.stringify(line, plain)}\n`);
  }

  async write(chunk: string | Uint8Array): Promise<void> {
    const response = this.#response;
    if (response.writableEnded || response.destroyed || response.write(chunk)) return;
    await new Promise<void>((resolve) => {
      const timer = realTime.setTimeout(() => response.destroy(), stalledMs);
      const end = (): void => {
        realTime.clearTimeout(timer);
        response.off('drain', end).off('close', end);
        resolve();
      };
      response.on('drain', end).on('close', end);
    });
  }

  end(): void {
    if (!this.#response.writableEnded) this.#response.end();
  }

  /** Ends a stream that has failed. Bytes have no place for an error, so their stream must not look complete. */
  breakOff(lastLine: object): void {
    if (!this.#hasLines) this.#response.destroy();
    else if (!this.#response.writableEnded) this.#response.end(`${JSON.stringify(lastLine)}\n`);
  }
}
