import { isPaxakosError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import type { CalculatorOperation, Outcome } from '../calculator/calculator-operation.ts';

/** The answer to one operation, as sent in JSON. */
export interface Answer {
  /** The number of the line in the request, starting at 1. Only set if the response has one answer per line. */
  readonly line?: number;
  readonly id?: string;
  /** The round in which the operation was committed. `value` is the value of the calculator after the operation. */
  readonly round?: number;
  readonly value?: number;
  readonly refused?: Outcome['refused'];
  readonly repeated?: true;
  /**
   * A stable error code. `INVALID` and `ID_TAKEN` are permanent. After any other error, the client can send the operation again
   * with the same id.
   */
  readonly error?: string;
  readonly reason?: string;
  /** `'unknown'` if the operation may still take effect. */
  readonly effect?: 'none' | 'unknown';
}

export function invalidAnswer(reason: string): Answer {
  return { error: 'INVALID', reason };
}

export function outcomeAnswer({ id }: CalculatorOperation, outcome: Outcome): Answer {
  if (outcome.refused !== 'id taken') return { id, ...outcome };
  return { id, error: 'ID_TAKEN', reason: 'the id belongs to another operation', effect: 'none' };
}

export function errorAnswer({ id }: CalculatorOperation, error: unknown): Answer {
  const effect = (error as { readonly effect?: unknown }).effect === 'none' ? 'none' : 'unknown';
  return { id, error: isPaxakosError(error) ? error.code : 'FAILED', reason: reasonOf(error), effect };
}

/** Returns the HTTP status code for a response that consists of this answer. */
export function statusCodeOf({ error }: Answer): number {
  if (error === undefined) return 200;
  if (error === 'INVALID') return 400;
  return error === 'ID_TAKEN' ? 409 : 503;
}
