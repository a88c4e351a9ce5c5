// The last claim of a directory says which formats its service may use. Every holder replaces it, so it is right after a rollback too.
import type { HolderTraits } from '../files/file-system.ts';
import type { Claim } from './claim-file.ts';

type Formats = HolderTraits['formats'];

/** A claim above 4,096 bytes counts as void, so longer formats are left out. */
const formatsBytesMax = 1_024;

export function fitting(formats: Formats): Formats {
  return Buffer.byteLength(JSON.stringify(formats ?? {})) <= formatsBytesMax ? formats : undefined;
}

/** Returns the formats if all claims name the same ones. A start that was killed leaves its claim beside that of the last holder. */
export function formatsIn(claims: readonly Claim[]): Formats {
  const [first, ...others] = claims.map(({ text }) => decoded(text));
  return others.every((each) => JSON.stringify(each) === JSON.stringify(first)) ? fitting(first) : undefined;
}

function decoded(text: string): Formats {
  try {
    const { formats } = JSON.parse(text) as HolderTraits;
    return formats instanceof Object && Object.values(formats).every(Number.isSafeInteger) ? formats : undefined;
  } catch {
    return undefined;
  }
}
