import type { Codec } from '@paxakos/core/contracts';
import { decodeWith, isError, reasonOf, thrownText } from '@paxakos/core/internal';
import { thrownFields } from '@paxakos/core/plugin-kit';
import type { QueryFailure } from '@paxakos/errors';
import type { OwnState } from '../state/combined/combined-state.ts';
import { isSameBytes } from '../state/combined/same-bytes.ts';
import type { MutationTrial } from './mutation-trial.ts';
import { encodeForQuery, type QueryAnswer, resultBytesMax } from './query-messages.ts';

const textLengthMax = 1_000;

/** Runs one query of the application on a member. Any fault of the query's function becomes a failure answer, so that it affects only the caller. */
export class OwnQuery {
  readonly #read: (state: never, argument: never) => unknown;
  readonly #codec: Codec;
  readonly #trial: MutationTrial;
  /** Called once if the query answers differently on a frozen and thawed copy, which means that `freeze` or `thaw` loses data. */
  #onForgotten: (() => void) | undefined;

  constructor(
    read: (state: never, argument: never) => unknown,
    codec: Codec,
    trial: MutationTrial,
    onForgotten: () => void,
  ) {
    this.#onForgotten = onForgotten;
    this.#read = read;
    this.#codec = codec;
    this.#trial = trial;
  }

  answer(state: OwnState, argument: Uint8Array | undefined, replace: (restored: OwnState) => void): QueryAnswer {
    let tried: { readonly copy: OwnState; readonly answer: QueryAnswer } | undefined;
    const run = (copy: OwnState): number => {
      const answer = this.#run(copy, argument);
      tried = { copy, answer };
      return answer.type === 'result' ? (answer.value?.length ?? 0) : 0;
    };
    if (this.#trial.mutates(state, run, replace))
      return failure('mutation', 'changes the state, so this member refuses it: only read, and sort or edit a copy');
    if (tried?.copy === state) return tried.answer;
    const answer = this.#run(state, argument);
    if (tried === undefined || this.#onForgotten === undefined || isSame(tried.answer, answer)) return answer;
    // The query has answered differently on the copy and on the real state. Run it on both again before warning, because a query that reads the
    // clock or counts its calls differs anyway.
    if (isSame(tried.answer, this.#run(tried.copy, argument)) && isSame(answer, this.#run(state, argument))) {
      this.#onForgotten();
      this.#onForgotten = undefined;
    }
    return answer;
  }

  #run(state: OwnState, argument: Uint8Array | undefined): QueryAnswer {
    const read = this.#read;
    let result: unknown;
    try {
      // Decode the argument for each run, because the query may change its argument, and a watch uses the same bytes again.
      result = read(state as never, (argument && decodeWith(this.#codec, argument)) as never);
    } catch (thrown) {
      const cause = causeOf(thrown);
      return { ...failure('thrown', `has thrown: ${cause.message}`), cause };
    }
    try {
      return this.#encoded(result);
    } catch (thrown) {
      return failure('result', `returns a value that the codec cannot encode: ${causeOf(thrown).message}`);
    }
  }

  #encoded(result: unknown): QueryAnswer {
    if (result === undefined) return { type: 'result' };
    if (typeof (result as Partial<PromiseLike<unknown>> | null)?.then === 'function') {
      // An unhandled rejection would end the member's process.
      Promise.resolve(result).catch(() => {});
      return failure('result', 'returns a promise: make it synchronous, because entries change the state meanwhile');
    }
    const value = encodeForQuery(this.#codec, result, resultBytesMax);
    if (value !== undefined) return { type: 'result', value };
    return failure('result', 'returns too many bytes, because a result can be up to 1 MiB: return it in pages');
  }
}

function isSame(one: QueryAnswer, other: QueryAnswer): boolean {
  if (one.type !== 'result' || other.type !== 'result') return one.type === other.type;
  return isSameBytes(one.value, other.value);
}

function failure(reason: QueryFailure, problem: string): Extract<QueryAnswer, { type: 'failure' }> {
  return { type: 'failure', reason, problem };
}

function causeOf(thrown: unknown): { readonly name: string; readonly message: string; readonly code?: string } {
  const { name, message, code } = (thrownFields(thrown) ?? Object(thrown)) as Readonly<Record<string, unknown>>;
  const text = (value: unknown): string | undefined =>
    typeof value === 'string' ? value.slice(0, textLengthMax) : undefined;
  const known = text(code);
  return {
    name: text(name) ?? 'Error',
    message: text(isError(thrown) ? reasonOf(thrown) : message) ?? thrownText(thrown).slice(0, textLengthMax),
    ...(known && { code: known }),
  };
}
