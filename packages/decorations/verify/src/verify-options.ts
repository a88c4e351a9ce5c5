import { type AnyLogEntry, InvalidError, type OfState, type RoundNum } from '@paxakos/core/contracts';
import { checkedMs, checkNames } from '@paxakos/core/plugin-kit';

/** The options of `verify`. They must be the same on every node. */
export interface VerifyOptions<S = never, E extends AnyLogEntry = never> {
  /**
   * The number of rounds between two comparisons. Nodes compare their states after each round that is a multiple of this number. A
   * positive integer, or `Infinity` for never. Can be a function of the state.
   * @defaultValue 10,000
   */
  readonly everyRounds?: OfState<S>;
  /**
   * The maximum time from an entry to the next comparison, in milliseconds, provided that there is a leader. Must be at least 10, or
   * `Infinity` for no limit. Can be a function of the state. If no entry is applied, the nodes do not compare their states again.
   * @defaultValue 60,000
   */
  readonly intervalMs?: OfState<S>;
  /**
   * The time to wait for other nodes' digests before asking again, in milliseconds. Can be a function of the state.
   * @defaultValue 1,000, or the time of a round and a round trip if that is longer
   */
  readonly answerMs?: OfState<S>;
  /**
   * Returns a short value that is the same for equal states, and differs between different states. No entry is applied while this
   * function runs, so it should be fast.
   * @defaultValue a hash of the frozen state, which is encoded by the node's codec in slices
   */
  readonly digest?: (state: S) => string | Uint8Array;
  /**
   * Returns the entry to append if `intervalMs` or a call to `confirms` requires a comparison. `digest` is this node's last digest, and
   * `round` is its round. Before the first digest, they are `''` and 0. Each entry needs a new id.
   * @defaultValue a protocol no-op
   */
  readonly entry?: (digest: string, round: RoundNum) => E;
}

/** The options with every default filled in. */
export interface CheckedVerifyOptions {
  readonly everyRounds: OfState<never>;
  readonly intervalMs: OfState<never>;
  readonly answerMs: OfState<never>;
  readonly digest: ((state: never) => string | Uint8Array) | undefined;
  readonly entry: ((digest: string, round: RoundNum) => AnyLogEntry) | undefined;
}

export const defaults: { readonly everyRounds: number; readonly intervalMs: number; readonly answerMs: number } = {
  everyRounds: 10_000,
  intervalMs: 60_000,
  answerMs: 1_000,
};

const infinity = Number.POSITIVE_INFINITY;

interface Bounds {
  readonly min: number;
  /** If true, a finite value must be an integer. */
  readonly isInteger?: boolean;
  readonly remedy: string;
}

const bounds: Readonly<Record<'everyRounds' | 'intervalMs', Bounds>> = {
  everyRounds: {
    min: 1,
    isInteger: true,
    remedy: 'pass a positive integer, Infinity for never, or a function of the state that returns one of these',
  },
  intervalMs: {
    min: 10,
    remedy: 'pass 10 or more milliseconds, Infinity for never, or a function of the state that returns one of these',
  },
};

/** Returns the number if it is valid. Otherwise, throws an `InvalidError`. */
export function checkedNumber(name: keyof typeof defaults, value: unknown): number {
  if (name === 'answerMs') return checkedMs(`verify.${name}`, value);
  const { min, isInteger = false, remedy } = bounds[name];
  const isWithin = typeof value === 'number' && value >= min;
  if (isWithin && (!isInteger || Number.isInteger(value) || value === infinity)) return value;
  throw new InvalidError(`verify.${name}`, value, remedy);
}

const names = ['everyRounds', 'intervalMs', 'answerMs', 'digest', 'entry'];

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is unknown or invalid. */
export function checkedVerifyOptions(options: VerifyOptions<never, AnyLogEntry>): CheckedVerifyOptions {
  checkNames('verify', options, names);
  const { everyRounds, intervalMs, answerMs, digest, entry } = options;
  const times = {
    everyRounds: everyRounds ?? defaults.everyRounds,
    intervalMs: intervalMs ?? defaults.intervalMs,
    answerMs: answerMs ?? defaults.answerMs,
  };
  for (const name of ['everyRounds', 'intervalMs', 'answerMs'] as const)
    if (typeof times[name] !== 'function') checkedNumber(name, times[name]);
  for (const [name, value] of Object.entries({ digest, entry }))
    if (value !== undefined && typeof value !== 'function')
      throw new InvalidError(`verify.${name}`, value, 'pass a function, or leave it out');
  return { ...times, digest, entry };
}
