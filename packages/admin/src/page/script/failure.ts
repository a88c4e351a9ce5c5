import type { ErrorAnswer } from '../../answers.ts';
import { sentence } from './texts.ts';

/** A request that has failed, or an action that the page refuses. Only an answer of the node has a `code`. */
export interface Failure extends Error, Partial<Omit<ErrorAnswer, 'message'>> {
  /** The HTTP status, if there was an answer. */
  readonly status?: number | undefined;
}

export const refusal = (message: string, remedy: string | undefined): Failure =>
  Object.assign(new Error(message), remedy === undefined ? {} : { remedy });

export const textOf = ({ effect, message, remedy }: Failure): string =>
  [message, effect === 'unknown' && 'the change may still take effect, so check before you repeat it', remedy]
    .flatMap((text) => (text ? `${sentence(text)}.` : []))
    .join(' ');

export type Outcome<Value> = { value: Value; failure?: undefined } | { value?: undefined; failure: Failure };

export const outcomeOf = <Value>(work: Promise<Value>): Promise<Outcome<Value>> =>
  work.then(
    (value) => ({ value }),
    (failure: Failure) => ({ failure }),
  );
