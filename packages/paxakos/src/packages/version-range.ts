/** Returns true if `version` is below `other`. A prerelease counts as its release. */
export function isOlder(version: string, other: string): boolean {
  const releaseOf = (text: string): number[] => text.split('.', 3).map((part) => Number.parseInt(part, 10));
  const theirs = releaseOf(other);
  const differences = releaseOf(version).map((part, at) => part - (theirs[at] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/** Returns true if `version` is in `range`. Supports only ranges of the form `>=0.3.0 <1.0.0`, and returns false for any other form. */
export function isInRange(version: string, range: string): boolean {
  const [, from, below] = /^>=(\S+) <(\S+)$/.exec(range) ?? [];
  return from !== undefined && below !== undefined && !isOlder(version, from) && isOlder(version, below);
}
