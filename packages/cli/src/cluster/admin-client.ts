import { once } from 'node:events';
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ErrorAnswer } from '@paxakos/admin';
import { reasonOf } from '@paxakos/core/internal';
import { endWithin, realTimers } from '@paxakos/core/plugin-kit';
import { CommandError, exitCodes } from '../command-error.ts';
import { LineSplitter, linesOf } from '../lines-of.ts';
import type { DirectoryAccess } from './directory-access.ts';
import { NoHostError } from './directory-socket.ts';
import { fitsRoute } from './fits-route.ts';

/** The options of one request. */
export interface RequestOptions {
  /** The request fails if the member sends nothing for this many milliseconds. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A binary answer whose headers have arrived. */
export interface Download {
  readonly response: IncomingMessage;
  copy(this: void, write: (chunk: Uint8Array) => Promise<void>): AsyncIterable<Uint8Array>;
}

type Fields = Readonly<Record<string, unknown>>;

/** The member enforces the timeout of a request, and sends an error. The client waits this many milliseconds longer for that error. */
const answerMs = 1_000;
/** The size limit of an answer, and of one line of a stream. A longer one is refused. */
const textLengthMax = 256 * 1_048_576;

const exitCodesByStatus: Readonly<Record<number, number>> = {
  400: exitCodes.usage,
  401: exitCodes.denied,
  403: exitCodes.denied,
  404: exitCodes.notFound,
  409: exitCodes.refused,
  413: exitCodes.usage,
  500: exitCodes.failed,
};

/** Remedies for users of the command line. They replace those of the endpoint, which speak of HTTP. */
const remedies: Readonly<Record<string, string>> = {
  PAXAKOS_ADMIN_TOKEN: 'set PAXAKOS_TOKEN or --token-file to the token of the members',
  PAXAKOS_ADMIN_READ_ONLY: 'restart the member with a token: admin.token, or PAXAKOS_TOKEN for paxakos serve',
  PAXAKOS_ADMIN_TIMEOUT: 'look at paxakos status, or pass a greater --timeout',
};

/** The codes of the errors that the client makes itself. */
export const clientCodes = { unreachable: 'UNREACHABLE', noEndpoint: 'NO_ENDPOINT' } as const;

/** Converts an error that a member has sent. */
export function errorOf(answer: ErrorAnswer, status = 503): CommandError {
  const { code, effect, message, reason, remedy } = answer;
  const exitCode =
    effect === 'unknown' ? exitCodes.unknownOutcome : (exitCodesByStatus[status] ?? exitCodes.unavailable);
  // An error with a reason has a remedy that fits that reason.
  const advice = (reason === undefined ? remedies[code] : undefined) ?? remedy;
  return new CommandError(`${message}: ${advice}`, { cause: answer, code, exitCode });
}

/** An HTTP client for the admin endpoint of one member. Each call rejects with a `CommandError`. */
export class AdminClient {
  /** The directory or the URL, for messages. The URL has no user, password, query or fragment, because those may be secret. */
  readonly url: string;
  readonly #target: string;
  readonly #token: string | undefined;
  readonly #timeoutMs: number;
  readonly #directory: DirectoryAccess | undefined;

  /** `destination` is the URL of an endpoint, or the access to a directory. */
  constructor(destination: string | DirectoryAccess, token: string | undefined, timeoutMs: number) {
    const [url, directory] = typeof destination === 'string' ? [destination] : ['http://localhost', destination];
    this.url = directory?.path ?? url.replace(/^(\w+:\/*).*@/s, '$1').replace(/[?#].*/s, '');
    this.#directory = directory;
    this.#target = url.replace(/[?#].*/s, '');
    this.#token = token;
    this.#timeoutMs = timeoutMs;
  }

  /** True if the answers come from a stopped member of a cluster with several members, so they may be stale. */
  get isOld(): boolean {
    return this.#directory?.isOld === true;
  }

  get<Answer>(
    path: string,
    fields: Fields = {},
    timeoutMs: number = this.#timeoutMs,
    signal?: AbortSignal,
  ): Promise<Answer> {
    return this.#call('GET', path, fields, { timeoutMs, signal });
  }

  post<Answer>(
    path: string,
    fields: Fields,
    timeoutMs: number = this.#timeoutMs,
    signal?: AbortSignal,
  ): Promise<Answer> {
    return this.#call('POST', path, fields, { timeoutMs, signal });
  }

  async #call<Answer>(
    method: string,
    path: string,
    fields: Fields,
    { signal, timeoutMs }: RequestOptions,
  ): Promise<Answer> {
    const response = await this.open(
      method,
      path,
      { ...fields, timeoutMs },
      { timeoutMs: timeoutMs + answerMs, signal },
    );
    const answer = await this.#jsonOf(response, method === 'POST');
    if (!fitsRoute(path, answer)) throw this.#noEndpoint(response, false);
    return (this.isOld && 'isStale' in answer ? { ...answer, isStale: true } : answer) as Answer;
  }

  /** Resolves to the body of a probe, whatever its status. */
  async probe<Answer>(path: string, options: RequestOptions): Promise<Answer> {
    return (await this.#jsonOf(await this.#send('GET', path, {}, options), false)) as Answer;
  }

  /** Resolves to a successful response as soon as its headers have arrived. */
  async open(method: string, path: string, fields: Fields, options?: RequestOptions): Promise<IncomingMessage> {
    const response = await this.#send(method, path, fields, options ?? { timeoutMs: this.#timeoutMs });
    if (response.statusCode === 200) return response;
    const answer = (await this.#jsonOf(response, method === 'POST')) as Partial<ErrorAnswer>;
    if (typeof answer.remedy === 'string')
      throw errorOf(this.#directory?.reworded(answer as ErrorAnswer) ?? (answer as ErrorAnswer), response.statusCode);
    throw this.#noEndpoint(response, method === 'POST');
  }

  /**
   * Requests a binary stream. `copy` of the result passes each chunk to `write` before it yields the chunk. Both sides wait for a slow `write` for as long
   * as they wait for an answer.
   */
  async download(path: string): Promise<Download> {
    const timeoutMs = this.#timeoutMs;
    const headers = { 'paxakos-pause-ms': `${timeoutMs + answerMs}`, 'paxakos-trailers': 'true' };
    const response = await this.open('GET', path, {}, { timeoutMs, headers });
    return { response, copy: (write) => this.#copy(response, write) };
  }

  async *#copy(response: IncomingMessage, write: (chunk: Uint8Array) => Promise<void>): AsyncGenerator<Buffer> {
    const { socket } = response;
    for await (const chunk of this.chunks(response)) {
      // The member cannot send while nobody reads, so this time does not count as its silence.
      socket.setTimeout(0);
      const written = write(chunk);
      if (!(await endWithin(realTimers, this.#timeoutMs, written))) {
        const problem = `the reader of the output has taken nothing for ${this.#timeoutMs / 1_000} s`;
        throw new CommandError(`${problem}: check that program or disk, or pass a greater --timeout`);
      }
      await written;
      socket.setTimeout(this.#timeoutMs);
      yield chunk;
    }
    const trailer = response.trailers['paxakos-error'];
    if (trailer !== undefined)
      throw errorOf(this.#parsed(Buffer.from(trailer, 'base64').toString(), response, false) as ErrorAnswer);
  }

  /** Yields the chunks of a body. */
  async *chunks(response: IncomingMessage, mayHaveEffect = false): AsyncGenerator<Buffer> {
    try {
      yield* response;
    } catch (cause) {
      throw this.#unreachable(cause, mayHaveEffect);
    }
  }

  /** Yields the lines of a stream. */
  async *lines<Line>(response: IncomingMessage): AsyncGenerator<Line> {
    for await (const lines of linesOf(this.chunks(response), new LineSplitter(textLengthMax)))
      for (const line of lines) yield this.#parsed(line ?? '', response, false) as Line;
  }

  async #send(
    method: string,
    path: string,
    fields: Fields,
    { headers: further, signal, timeoutMs }: RequestOptions,
  ): Promise<IncomingMessage> {
    const url = new URL(`${this.#target.replace(/\/+$/, '')}${path}`);
    const body = method === 'POST' ? JSON.stringify(fields) : undefined;
    if (body === undefined)
      for (const [name, value] of Object.entries(fields))
        if (value !== undefined) url.searchParams.set(name, typeof value === 'string' ? value : JSON.stringify(value));
    const { request } = url.protocol === 'https:' ? await import('node:https') : await import('node:http');
    const headers = {
      accept: 'application/json',
      ...further,
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...(this.#token !== undefined && { authorization: `Bearer ${this.#token}` }),
    };
    const toHost = await this.#socketToHost(method, path, { signal, timeoutMs });
    // Each request opens a new connection. So if connecting fails, the change has certainly not reached the member.
    const connection = toHost === undefined ? { agent: false } : { createConnection: () => toHost };
    const outgoing: ClientRequest = request(url, { method, headers, signal, timeout: timeoutMs, ...connection });
    let isConnected = toHost !== undefined;
    let response: IncomingMessage | undefined;
    outgoing.once('socket', (socket) =>
      socket.once(url.protocol === 'https:' ? 'secureConnect' : 'connect', () => {
        isConnected = true;
      }),
    );
    outgoing.on('timeout', () => (response ?? outgoing).destroy(new Error(`no answer for ${timeoutMs / 1_000} s`)));
    // Ignore errors here, so that a late one does not crash the process. Before the response, `once` rejects; after it, the body's reader throws.
    outgoing.on('error', () => {}).end(body);
    try {
      [response] = (await once(outgoing, 'response')) as [IncomingMessage];
      return response;
    } catch (cause) {
      throw this.#unreachable(cause, isConnected && body !== undefined);
    }
  }

  async #socketToHost(method: string, path: string, options: RequestOptions): Promise<Duplex | undefined> {
    try {
      return await this.#directory?.connect({ method, path, ...options });
    } catch (cause) {
      throw cause instanceof CommandError ? cause : this.#unreachable(cause, false);
    }
  }

  async #jsonOf(response: IncomingMessage, mayHaveEffect: boolean): Promise<object> {
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of this.chunks(response, mayHaveEffect)) {
      bytes += chunk.length;
      if (bytes > textLengthMax) throw new CommandError('the answer exceeds 256 MiB: ask for less');
      chunks.push(chunk);
    }
    return this.#parsed(Buffer.concat(chunks).toString(), response, mayHaveEffect);
  }

  #parsed(text: string, response: IncomingMessage, mayHaveEffect: boolean): object {
    try {
      const value: unknown = JSON.parse(text);
      if (typeof value === 'object' && value !== null) return value;
    } catch {
      // Ignore the parser's error, because the error below tells the user more.
    }
    throw this.#noEndpoint(response, mayHaveEffect);
  }

  #unreachable(cause: unknown, mayHaveEffect: boolean): CommandError {
    const reason = reasonOf(cause) || (cause as NodeJS.ErrnoException).code;
    let remedy = 'start the member with its admin endpoint, or set --url or PAXAKOS_URL to another one';
    if (this.#directory !== undefined) remedy = 'check that its host runs and is not paused, and try again';
    if (cause instanceof NoHostError) remedy = cause.remedy;
    if (mayHaveEffect) remedy = 'the change may still take effect, so look before you repeat it';
    const exitCode = mayHaveEffect ? exitCodes.unknownOutcome : exitCodes.unavailable;
    return new CommandError(`${this.url} does not answer (${reason}): ${remedy}`, {
      cause,
      exitCode,
      code: clientCodes.unreachable,
    });
  }

  #noEndpoint({ statusCode = 0 }: IncomingMessage, mayHaveEffect: boolean): CommandError {
    // With a status of 500 or more, the outcome of a change is unknown: a proxy answers with 502 or 504 even if it has passed the request on.
    const exitCode = mayHaveEffect && statusCode >= 500 ? exitCodes.unknownOutcome : exitCodes.unavailable;
    const message = `${this.url} answers with status ${statusCode}, but not as an admin endpoint: check --url or PAXAKOS_URL`;
    return new CommandError(message, { exitCode, code: clientCodes.noEndpoint });
  }
}
