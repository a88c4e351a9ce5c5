import type { CoordNum } from '@paxakos/core/contracts';

/**
 * Returns a negative value if the first coordination number is less than the second one. This function does not rely on core, because core
 * is the code under test.
 */
export function orderOf(first: CoordNum, second: CoordNum): number {
  if (first.counter !== second.counter) return first.counter - second.counter;
  const [one, other] = [`${first.node} ${first.life}`, `${second.node} ${second.life}`];
  return one < other ? -1 : one > other ? 1 : 0;
}
