import { InvalidError } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { StableStorageOptions } from './stable-storage.ts';

/** The options of `fsStorage`. */
export interface FsStorageOptions {
  /**
   * The directory for the files: a path, which may begin with `~/`, or a `file:` URL. Surrounding white space and quotes are ignored. The
   * directory is created if it does not exist. Each node needs its own directory, on a local disk.
   */
  readonly directory: string;
  /**
   * The size of each log file in bytes, at least 4,096. Files are preallocated to this size.
   * @defaultValue 16 MiB
   */
  readonly segmentBytes?: number;
  /**
   * Limits how much of the log is kept for lagging peers after a snapshot has covered it. Both limits apply. The log is deleted a whole
   * file at a time. Without this option, the only member of a cluster keeps nothing.
   */
  readonly retain?: {
    /**
     * The number of rounds to keep, counted back from the round of the snapshot.
     * @defaultValue 1,000,000
     */
    readonly entries?: number;
    /**
     * The number of bytes to keep.
     * @defaultValue 256 MiB
     */
    readonly bytes?: number;
  };
}

const mebibyte = 1_048_576;
const segmentBytesMin = 4_096;

/** Returns the options with all defaults filled in. Throws an `InvalidError` if an option is invalid. */
export function checkedOptions(options: FsStorageOptions): StableStorageOptions {
  const { directory, segmentBytes = 16 * mebibyte, retain = {} } = options;
  checkNames('retain', retain, ['entries', 'bytes']);
  const { entries = 1_000_000, bytes = 256 * mebibyte } = retain;
  if (typeof directory !== 'string' || directory === '' || directory.includes('\0')) {
    throw new InvalidError('directory', directory, 'pass the path of a directory that no other node uses');
  }
  if (!Number.isSafeInteger(segmentBytes) || segmentBytes < segmentBytesMin) {
    throw new InvalidError('segmentBytes', segmentBytes, `pass a whole number of bytes, ${segmentBytesMin} or more`);
  }
  checkLimit('retain.entries', entries, 'rounds');
  checkLimit('retain.bytes', bytes, 'bytes');
  const isRetainGiven = retain.entries !== undefined || retain.bytes !== undefined;
  return { directory, segmentBytes, retain: { entries, bytes }, retainsOnlyForPeers: !isRetainGiven };
}

function checkLimit(option: string, value: number, unit: string): void {
  const isLimit = value === Number.POSITIVE_INFINITY || (Number.isSafeInteger(value) && value >= 0);
  if (!isLimit) throw new InvalidError(option, value, `pass a whole number of ${unit}, 0 or more, or Infinity`);
}
