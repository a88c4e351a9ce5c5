import { isPaxakosError } from '@paxakos/core/contracts';
import type { WorkPauses } from '@paxakos/core/plugin-kit';
import type { Increment, LimitsChange, PrefixDeletion } from '../state/map-entry.ts';
import type { CallResult, ChangeWriter } from './calls/change-writer.ts';
import type { MapStore } from './map-store.ts';
import type { TransactionRunner } from './transactions/transaction-runner.ts';

/** What all maps of one process share. */
export interface MapParts {
  readonly store: MapStore;
  readonly writer: ChangeWriter;
  readonly transactions: Pick<TransactionRunner, 'carryOut'>;
  readonly pauses: WorkPauses;
}

/** Resolves to `undefined` if a member is too old for the step, which then has had no effect. */
export async function commitStep(
  { writer }: { readonly writer: Pick<ChangeWriter, 'commit'> },
  step: Increment | PrefixDeletion | LimitsChange,
  signal: AbortSignal | undefined,
): Promise<CallResult | undefined> {
  try {
    return await writer.commit({ conditions: [], operations: [], step }, signal);
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_UPGRADE') && error.effect === 'none') return undefined;
    throw error;
  }
}
