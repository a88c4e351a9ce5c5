// Before 11.2, `@fastify/session` saves a copy of a loaded session with the same call as a new session. The store must tell the two apart, or else
// a slow request would revive a destroyed session. So it adds a mark to each loaded session. The library copies that mark, and JSON omits it.

const markKey = '__paxakosRead';

export const isOfOldFastify = (session: object): boolean =>
  'encryptedSessionId' in session && !('isPersisted' in session);

/**
 * Marks a session as loaded from the store. The mark is on the prototype, so that a program which calls `get` itself does not see it. A session of
 * `@fastify/session` 11.2 or later needs no mark.
 */
export const withMark = (session: object): object =>
  '__fastifySessionMetadata' in session ? session : Object.setPrototypeOf(session, { [markKey]: () => {} });

export function markOf(session: object): object | undefined {
  const mark: unknown = Reflect.get(session, markKey);
  return typeof mark === 'function' ? mark : undefined;
}
