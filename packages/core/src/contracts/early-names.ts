// The names of types in the early release. See docs/guides/early-release.md.
import type { AppendEffect } from './errors.ts';
import type { IncarnationId, NodeId } from './numbers.ts';

/** @deprecated Use `AppendEffect`. */
export type Effect = AppendEffect;

/** @deprecated Use `AppendLeadership`: `'gain'` is `'acquire'`, `'maintain'` is `'require'`, and `'inquire'` is `'check'`. */
export type Importance = 'gain' | 'maintain' | 'inquire';

/** @deprecated Use `IncarnationId`. */
export type MemoryId = IncarnationId;

/** @deprecated Use `Founding['incarnations']`. */
export type Memories = readonly (readonly [NodeId, IncarnationId])[];

/** @deprecated Pass the `bytes` themselves. */
export interface EarlySnapshot {
  readonly round: number;
  readonly bytes: Uint8Array;
}

/**
 * The type of a deprecated, optional property. It must be `any`, because no other type compiles in all programs. Programs for the early release
 * read the property without checking for `undefined`. Later programs create the object without the property, or use its name for something else.
 */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type EarlyValue = any;
