// Sends requests to the node. Names travel in the query or the body, never in the path.
import type { ErrorAnswer } from '../../answers.ts';
import { type Failure, refusal } from './failure.ts';
import { noteOutage } from './outage.ts';

const base = location.pathname.replace(/\/?$/, '/');
const storageKey = `paxakos token ${base}`;
const defaultTimeoutMs = 15_000;

/** The token that the operator has entered. It lasts as long as the tab. */
export const token = {
  get: (): string | null => sessionStorage.getItem(storageKey),
  set: (text: string): void => sessionStorage.setItem(storageKey, text),
  forget: (): void => sessionStorage.removeItem(storageKey),
};

/** A response from the node, or from a proxy in front of it. A browser hides the status of a redirect, which is therefore 0. */
interface Reply {
  readonly status: number;
  /** `undefined` unless the body is a JSON object. */
  readonly json: Partial<ErrorAnswer> | undefined;
}

function objectIn(text: string): object | undefined {
  try {
    const json: unknown = JSON.parse(text);
    return json instanceof Object ? json : undefined;
  } catch {
    return undefined;
  }
}

/** Resolves to `undefined` if nobody answers. */
async function send(path: string, options: RequestInit): Promise<Reply | undefined> {
  try {
    const response = await fetch(`${location.origin}${base}api/${path}`, options);
    return { status: response.status, json: objectIn(await response.text()) };
  } catch {
    // The page's content security policy blocks a redirect to another site, such as a login page. That looks like a broken connection, so send a
    // harmless GET that does not follow redirects, to distinguish the two.
    const probe = { redirect: 'manual', headers: options.headers ?? {}, signal: options.signal ?? null } as const;
    const response = await fetch(`${location.origin}${base}api/maps`, probe).catch(() => undefined);
    return response?.type === 'opaqueredirect' ? { status: 0, json: undefined } : undefined;
  }
}

const isError = ({ json }: Reply): boolean => typeof json?.code === 'string' && typeof json.remedy === 'string';

/** Returns true if the node has not seen the `paxakos-token` header. Otherwise, it would have accepted the token or answered 403. */
const hasMissedToken = ({ json, status }: Reply): boolean => status === 401 && json?.code === 'PAXAKOS_ADMIN_TOKEN';

function foreignFailure(status: number): Failure {
  const answer = status === 0 ? 'a redirect' : `the HTTP status ${status}`;
  const remedy =
    status >= 500
      ? 'the node may be down, so check the proxy, or open the page of another member'
      : status < 400 || status === 401 || status === 403
        ? 'reload the page to sign in again, or check the proxy'
        : `check that the proxy passes each request below ${base} on to the node`;
  return refusal(`a proxy or another server has answered in the place of this node, with ${answer}`, remedy);
}

/** The codes with which a node answers while it, or its cluster, is unavailable. */
const outageCode = /^PAXAKOS_(ADMIN_STARTING|ADMIN_TIMEOUT|DISORIENTED|LOST|NO_QUORUM|SHUT_DOWN|STOPPED)$/;

function failureOf(reply: Reply | undefined, isChange: boolean): Failure {
  const status = reply?.status;
  if (reply !== undefined && isError(reply))
    return Object.assign(new Error(), reply.json, {
      status,
      isUnavailable: outageCode.test(`${reply.json?.code}`),
    });
  const failure = reply
    ? foreignFailure(reply.status)
    : refusal('this node does not answer', 'open the page of another member');
  const isRefused = status !== undefined && status >= 400 && status < 500;
  const isUnavailable = status === undefined || status >= 500;
  return Object.assign(failure, { status, isUnavailable }, isChange && { effect: isRefused ? 'none' : 'unknown' });
}

/** Rejects with a `Failure`. With a body, the request is a `POST`. */
async function request<Answer>(path: string, timeoutMs: number, body?: string): Promise<Answer> {
  const [secret, signal, sentAt] = [token.get(), AbortSignal.timeout(timeoutMs), performance.now()];
  const sendWith = (headers: Readonly<Record<string, string>>): Promise<Reply | undefined> =>
    body === undefined
      ? send(path, { headers, signal })
      : send(path, { headers: { ...headers, 'content-type': 'application/json' }, signal, method: 'POST', body });
  // `Authorization` is left for the password of a proxy. Our header is sent even if empty: the node then answers 403 and not 401, after which
  // the browser would forget that password.
  let reply = await sendWith({ 'paxakos-token': secret ?? '' });
  // A proxy may drop the header.
  if (secret !== null && reply !== undefined && hasMissedToken(reply))
    reply = await sendWith({ authorization: `Bearer ${secret}` });
  if (reply?.status === 200 && reply.json !== undefined) return reply.json as Answer;
  // The polls can miss a short outage.
  if (reply?.json?.code === 'PAXAKOS_NO_QUORUM') noteOutage();
  throw Object.assign(failureOf(reply, body !== undefined), { sentAt });
}

type Query = Readonly<Record<string, string | number | boolean | undefined>>;

export function get<Answer>(path: string, fields: Query = {}, timeoutMs = defaultTimeoutMs): Promise<Answer> {
  const given = Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  return request(given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`, timeoutMs);
}

export const post = <Answer = unknown>(path: string, fields: object, timeoutMs = defaultTimeoutMs): Promise<Answer> =>
  request(path, timeoutMs, JSON.stringify(fields));
