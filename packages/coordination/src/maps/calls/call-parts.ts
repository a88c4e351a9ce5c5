import { isPaxakosError } from '@paxakos/core/contracts';
import type { WorkPauses } from '@paxakos/core/plugin-kit';
import type { Increment, LimitsChange, PrefixDeletion } from '../../state/entries/map-entry.ts';
import type { MapStore } from '../map-store.ts';
import type { CallResult, ChangeWriter } from './change-writer.ts';

/** The dependencies of the map calls other than transactions. */
export interface CallParts {
  readonly store: MapStore;
  readonly writer: ChangeWriter;
  readonly pauses: WorkPauses;
}

/** Commits an increment, a prefix deletion or a change of limits. Resolves to `undefined`, without any effect, if a member is too old for it. */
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
