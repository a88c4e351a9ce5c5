import type { IncomingMessage } from 'node:http';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkNames, whenAborted } from '@paxakos/core/plugin-kit';
import { Refusal } from './refusal.ts';

/** A map takes values of up to 1 MiB, and a client may write them less densely. */
const bodyBytesMax = 2 * 1_024 * 1_024;

/** The fields of a request: those of its query, and for `POST` those of its JSON body. Each getter throws an `InvalidError`. */
export class Fields {
  readonly #values: Readonly<Record<string, unknown>>;

  constructor(values: Readonly<Record<string, unknown>>, known: readonly string[]) {
    checkNames('request', values, [...known, 'timeoutMs']);
    this.#values = values;
  }

  any(name: string): unknown {
    return this.#values[name];
  }

  /** Returns the fields that are present, for a call of the library that checks them itself. */
  some(...names: readonly string[]): object {
    return Object.fromEntries(Object.entries(this.#values).filter(([name]) => names.includes(name)));
  }

  text(name: string, absent?: string): string {
    const value = this.#values[name] ?? absent;
    if (typeof value === 'string') return value;
    throw new InvalidError(name, value, 'pass a string');
  }

  integer(name: string, min: number, max: number): number | undefined {
    const value = this.#values[name];
    if (value === undefined) return undefined;
    return checkedInteger(name, typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value, min, max);
  }

  flag(name: string): boolean {
    const value = this.#values[name] ?? false;
    if (value === true || value === 'true') return true;
    if (value === false || value === 'false') return false;
    throw new InvalidError(name, value, 'pass true or false');
  }
}

/** Resolves to the JSON object in the body, or to an empty one if there is no body. */
export async function readBody(request: IncomingMessage, signal: AbortSignal): Promise<object> {
  // A body parser of the application has already read the stream.
  const given = request.readableEnded ? (Reflect.get(request, 'body') as unknown) : await readBytes(request, signal);
  const body = typeof given === 'string' || Buffer.isBuffer(given) ? parsed(String(given)) : (given ?? {});
  if (typeof body === 'object' && body !== null && !Array.isArray(body)) return body;
  throw new InvalidError('the body', undefined, 'send a JSON object', 'is no JSON object');
}

function parsed(text: string): unknown {
  try {
    return text === '' ? {} : JSON.parse(text);
  } catch {
    return undefined;
  }
}

function readBytes(request: IncomingMessage, signal: AbortSignal): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    const refuse = (): void =>
      reject(new Refusal('PAXAKOS_ADMIN_TOO_LARGE', 'the body exceeds 2 MiB', 'send a smaller value', 'none'));
    if (Number(request.headers['content-length']) > bodyBytesMax) return refuse();
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > bodyBytesMax) refuse();
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks)));
    whenAborted(signal, () => reject(signal.reason as Error));
  });
}
