// The lock file (claim) of a directory also records which format versions the service may use. Each process that locks the directory writes a new
// claim, so the record is also correct after a rollback to an older release.
import type { HolderTraits } from '../files/file-system.ts';
import type { Claim } from './claim-file.ts';

type Formats = HolderTraits['formats'];

/** A claim file above 4,096 bytes is ignored, so the formats are left out if their JSON is longer than this. */
const formatsBytesMax = 1_024;

export function formatsIfSmall(formats: Formats): Formats {
  return Buffer.byteLength(JSON.stringify(formats ?? {})) <= formatsBytesMax ? formats : undefined;
}

/**
 * Returns the format versions that these claims (lock files) record, or `undefined` if the claims disagree. There can be several claims, because a
 * process that is killed during its start leaves one behind.
 */
export function formatsIn(claims: readonly Claim[]): Formats {
  const [first, ...others] = claims.map(({ text }) => decoded(text));
  return others.every((each) => JSON.stringify(each) === JSON.stringify(first)) ? formatsIfSmall(first) : undefined;
}

function decoded(text: string): Formats {
  try {
    const { formats } = JSON.parse(text) as HolderTraits;
    return formats instanceof Object && Object.values(formats).every(Number.isSafeInteger) ? formats : undefined;
  } catch {
    return undefined;
  }
}
