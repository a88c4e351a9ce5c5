import type { ClusterId, Founding } from '../contracts/index.ts';
import { hashId } from './hash-id.ts';

/**
 * Returns the id of a cluster with this founding (rule P13). It is unique, because the incarnations of the founders are random.
 */
export function clusterIdOf(name: string, founding: Founding): ClusterId {
  return hashId(JSON.stringify([name, ...factsOf(founding)]));
}

/**
 * Returns true if two founders propose the same cluster. Ignores the incarnations, because the two may not have met the same incarnations
 * yet.
 */
export function isSameProposal(a: Founding, b: Founding): boolean {
  return JSON.stringify(factsOf({ ...a, incarnations: [] })) === JSON.stringify(factsOf({ ...b, incarnations: [] }));
}

/** Returns the facts of a founding in an order that is the same for all founders. */
function factsOf({ members, concurrency, incarnations, snapshot }: Founding): readonly unknown[] {
  const named = members.map(({ id, address = null, votes = true }) => [id, address, votes] as const);
  return [concurrency, named.sort(byId), [...incarnations].sort(byId), snapshot?.round, snapshot?.checksum];
}

function byId([a]: readonly [string, ...unknown[]], [b]: readonly [string, ...unknown[]]): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
