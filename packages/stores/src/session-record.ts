import type { Dated } from './dated-map.ts';

interface Cookie {
  readonly expires?: string | null;
  /** Only `@fastify/session` has it: the date that the request has read. */
  readonly originalExpires?: string;
  readonly originalMaxAge?: number | null;
}

/** A stored session. Its data is JSON, as both libraries expect, so it does not depend on the codec of the cluster. */
export interface SessionRecord extends Required<Dated> {
  readonly cookie: Cookie;
  readonly data: string;
}

/** A cookie without a date lasts until the browser closes, which no server learns. Its session ends after `idleMs`. */
export function recordOf(session: object, idleMs: number): SessionRecord {
  const { cookie = {}, ...data } = JSON.parse(JSON.stringify(session)) as { cookie?: Cookie & { maxAge?: unknown } };
  const date = new Date(cookie.expires || Number.NaN).getTime();
  const leftMs = typeof cookie.maxAge === 'number' ? cookie.maxAge : idleMs;
  return { expiresAt: Number.isNaN(date) ? Date.now() + leftMs : date, cookie, data: JSON.stringify(data) };
}

export const sessionOf = ({ cookie, data }: SessionRecord): object => ({ ...JSON.parse(data), cookie: { ...cookie } });

/** `express-session` derives the lifetime from the clock again with each request, so it can lose some milliseconds. */
const hasSameLifetime = (one: SessionRecord, other: SessionRecord): boolean =>
  Math.abs((one.cookie.originalMaxAge ?? 0) - (other.cookie.originalMaxAge ?? 0)) < 100;

/**
 * Returns the stored session with the cookie of a request that has changed no data. `loaded` is what that request has read, if that is known.
 * Returns `stored` if there is nothing to write.
 */
export function touched(stored: SessionRecord, given: SessionRecord, loaded: SessionRecord | undefined): SessionRecord {
  const withCookie = { ...given, data: stored.data };
  // A new `maxAge` alone is no change for the library, as with "remember me".
  if (loaded !== undefined && !hasSameLifetime(given, loaded)) return withCookie;
  if (loaded !== undefined && !hasSameLifetime(stored, loaded)) return stored;
  // The requests of one page would each write. A browser knows the date of a cookie only to the second.
  const gainMsMin = Math.min(1_000, (given.expiresAt - Date.now()) / 100);
  return given.expiresAt - stored.expiresAt > Math.max(0, gainMsMin) ? withCookie : stored;
}

/**
 * `@fastify/session` copies what it reads, so the store knows only the date that a request has read. If the stored date is another one, a
 * second request has written since, and a different lifetime counts as the change of that one.
 */
export const presumedRead = (stored: SessionRecord, given: SessionRecord): SessionRecord =>
  (given.cookie.originalExpires ?? null) === (stored.cookie.expires ?? null) ? stored : given;

/** `@fastify/session` keeps the key of a session when it regenerates it, and changes this text. */
export function generationOf({ data }: SessionRecord, id: string): string {
  return JSON.parse(data).__fastifySessionMetadata?.generation ?? id;
}
