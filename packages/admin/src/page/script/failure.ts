import type { ErrorAnswer } from '../../answers.ts';
import { sentences } from './texts.ts';

/** A request that has failed, or an action that the page refuses. Only an answer of the node has a `code`. */
export interface Failure extends Error, Partial<Omit<ErrorAnswer, 'message'>> {
  /** The HTTP status, if there was an answer. */
  readonly status?: number | undefined;
  /** When the request was sent, on the clock of `performance`. Absent if the page itself refuses. */
  readonly sentAt?: number;
  /** True if an outage could explain the failure. */
  readonly isUnavailable?: boolean;
  /** What the earlier requests of the same action have done. */
  readonly done?: string;
}

export const refusal = (message: string, remedy: string | undefined): Failure =>
  Object.assign(new Error(message), remedy === undefined ? {} : { remedy });

export const textOf = ({ message, remedy }: Failure): string => sentences([message, remedy]);

export type Outcome<Value> = { value: Value; failure?: undefined } | { value?: undefined; failure: Failure };

export const outcomeOf = <Value>(work: Promise<Value>): Promise<Outcome<Value>> =>
  work.then(
    (value) => ({ value }),
    (failure: Failure) => ({ failure }),
  );
