import { codeOf } from './store-map.ts';

/** Further failures of a kind are only counted, until the minute is over. */
const warningsPerMinuteMax = 5;

/** Reports failures as warnings of the process, because the libraries above a store hide most of them. */
export class StoreLog {
  readonly #store: string;
  readonly #kinds = new Map<string, { readonly since: number; count: number }>();
  /** An error may pass several layers, and fail many calls at once. */
  readonly #logged = new WeakSet<object>();

  constructor(store: string) {
    this.#store = store;
  }

  failure(error: unknown, what = 'a call has failed'): void {
    if (this.#logged.has(Object(error))) return;
    this.#logged.add(Object(error));
    const given = codeOf(error);
    const code = typeof given === 'string' ? given : '';
    // The callbacks of an application may throw any number of codes.
    const kind = code.startsWith('PAXAKOS_') ? code : what;
    const [now, former] = [performance.now(), this.#kinds.get(kind)];
    const minute = former !== undefined && now - former.since < 60_000 ? former : { since: now, count: 0 };
    this.#kinds.set(kind, minute);
    if (++minute.count > warningsPerMinuteMax) return;
    const omitted = minute === former ? 0 : (former?.count ?? 0) - warningsPerMinuteMax;
    const text = `${this.#store}: ${what}: ${error instanceof Error ? error.message : String(error)}`;
    const warning = new Error(omitted > 0 ? `${text} (${omitted} earlier ones were not logged)` : text, {
      cause: error,
    });
    process.emitWarning(Object.assign(warning, { name: 'Warning' }, code !== '' && { code }));
  }
}
