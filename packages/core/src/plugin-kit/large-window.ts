/** The window begins with this size, which a link of 30 kB/s carries in time. */
const initialBytes = 512 * 1_024;
/** An entry that takes less than the first time, in milliseconds, widens the window. One that takes more than the second narrows it. */
const quickMs = 10_000;
const slowMs = 15_000;

/**
 * The size up to which large entries overlap. They share their link and arrive at about the same time, so on a narrow link all of them
 * would miss their time limit of 30 s. The window therefore doubles for as long as its entries are quick, as in the slow start of TCP.
 */
export class LargeWindow {
  bytes: number = initialBytes;

  /** Records the success of an entry that has been under way for `ms` milliseconds. */
  onSuccess(entryBytes: number, ms: number, bytesMax: number): void {
    if (ms < quickMs) this.bytes = Math.max(Math.min(this.bytes + entryBytes, bytesMax), this.bytes);
    else if (ms > slowMs) this.bytes = Math.max(this.bytes - entryBytes / 2, 0);
  }
}
