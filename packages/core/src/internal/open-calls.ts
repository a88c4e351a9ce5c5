// Each open call holds a few kilobytes in the queues below it. Those queues have limits too, but a call reaches them only after it has
// allocated most of that memory, and some only in a later microtask. So a loop without `await` must be refused at the entrance.
import { AppendError } from '../contracts/index.ts';

/** The maximum number of open calls of one method. */
export const openCallsMax = 65_536;
/** The limit for the reads of a node, which hold less memory than other calls. */
export const openReadsMax: number = 2 * openCallsMax;

type Method = (...given: unknown[]) => Promise<unknown>;

/** Counts the open calls of one method. */
class CallCount {
  readonly max: number;
  open = 0;
  /** The calls that are refused in a row share one error, because a stack trace for each would take more memory than the open calls do. */
  refusal: AppendError | undefined;

  constructor(max: number) {
    this.max = max;
  }

  readonly onResult = (result: unknown): unknown => {
    this.#leave();
    return result;
  };

  readonly onError = (error: unknown): never => {
    this.#leave();
    throw error;
  };

  #leave(): void {
    this.open -= 1;
    this.refusal = undefined;
  }
}

/**
 * Limits the open calls of an API (H132). Each method has its own count, so that the function of `locks.using` can still write while
 * further calls of `using` are refused.
 */
export class OpenCalls {
  readonly #counts = new Map<string, CallCount>();
  readonly #limits: Readonly<Record<string, number>>;

  /** `limits` names the methods whose limit is not `openCallsMax`. */
  constructor(limits: Readonly<Record<string, number>> = {}) {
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
      const count = this.#counts.getOrInsertComputed(call, () => new CallCount(this.#limits[call] ?? openCallsMax));
      const limited: Method = (...given) => {
        if (isExempt?.(given[0]) === true) return method(...given);
        if (count.open >= count.max) {
          count.refusal ??= refusalOf(owner === '' ? call : `${owner}.${call}`, count.max);
          return Promise.reject(count.refusal);
        }
        const result = method(...given);
        count.open += 1;
        return result.then(count.onResult, count.onError);
      };
      Object.defineProperty(target, call, { value: limited, writable: true, configurable: true });
    }
    return target;
  }
}

function refusalOf(call: string, max: number): AppendError {
  const problem = `${call} is refused, because this process has ${max.toLocaleString('en-US')} such calls open`;
  const remedy = 'await some calls before you make more, and check that a majority is running';
  return new AppendError('PAXAKOS_OVERLOADED', 'none', `${problem}: ${remedy}`);
}
