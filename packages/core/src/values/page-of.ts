// The page layout of `StateMap` and `BytesMap` (linear hashing: Litwin, 1980). The number of pages follows from the number of entries, one page per
// 64. So the layout depends only on the entries, and not on the order of the changes. Adding or removing the last page affects only one other page.

/** The average number of entries per page. The first write to a page after a `freeze` copies the page. */
const pageEntries = 64;

/** Returns the number of pages for this number of entries. */
export function pagesFor(entries: number): number {
  return Math.max(1, Math.ceil(entries / pageEntries));
}

/** Returns the index of the page for a hash. */
export function pageOf(hash: number, pages: number): number {
  const mask = 2 ** (32 - Math.clz32(pages - 1)) - 1;
  const index = hash & mask;
  return index < pages ? index : hash & (mask >>> 1);
}

/** Returns a hash whose low bits depend on all characters (FNV-1a, with the last steps of MurmurHash3). */
export function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
