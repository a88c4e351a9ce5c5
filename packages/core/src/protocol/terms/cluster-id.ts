import type { ClusterId, Founding } from '../../contracts/index.ts';

/**
 * Returns a 128-bit hash of a string, as 32 lower-case hexadecimal digits. The hash protects against accidental collisions, but
 * not against attacks.
 *
 * No built-in hash function is used, because the protocol is synchronous and also runs in browsers, where those functions are asynchronous.
 */
export function hashId(text: string): string {
  let a = 0x9e3779b9;
  let b = 0x243f6a88;
  let c = 0xb7e15162;
  let d = 0x85ebca6b;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    a = b ^ Math.imul(a ^ unit, 0x239b961b);
    b = c ^ Math.imul(b ^ unit, 0xab0e9789);
    c = d ^ Math.imul(c ^ unit, 0x38b34ae5);
    d = a ^ Math.imul(d ^ unit, 0xa1e38b93);
  }
  // Mixes the four 32-bit words, so that each of them affects every digit of the result.
  for (let pass = 0; pass < 2; pass += 1) {
    a = mixed(a, d, text.length);
    b = mixed(b, a, text.length);
    c = mixed(c, b, text.length);
    d = mixed(d, c, text.length);
  }
  return digitsOf(a) + digitsOf(b) + digitsOf(c) + digitsOf(d);
}

function mixed(lane: number, before: number, length: number): number {
  const sum = lane ^ Math.imul(before ^ (before >>> 16), 0x85ebca6b) ^ length;
  const product = Math.imul(sum ^ (sum >>> 13), 0xc2b2ae35);
  return product ^ (product >>> 16);
}

function digitsOf(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}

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
