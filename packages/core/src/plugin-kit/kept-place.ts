import type { AppendOptions } from '../contracts/index.ts';
import type { AppendLine, LinePlace } from './append-line.ts';

/** The key of an option that passes every wrapper. A wrapper that drops it only makes its append an ordinary one. */
const placeKey: unique symbol = Symbol.for('paxakos.place') as never;

type WithPlace = { readonly [placeKey]?: KeptPlace | 'none' };

/** Returns the options of an append that neither waits for other appends, nor makes them wait, such as the renewal of a lock. Not for plugins. */
export const outsideLine = (options: AppendOptions): AppendOptions =>
  isInLine(options) ? ({ ...options, [placeKey]: 'none' } as AppendOptions) : options;

/** Returns true if an append with these options keeps its order with the other appends of its node. Not for plugins. */
export function isInLine(options: AppendOptions): boolean {
  if (typeof options !== 'object' || options === null) return false;
  const { ordered, round, session } = options;
  return (
    ordered !== false && session === undefined && round === undefined && (options as WithPlace)[placeKey] !== 'none'
  );
}

/**
 * Keeps the place of an append for a caller that repeats it, as during a reload. Later appends wait until it has succeeded, or `release`.
 * Not for plugins.
 */
export class KeptPlace {
  #kept: { readonly line: AppendLine; readonly place: LinePlace } | undefined;
  #hasSucceeded = false;

  static of(options: AppendOptions): KeptPlace | undefined {
    const kept = (options as WithPlace)[placeKey];
    return kept === 'none' ? undefined : kept;
  }

  get hasEntered(): boolean {
    return this.#kept !== undefined;
  }

  /** True if a later append waits behind this one. */
  get hasSuccessor(): boolean {
    return this.#kept?.place.next !== undefined;
  }

  /** Returns the options for each repetition. */
  options<Options extends AppendOptions>(given: Options): Options {
    return isInLine(given) ? { ...given, [placeKey]: this } : given;
  }

  /** Returns the place, and enters the line the first time. */
  placeIn(line: AppendLine, bytes: number): LinePlace {
    this.#kept ??= { line, place: line.enter(bytes) };
    return this.#kept.place;
  }

  /** Records the result of one repetition. */
  onResult(hasSucceeded: boolean): void {
    this.#hasSucceeded = hasSucceeded;
    if (hasSucceeded) this.#kept?.line.finish(this.#kept.place);
    else this.#kept?.line.interrupt(this.#kept.place, false);
  }

  /** See `AppendLine.renumber`. */
  renumber(): boolean {
    return this.#kept?.line.renumber(this.#kept.place) ?? true;
  }

  release(): void {
    this.#kept?.line.leave(this.#kept.place, this.#hasSucceeded);
  }
}
