/** A payload below this size in bytes does not count towards a window. The limits on the number of requests bound its memory. */
const weighedBytesMin = 1_024;
/** From about this size on, a message travels as a block: its receiver fetches it, and other messages overtake it. */
export const blockBytesMin: number = 127 * 1_024;
/** From this size on, an entry may travel as a block on its way to the leader. */
export const largeBytesMin: number = 120 * 1_024;
/** The window size: a sender waits while this weight is in flight between one client and its member. */
export const windowWeight: number = 4 * 1_024 * 1_024;
/** A client acknowledges its answers as soon as they add up to this weight, and otherwise at its next tick. */
export const receiptWeight: number = 64 * 1_024;

/**
 * Returns the weight of a payload: the bytes that it counts in a send window. A payload below `blockBytesMin` counts twice, because a lock renewal
 * cannot overtake it. A larger payload travels as a block, and counts as at least a sixteenth of the window. So a window holds at most 16 blocks,
 * which is half of what a receiver fetches from one peer at once.
 */
export function weightOf(bytes: number): number {
  return bytes < weighedBytesMin ? 0 : Math.max(bytes, Math.min(2 * bytes, windowWeight / 16));
}

/**
 * Returns true if a message between two processes of one machine should not travel as a block. Both sides would hash the block, and keep it for a
 * resend, which gains nothing on a link that is fast and loses nothing. A message above half a window would delay the others for too long.
 */
export function fitsInline({ length }: Uint8Array): boolean {
  return length >= blockBytesMin && length <= windowWeight / 2;
}
