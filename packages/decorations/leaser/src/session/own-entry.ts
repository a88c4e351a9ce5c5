import {
  type BatchOutcome,
  type BatchResult,
  decodeLeaseBatch,
  type LeaseBatch,
  type LeaseBatchEntry,
} from '../table/lease-batch.ts';
import type { ClaimRequest, LeaseEntry, TakeResult } from '../table/lease-entry.ts';

/** An applied entry that renews a lease session, reduced to what `lease/take`, `lease/extend` and `lease/batch` have in common. */
export interface OwnEntry {
  readonly id: string;
  readonly claims: readonly ClaimRequest[];
  readonly results: readonly (TakeResult | BatchResult)[];
}

/** Converts an applied entry and its outcome to an `OwnEntry`. Returns `undefined` if the entry renews no session. */
export function ownEntryOf(
  entry: LeaseEntry | LeaseBatchEntry,
  outcome: unknown,
  batch: LeaseBatch | undefined = entry.type === 'lease/batch' ? decodeLeaseBatch(entry.bytes) : undefined,
): (OwnEntry & { readonly session: string }) | undefined {
  const { id } = entry;
  if (entry.type === 'lease/extend') return { id, session: entry.session, claims: [], results: [] };
  if (entry.type === 'lease/take')
    return { id, session: entry.session, claims: entry.claims, results: outcome as readonly TakeResult[] };
  if (batch === undefined || batch.claims.length === 0) return undefined;
  return { id, session: batch.session, claims: batch.claims, results: (outcome as BatchOutcome).slice(3) };
}
