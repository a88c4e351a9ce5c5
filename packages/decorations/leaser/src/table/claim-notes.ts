import { type Clock, InvalidError } from '@paxakos/core/contracts';
import type { LeaseClaim } from './lease-entry.ts';

/** The longest label. Even with every character escaped, an id with such a label fits into 1,024 characters. */
const labelLengthMax = 128;

/** Returns a label. Throws an `InvalidError` unless it is a line of 1 to 128 characters. */
export function checkedLabel(option: string, label: unknown): string {
  if (typeof label === 'string' && label !== '' && label.length <= labelLengthMax && !/[\p{Cc}\p{Cs}]/u.test(label))
    return label;
  throw new InvalidError(option, label, 'pass a string of 1 to 128 characters without control characters');
}

/**
 * Returns the text that puts a label into the id of a session or a claim. Every release stores ids, so labels need no new format version. Slashes
 * are escaped, because they would change the owner that the id names.
 */
export function labelNote(label: string | undefined): string {
  return label === undefined ? '' : `~${label.replace(/[%/~]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`)}~`;
}

/**
 * Returns the part of a session id that records the label of the process and the current time. `note` is the result of `labelNote`, and is empty
 * without a label.
 */
export function sessionNote(note: string, clock: Clock): string {
  return note === '' ? '' : `${note}${wallMsOf(clock)}`;
}

/**
 * Returns the suffix that puts a process's `lifeMark` into the ids of its sessions. A member may end these sessions once it has proof that the
 * process is dead.
 */
export const lifeNote = (lifeMark: string): string => `@life:${lifeMark}`;

/** Returns the current time in whole milliseconds, from the wall clock if there is one. The ages of claims are computed from such times. */
export function wallMsOf(clock: Clock): number {
  return Math.floor(clock.wallNow?.() ?? clock.now());
}

export function notesIn(id: string, holder: string): { readonly label?: string; readonly at?: number } {
  const [, label, at] = /^\/[^/]*\/\d+~([^~\p{Cc}]+)~(\d{0,15})/u.exec(id.slice(holder.length)) ?? [];
  if (label === undefined) return {};
  return { label: label.replace(/%(?:25|2f|7e)/g, decodeURIComponent), ...(at && { at: Number(at) }) };
}

/**
 * Returns the label of a claim, and the time since which it waits or holds its leases. If no entry has recorded that time, returns the
 * earlier time at which its session began. Both are `undefined` if the process has no label.
 */
export function claimDetails({ claim, session, holder, since }: LeaseClaim): {
  readonly label: string | undefined;
  readonly since: number | undefined;
} {
  const { label, at } = notesIn(session, holder);
  return { label: notesIn(claim, holder).label ?? label, since: since ?? at };
}
