import type { CallParts } from './calls/call-parts.ts';
import type { TransactionRunner } from './transactions/transaction-runner.ts';

/** What all maps of one process share. */
export interface MapParts extends CallParts {
  readonly transactions: Pick<TransactionRunner, 'carryOut'>;
}
