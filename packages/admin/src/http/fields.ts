import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkNames, whenAborted } from '@paxakos/core/plugin-kit';
import { jsonLossIn } from '@paxakos/settings/internal';
import { type Exchange, mountRemedy } from './exchange.ts';
import { Refusal } from './refusal.ts';

/** The default size limit of a request body, in MiB. A value in a map has up to 1 MiB, and a client's JSON for that value may be longer. */
const bodyMibDefault = 2;

/** The fields of a request: those of its query, and for `POST` those of its JSON body. Each getter throws an `InvalidError`. */
export class Fields {
  readonly #values: Readonly<Record<string, unknown>>;

  constructor(values: Readonly<Record<string, unknown>>, known: readonly string[]) {
    if ('token' in values && !known.includes('token'))
      throw new InvalidError('token', undefined, 'send "Authorization: Bearer TOKEN"', 'is no field');
    checkNames('request', values, [...known, 'timeoutMs']);
    this.#values = values;
  }

  any(name: string): unknown {
    return this.#values[name];
  }

  /** Returns those of the named fields that the request has, without validating them. Pass them only to a library call that validates them. */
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

/** Returns the fields of a query. A repeated field becomes a list with commas if `joinsRepeats`, and is refused otherwise. */
export function readQuery(query: string, joinsRepeats: boolean): Record<string, string> {
  const fields = new Map<string, string>();
  for (const [name, value] of new URLSearchParams(query)) {
    const earlier = fields.get(name) ?? value;
    if (earlier !== value && !joinsRepeats)
      throw new InvalidError(name, undefined, 'pass one value in each request', 'has several values');
    fields.set(name, earlier === value ? value : `${earlier},${value}`);
  }
  return Object.fromEntries(fields);
}

/** Resolves to the JSON object in the body, or to an empty one if there is no body. */
export async function readBody(
  { request, body: known }: Exchange,
  signal: AbortSignal,
  mibMax: number = bodyMibDefault,
): Promise<object> {
  if (request.readableDidRead && known === undefined)
    throw new Refusal('PAXAKOS_ADMIN_INTERNAL', 'the application has consumed the body', mountRemedy, 'none');
  const given = request.readableEnded || request.readableDidRead ? known : await readBytes(request, signal, mibMax);
  if (Buffer.isBuffer(given) && !isUtf8(given))
    throw new InvalidError('the body', undefined, 'convert it to UTF-8', 'has another encoding');
  const body =
    typeof given === 'string' || Buffer.isBuffer(given) ? parsed(String(given).replace(/^\uFEFF/, '')) : (given ?? {});
  if (typeof body === 'object' && body !== null && !Array.isArray(body)) return body;
  throw new InvalidError('the body', undefined, 'send a JSON object', 'is no JSON object');
}

function parsed(text: string): unknown {
  let body: unknown;
  try {
    body = text === '' ? {} : JSON.parse(text);
  } catch {
    return undefined;
  }
  refuseLosses('the body', text);
  return body;
}

/** Throws an `InvalidError` if parsing loses a part of this valid JSON. */
export function refuseLosses(name: string, json: string): void {
  const loss = jsonLossIn(json);
  if (loss !== undefined) throw new InvalidError(name, undefined, loss.remedy, loss.problem);
}

function readBytes(request: IncomingMessage, signal: AbortSignal, mibMax: number): Promise<Buffer> {
  const bodyBytesMax = mibMax * 1_024 * 1_024;
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    const refuse = (): void =>
      reject(new Refusal('PAXAKOS_ADMIN_TOO_LARGE', `the body exceeds ${mibMax} MiB`, 'send a smaller value', 'none'));
    if (Number(request.headers['content-length']) > bodyBytesMax) return refuse();
    request.on('data', (data: Buffer | string) => {
      const chunk = typeof data === 'string' ? Buffer.from(data, request.readableEncoding ?? 'utf8') : data;
      bytes += chunk.length;
      if (bytes > bodyBytesMax) refuse();
      else chunks.push(chunk);
    });
    request.on('end', () => resolve(Buffer.concat(chunks))).resume();
    whenAborted(signal, () => reject(signal.reason as Error));
  });
}
