import { isPaxakosError } from '@paxakos/core/contracts';
import type { WorkPauses } from '@paxakos/core/plugin-kit';
import type { Increment, LimitsChange, PrefixDeletion } from '../../state/entries/map-entry.ts';
import type { MapStore } from '../map-store.ts';
import type { CallResult, ChangeWriter } from './change-writer.ts';

/** What a call needs that is no transaction. */
export interface CallParts {
  readonly store: MapStore;
  readonly writer: ChangeWriter;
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
