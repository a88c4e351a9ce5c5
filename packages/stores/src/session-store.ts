import { DatedMap, type Found, fittingKey, lifetimeMsMax } from './dated-map.ts';
import { isOfOldFastify, markOf, withMark } from './old-fastify.ts';
import { generationOf, presumedRead, recordOf, type SessionRecord, sessionOf, touched } from './session-record.ts';
import type { StoreMap } from './store-map.ts';
import { checkedMs, checkNames, invalid, type StoreOptions } from './store-options.ts';

/** The options of `sessionStore`. */
export interface SessionStoreOptions extends StoreOptions {
  /**
   * A session whose cookie has no date ends this many milliseconds after its last request.
   * @defaultValue one day
   */
  readonly idleMs?: number;
}

// biome-ignore lint/suspicious/noExplicitAny: each library has its own type of session, which the application extends
type Callback<Result = any> = (error: any, result?: Result) => void;

/** The store of `express-session` and of `@fastify/session`. */
export interface SessionStore {
  get(id: string, callback: Callback): void;
  set(id: string, session: object, callback?: Callback<never>): void;
  /** Only extends the expiry of an existing session. */
  touch(id: string, session: object, callback?: Callback<never>): void;
  /** For `@fastify/session`. Fails with the code `ENOENT` if the session has ended or was regenerated. */
  compareAndSet(id: string, generation: string, session: object, callback?: Callback<never>): void;
  destroy(id: string, callback?: Callback<never>): void;
  /** Passes an object with the sessions by their ids. */
  all(callback: Callback): void;
  length(callback: Callback<number>): void;
  /** Ends all sessions that exist at the call, even those that are in use meanwhile. */
  clear(callback?: Callback<never>): void;
}

interface ExpressStore {
  createSession(request: object, stored: object): object;
}

const prefix = 'session:';
const keyOf = (id: string): string => fittingKey(`${prefix}${id}`);

/** The session as one request has last read it from the store, or written it. */
interface Loaded {
  readonly id: string;
  readonly record: SessionRecord;
  /** The item in the map after that read or write. Its version lets the next write skip a read. */
  readonly found: Found<SessionRecord> | undefined;
}

class Sessions {
  /**
   * The session that each request has loaded, by the request's session object. `@fastify/session` before 11.2 copies that object, so there the key
   * is a mark that survives the copy (see `old-fastify.ts`).
   */
  readonly loaded = new WeakMap<object, Loaded>();
  readonly map: DatedMap<SessionRecord>;
  readonly #idleMs: number;
  readonly #isForFastify: boolean;
  #hasWarned = false;

  constructor(map: StoreMap, { idleMs = 86_400_000, ...options }: SessionStoreOptions, isForFastify: boolean) {
    this.map = new DatedMap('sessionStore', map, options);
    this.#idleMs = checkedMs('sessionStore.idleMs', idleMs, lifetimeMsMax);
    this.#isForFastify = isForFastify;
  }

  async get(id: string): Promise<object | null> {
    const found = await this.map.call((signal) => this.map.get(keyOf(id), signal));
    if (found === undefined) return null;
    const session = this.#isForFastify ? withMark(sessionOf(found.value)) : sessionOf(found.value);
    this.loaded.set(markOf(session) ?? session, { id, record: found.value, found });
    return session;
  }

  /**
   * Stores a session, or with `isTouch` only extends its expiry. If the request has loaded the session and it is gone by now, this does not create
   * it again, because a logout may have destroyed it.
   */
  async save(id: string, session: object, isTouch: boolean): Promise<undefined> {
    const [key, given] = [keyOf(id), recordOf(session, this.#idleMs)];
    if (this.#isForFastify) this.#checkVersion(session);
    await this.#change(id, isTouch, async (signal) => {
      const loaded = this.#loadedOf(id, session);
      const change = (stored: SessionRecord | undefined): SessionRecord | undefined =>
        stored && (isTouch || given.data === loaded?.record.data ? touched(stored, given, loaded?.record) : given);
      const found =
        isTouch || loaded
          ? (await this.map.update(key, change, signal, loaded?.found)).found
          : await this.map.set(key, given, signal);
      if (!isTouch) this.loaded.set(session, { id, record: given, found });
    });
  }

  #checkVersion(session: object): void {
    if (this.#hasWarned || !isOfOldFastify(session)) return;
    this.#hasWarned = true;
    process.emitWarning(
      'in @fastify/session before 11.2, regenerate() may leave the former session valid, and reload() may revive a destroyed one: upgrade to 11.2',
    );
  }

  async compareAndSet(id: string, generation: string, session: { isModified?(): boolean }): Promise<undefined> {
    const given = recordOf(session, this.#idleMs);
    // With its option `rolling`, `@fastify/session` saves each session that it has read, even an unchanged one. Treat that as a touch, which only
    // extends the expiry, so that it does not undo the change of another request.
    const isTouch = session.isModified?.() === false && generationOf(given, id) === generation;
    const isExpected = (stored?: SessionRecord): stored is SessionRecord =>
      stored !== undefined && generationOf(stored, id) === generation;
    const change = (stored: SessionRecord | undefined): SessionRecord | undefined => {
      if (!isExpected(stored)) return stored;
      return isTouch
        ? touched(stored, given, this.#loadedOf(id, session)?.record ?? presumedRead(stored, given))
        : given;
    };
    await this.#change(id, isTouch, async (signal) => {
      const { former, found } = await this.map.update(keyOf(id), change, signal);
      if (!isExpected(former))
        throw Object.assign(new Error('the session has ended, or was regenerated'), { code: 'ENOENT' });
      this.loaded.set(session, { id, record: given, found });
    });
  }

  #loadedOf(id: string, session: object): Loaded | undefined {
    const known = this.loaded.get(session) ?? this.loaded.get(markOf(session) ?? session);
    return known?.id === id ? known : undefined;
  }

  /**
   * Runs a change of a session after the earlier changes of that session. A touch only extends the expiry and overwrites no data, so later changes
   * do not wait for it, and the requests of one page run concurrently.
   */
  #change(id: string, isTouch: boolean, steps: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const { order } = this.map;
    return this.map.call(async (signal) => {
      if (!isTouch) return order.enqueue(keyOf(id), () => steps(signal));
      await order.after(keyOf(id));
      return steps(signal);
    });
  }

  async all(): Promise<[id: string, record: SessionRecord][]> {
    const all: [string, SessionRecord][] = [];
    for await (const { key, value } of this.map.latestEntries(prefix)) all.push([key.slice(prefix.length), value]);
    return all;
  }
}

function callsOf(sessions: Sessions): SessionStore {
  /**
   * Passes the result or the error of `call` to `callback`, exactly once. If the callback throws, as when a Fastify handler replies twice, the error
   * is only logged, because it must not crash the server.
   */
  const answer = <Result>(call: Promise<Result>, callback: Callback<Result> | undefined): void =>
    void call
      .then(
        (result) => callback?.(null, result),
        (error: unknown) => (callback ? callback(error) : sessions.map.log.failure(error)),
      )
      .catch((error: unknown) => sessions.map.log.failure(error, 'a callback has thrown'));
  const byId = (all: [string, SessionRecord][]): object =>
    Object.fromEntries(all.map(([id, record]) => [id, sessionOf(record)]));
  return {
    get: (id, callback) => answer(sessions.get(id), callback),
    set: (id, session, callback) => answer(sessions.save(id, session, false), callback as Callback),
    touch: (id, session, callback) => answer(sessions.save(id, session, true), callback as Callback),
    compareAndSet: (id, generation, session, callback) =>
      answer(sessions.compareAndSet(id, generation, session), callback as Callback),
    destroy: (id, callback) => answer(sessions.map.delete(keyOf(id)), callback as Callback),
    all: (callback) => answer(sessions.all().then(byId), callback),
    length: (callback) =>
      answer(
        sessions.all().then(({ length }) => length),
        callback,
      ),
    clear: (callback) => answer(sessions.map.clear(prefix), callback as Callback),
  };
}

/**
 * Returns a store for `express-session`, whose module is the option `session`. A session ends at the date of its cookie, also if the cluster
 * is down then.
 *
 * @example
 * ```ts
 * app.use(session({ secret, resave: false, saveUninitialized: false, store: sessionStore(replica.maps.sessions, { session }) }));
 * ```
 */
export function sessionStore<Base extends object>(
  map: StoreMap,
  options: SessionStoreOptions & { readonly session: { readonly Store: abstract new () => Base } },
): Base & SessionStore;
/** Returns a store for `@fastify/session`. */
export function sessionStore(map: StoreMap, options?: SessionStoreOptions): SessionStore;
export function sessionStore(
  map: StoreMap,
  options: SessionStoreOptions & { readonly session?: { readonly Store: abstract new () => object } } = {},
): SessionStore {
  checkNames('sessionStore', options, ['session', 'idleMs']);
  const sessions = new Sessions(map, options, !('session' in options));
  const calls = callsOf(sessions);
  if (!('session' in options)) return Object.assign(calls, { on: lacksModule });
  const Store = options.session?.Store as (new () => ExpressStore) | undefined;
  if (typeof Store !== 'function') throw invalid('sessionStore.session', options.session, remedy);
  const store = new Store();
  const inflate = store.createSession?.bind(store);
  // `express-session` copies the result of `get` into a new object, which it later saves. Link that object to what the request has loaded.
  store.createSession = (request, stored) => {
    const [session, known] = [inflate(request, stored), sessions.loaded.get(stored)];
    if (known !== undefined) sessions.loaded.set(session, known);
    return session;
  };
  return Object.assign(store, calls);
}

const remedy = "for express-session, pass its default export: import session from 'express-session'";

/**
 * The `on` method of a store for Fastify, which throws. Only `express-session` calls `on`, so the application must
 * have forgotten the option `session`.
 */
function lacksModule(): never {
  throw invalid('sessionStore.session', undefined, remedy);
}
