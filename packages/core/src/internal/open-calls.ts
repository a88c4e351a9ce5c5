// Each open call holds a few kilobytes in the queues below it. Those queues have limits too, but a call reaches them only after it has
// allocated most of that memory, and some only in a later microtask. So a loop without `await` must be refused at the entrance.
import { roughBytesOf } from '../bytes/encode-within.ts';
import { AppendError } from '../contracts/index.ts';

/** The maximum number of open calls of one method. */
export const openCallsMax = 65_536;
/** The limit for the reads of a node, which hold less memory than other calls. */
export const openReadsMax: number = 2 * openCallsMax;
/** A method refuses further calls while its open calls hold this many bytes. */
export const openBytesMax: number = 128 * 1024 * 1024;
const smallBytesMax = 256;

type Method = (...given: unknown[]) => Promise<unknown>;

/** The limits of one method. */
interface CallLimits {
  /** @defaultValue `openCallsMax` */
  readonly callsMax?: number;
  /** @defaultValue `openBytesMax` */
  readonly bytesMax?: number;
  /** The size that one call can have. Only a method with this limit has its arguments measured. */
  readonly callBytesMax?: number;
}

/** Counts the open calls of one method, and the bytes that they hold. */
export class CallCount {
  open = 0;
  bytes = 0;
  readonly #callsMax: number;
  readonly #bytesMax: number;
  /** The calls that are refused in a row share one error, because a stack trace for each would take more memory than the open calls do. */
  #refusal: AppendError | undefined;

  constructor({ callsMax = openCallsMax, bytesMax = openBytesMax }: CallLimits = {}) {
    this.#callsMax = callsMax;
    this.#bytesMax = bytesMax;
  }

  /** Returns the error for a further call, if the open calls have reached a limit. */
  refusalOf(call: string): AppendError | undefined {
    const isFull = this.bytes >= this.#bytesMax;
    if (!isFull && this.open < this.#callsMax) return undefined;
    if (this.#refusal !== undefined) return this.#refusal;
    const amount = isFull ? `${Math.floor(this.#bytesMax / 2 ** 20)} MiB of` : this.#callsMax.toLocaleString('en-US');
    const problem = `${call} is refused, because this process has ${amount} such calls open`;
    const remedy = 'await some calls before you make more, and check that a majority is running';
    this.#refusal = new AppendError('PAXAKOS_OVERLOADED', 'none', `${problem}: ${remedy}`);
    return this.#refusal;
  }

  /** Counts a call and its bytes until `result` settles. */
  until<Result>(result: Promise<Result>, bytes: number): Promise<Result> {
    this.open += 1;
    // The limit of calls already bounds the small ones, so they need no callback of their own.
    if (bytes > smallBytesMax) {
      this.bytes += bytes;
      const free = (): void => {
        this.bytes -= bytes;
      };
      result.then(free, free);
    }
    return result.then(this.#onResult, this.#onError) as Promise<Result>;
  }

  readonly #onResult = (result: unknown): unknown => {
    this.#leave();
    return result;
  };

  readonly #onError = (error: unknown): never => {
    this.#leave();
    throw error;
  };

  #leave(): void {
    this.open -= 1;
    this.#refusal = undefined;
  }
}

/**
 * Limits the open calls of an API (H132). Each method has its own count, so that the function of `locks.using` can still write while
 * further calls of `using` are refused.
 */
export class OpenCalls {
  readonly #counts = new Map<string, CallCount>();
  readonly #limits: Readonly<Record<string, CallLimits>>;

  /** `limits` names the methods whose limits are not the defaults. */
  constructor(limits: Readonly<Record<string, CallLimits>> = {}) {
    this.#limits = limits;
  }

  /**
   * Makes these asynchronous methods of `target` reject with `PAXAKOS_OVERLOADED` at the limit. Methods of several targets share a count if
   * they have the same name. `owner` names the target in the error. A call does not count if `isExempt` accepts its first argument.
   */
  limit<Target extends object>(
    owner: string,
    target: Target,
    calls: readonly (keyof Target & string)[],
    isExempt?: (first: unknown) => boolean,
  ): Target {
    for (const call of calls) {
      const method = (target[call] as Method).bind(target);
      const name = owner === '' ? call : `${owner}.${call}`;
      const count = this.#counts.getOrInsertComputed(call, () => new CallCount(this.#limits[call]));
      const callBytesMax = this.#limits[call]?.callBytesMax;
      const limited: Method = (...given) => {
        if (isExempt?.(given[0]) === true) return method(...given);
        const refusal = count.refusalOf(name);
        if (refusal !== undefined) return Promise.reject(refusal);
        return count.until(method(...given), callBytesMax === undefined ? 0 : roughBytesOf(given, callBytesMax));
      };
      Object.defineProperty(target, call, { value: limited, writable: true, configurable: true });
    }
    return target;
  }
}
