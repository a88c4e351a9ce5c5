import type { AnyLogEntry } from './log-entry.ts';
import type { EntryKind } from './message.ts';
import type { RoundNum } from './numbers.ts';

/** A committed entry that was read from a node's log. */
export interface LoggedEntry {
  readonly round: RoundNum;
  readonly kind: EntryKind;
  /** Empty for a system entry. */
  readonly type: string;
  readonly bytesLength: number;
  /** Decodes the entry, and passes on the errors of the codec. Returns `undefined` for a system entry. */
  entry(this: void): AnyLogEntry | undefined;
}
