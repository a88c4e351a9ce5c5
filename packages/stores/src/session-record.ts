import type { Dated } from './dated-map.ts';
import { invalid } from './store-options.ts';

interface Cookie {
  readonly expires?: string | null;
  /** The expiry date with which the request has loaded the session. Only `@fastify/session` sets it. */
  readonly originalExpires?: string;
  readonly originalMaxAge?: number | null;
}

/** A stored session. `data` is JSON text, as `express-session` and `@fastify/session` expect, so it does not depend on the codec of the cluster. */
export interface SessionRecord extends Required<Dated> {
  readonly cookie: Cookie;
  readonly data: string;
}

/**
 * Converts a session to its stored form, which expires with its cookie. A cookie without a date lasts until the browser closes, which no server
 * learns, so such a session expires after `idleMs`.
 */
export function recordOf(session: object, idleMs: number): SessionRecord {
  const { cookie = {}, ...data } = JSON.parse(JSON.stringify(session, refuseRawJson)) as {
    cookie?: Cookie & { maxAge?: unknown };
  };
  const date = new Date(cookie.expires || Number.NaN).getTime();
  const leftMs = typeof cookie.maxAge === 'number' ? cookie.maxAge : idleMs;
  return { expiresAt: Number.isNaN(date) ? Date.now() + leftMs : date, cookie, data: JSON.stringify(data) };
}

function refuseRawJson(key: string, value: unknown): unknown {
  if (JSON.isRawJSON(value))
    throw invalid(`session.${key}`, value, 'raw JSON would be read back as another value, so use a string');
  return value;
}

/** Returns the cookie with its date by the clock of this process. The stored cookie has its date by the clock of the process that wrote it. */
function cookieOf({ cookie, expiresAt }: SessionRecord): Cookie {
  const date = new Date(cookie.expires || Number.NaN).getTime();
  return Number.isNaN(date) || date === expiresAt
    ? { ...cookie }
    : { ...cookie, expires: new Date(expiresAt).toISOString() };
}

export const sessionOf = (record: SessionRecord): object => ({ ...JSON.parse(record.data), cookie: cookieOf(record) });

/**
 * Returns true if the cookies of two sessions have the same lifetime, within 100 ms. The tolerance is needed because `express-session` derives the
 * lifetime from the clock again with each request, and can lose some milliseconds.
 */
const hasSameLifetime = (one: SessionRecord, other: SessionRecord): boolean =>
  Math.abs((one.cookie.originalMaxAge ?? 0) - (other.cookie.originalMaxAge ?? 0)) < 100;

/**
 * Returns what to store after a request that has changed no session data: the `stored` data with the cookie of `given`, or `stored` itself if there
 * is nothing to write. `loaded` is the session as that request has read it, if known.
 */
export function touched(stored: SessionRecord, given: SessionRecord, loaded: SessionRecord | undefined): SessionRecord {
  const withCookie = { ...given, data: stored.data };
  // The request has changed the cookie's `maxAge`, as "remember me" does. The session library does not count that as a change, but it must be stored.
  if (loaded !== undefined && !hasSameLifetime(given, loaded)) return withCookie;
  if (loaded !== undefined && !hasSameLifetime(stored, loaded)) return stored;
  // Do not write if the expiry date moves only a little, or else each request of a page would write. A browser knows
  // that date only to the second anyway.
  const gainMsMin = Math.min(1_000, (given.expiresAt - Date.now()) / 100);
  return given.expiresAt - stored.expiresAt > Math.max(0, gainMsMin) ? withCookie : stored;
}

/**
 * Guesses the session as a request of `@fastify/session` has read it. That library copies sessions, so the store knows only the expiry date that the
 * request has read. If the stored session still has that date, this returns `stored`. Otherwise, another request has written since, and this returns
 * `given`, so that any difference in lifetime counts as the other request's change.
 */
export const presumedRead = (stored: SessionRecord, given: SessionRecord): SessionRecord =>
  (given.cookie.originalExpires ?? null) === (cookieOf(stored).expires ?? null) ? stored : given;

/** Returns the generation of a session. To regenerate a session, `@fastify/session` keeps its key, and changes only the generation. */
export function generationOf({ data }: SessionRecord, id: string): string {
  return JSON.parse(data).__fastifySessionMetadata?.generation ?? id;
}
