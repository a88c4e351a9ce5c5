import type { CoordNum, LifeId, NodeId } from '../../contracts/index.ts';

/** Returns a negative number if `a` is less than `b`, 0 if they are the same, and a positive number otherwise. */
export function compareCoordNums(a: CoordNum, b: CoordNum): number {
  if (a === b) return 0;
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  if (a.life !== b.life) return a.life < b.life ? -1 : 1;
  return 0;
}

/** Returns true if both coordination numbers are equal, or if both are `undefined`. */
export function sameCoordNum(a: CoordNum | undefined, b: CoordNum | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && compareCoordNums(a, b) === 0);
}

/** Returns the greater coordination number, or `undefined` if both are `undefined`. */
export function greaterCoordNum(a: CoordNum | undefined, b: CoordNum | undefined): CoordNum | undefined {
  if (a === undefined) return b;
  if (b === undefined) return a;
  return compareCoordNums(a, b) >= 0 ? a : b;
}

/**
 * Returns a coordination number that is greater than `greatest`. It contains the id of this run of the process (`life`), so no other
 * process ever uses the same number.
 */
export function nextCoordNum(greatest: CoordNum | undefined, node: NodeId, life: LifeId): CoordNum {
  return { counter: (greatest?.counter ?? 0) + 1, node, life };
}
