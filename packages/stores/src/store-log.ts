/** A store warns of at most this many failures with the same code per minute. Further ones are only counted until the minute is over. */
const warningsPerMinuteMax = 5;
/** A store warns of evictions at most once in this many milliseconds. */
const evictionWarningMs = 3_600_000;

/**
 * For each store, the words for its warning about evictions: what was evicted, and the effect. Keyv gets no
 * warning, because a cache is meant to evict.
 */
const evictionCosts: Readonly<Record<string, readonly [noun: string, effect: string]>> = {
  sessionStore: ['live session', 'logs users out'],
  rateLimitStore: ['live window', 'resets the counts of visitors'],
};

/** Reports failures and evictions as warnings of the process, because the libraries above a store hide most of them. */
export class StoreLog {
  readonly #store: string;
  readonly #kinds = new Map<string, { readonly since: number; count: number }>();
  /** The errors that are already logged. One error may pass several layers and fail many calls, but is logged only once. */
  readonly #logged = new WeakSet<object>();
  #evictionsWarnedAt: number | undefined;
  #unreportedEvictions = 0;

  constructor(store: string) {
    this.#store = store;
  }

  evictions(count: number): void {
    const [cost, warnedAt] = [evictionCosts[this.#store], this.#evictionsWarnedAt];
    if (cost === undefined) return;
    this.#unreportedEvictions += count;
    // Warn at most once per interval. `Math.abs` is needed because the wall clock may step back.
    if (warnedAt !== undefined && Math.abs(Date.now() - warnedAt) < evictionWarningMs) return;
    const [[noun, effect], total] = [cost, this.#unreportedEvictions];
    const amount = `${total} ${noun}${total === 1 ? '' : 's'}${warnedAt === undefined ? '' : ' since the last such warning'}`;
    process.emitWarning(
      `${this.#store}: its map is full, so it has evicted ${amount}, which ${effect}: raise the limits of the map with setLimits(), or keep robots out. This warning comes at most once an hour, and the metric paxakos_map_evictions_total counts all evictions`,
    );
    this.#evictionsWarnedAt = Date.now();
    this.#unreportedEvictions = 0;
  }

  failure(error: unknown, what = 'a call has failed'): void {
    if (this.#logged.has(Object(error))) return;
    this.#logged.add(Object(error));
    const given = fieldOf(error, 'code');
    const code = typeof given === 'string' ? given : '';
    // Count failures by their code only for `PAXAKOS_` codes. The application's callbacks may throw any number of codes,
    // which would grow `#kinds` without bound.
    const kind = code.startsWith('PAXAKOS_') ? code : what;
    const [now, former] = [performance.now(), this.#kinds.get(kind)];
    const minute = former !== undefined && now - former.since < 60_000 ? former : { since: now, count: 0 };
    this.#kinds.set(kind, minute);
    if (++minute.count > warningsPerMinuteMax) return;
    const omitted = minute === former ? 0 : (former?.count ?? 0) - warningsPerMinuteMax;
    const text = `${this.#store}: ${what}: ${textOf(error)}`;
    const warning = new Error(omitted > 0 ? `${text} (${omitted} earlier ones were not logged)` : text, {
      cause: error,
    });
    process.emitWarning(Object.assign(warning, { name: 'Warning' }, code !== '' && { code }));
  }
}

/** Returns a property of a thrown value, or `undefined` if its getter throws. */
function fieldOf(error: unknown, name: string): unknown {
  try {
    return Object(error)[name];
  } catch {
    return undefined;
  }
}

/**
 * Returns the text of a thrown value. Of an object without a message, it shows only the fields that explain a failure, because the others may have
 * credentials. Core's `thrownText` does more, but this package cannot import it.
 */
function textOf(error: unknown): string {
  if (Object(error) !== error) return String(error);
  const message = fieldOf(error, 'message');
  if (typeof message === 'string') return message;
  const fields = ['status', 'statusCode', 'statusText', 'code', 'error', 'reason'].flatMap((name) => {
    const value = fieldOf(error, name);
    if (typeof value === 'string') return `${name}: ${JSON.stringify(value.slice(0, 200))}`;
    return typeof value === 'number' ? `${name}: ${value}` : [];
  });
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : 'a value without a text';
}
