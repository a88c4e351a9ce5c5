// Sends requests to the node. Names travel in the query or the body, never in the path.
import type { ErrorAnswer } from '../../answers.ts';

const base = location.pathname.replace(/\/?$/, '/');
const storageKey = `paxakos token ${base}`;
const defaultTimeoutMs = 15_000;

/** The token that the operator has entered. It lasts as long as the tab. */
export const token = {
  get: (): string | null => sessionStorage.getItem(storageKey),
  set: (text: string): void => sessionStorage.setItem(storageKey, text),
  forget: (): void => sessionStorage.removeItem(storageKey),
};

/** Rejects with a `Failure`. With a body, the request is a `POST`. */
export async function request<Answer>(path: string, timeoutMs: number, body?: string): Promise<Answer> {
  const secret = token.get();
  const headers = {
    ...(secret !== null && { authorization: `Bearer ${secret}` }),
    ...(body !== undefined && { 'content-type': 'application/json' }),
  };
  const options = { headers, signal: AbortSignal.timeout(timeoutMs), ...(body && { method: 'POST', body }) };
  const [status, answer] = await fetch(`${location.origin}${base}api/${path}`, options)
    .then(async (response): Promise<[number, unknown]> => [response.status, await response.json()])
    .catch(() => []);
  if (status === 200) return answer as Answer;
  const silence = {
    message: 'this node does not answer',
    remedy: 'open the page of another member',
    effect: body && 'unknown',
  };
  throw Object.assign(new Error(), (answer as ErrorAnswer | undefined)?.remedy ? answer : silence, { status });
}

type Query = Readonly<Record<string, string | number | boolean | undefined>>;

export function get<Answer>(path: string, fields: Query = {}): Promise<Answer> {
  const given = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  return request(`${path}?${new URLSearchParams(given)}`, defaultTimeoutMs);
}

export const post = <Answer = unknown>(path: string, fields: object): Promise<Answer> =>
  request(path, defaultTimeoutMs, JSON.stringify(fields));
