import type { OpenCalls } from '@paxakos/core/internal';
import type { Probe } from '@paxakos/link/internal';
import type { CallParts } from './calls/call-parts.ts';
import type { TransactionRunner } from './transactions/transaction-runner.ts';

export type EvictionRecorder = (map: string, count: number) => void;

/** What all maps of one process share. */
export interface MapParts extends CallParts {
  readonly transactions: Pick<TransactionRunner, 'carryOut'>;
  /** Lets traces observe the writes. */
  readonly probe: Probe;
  readonly openCalls: OpenCalls;
  /** Each of these functions is called for each call of `countEvictions`. */
  readonly evictionRecorders: readonly EvictionRecorder[];
}
