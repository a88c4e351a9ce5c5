import type { ClaimRequest, LeaseEntry, ReleaseEntry, TakeEntry } from '../src/index.ts';

let ids = 0;

/** Adds an id to an entry. */
export function entryOf<const Fields extends { readonly type: LeaseEntry['type'] }>(
  fields: Fields,
): Fields & { readonly id: string } {
  ids += 1;
  return { ...fields, id: `e${ids}` };
}

/** Makes claims for the lease x, unless the requests say otherwise. */
export function take(
  requests: readonly (Partial<ClaimRequest> & Pick<ClaimRequest, 'claim'>)[],
  session = 's',
): TakeEntry {
  const claims = requests.map((request) => ({ names: ['x'], limit: 1, queue: true, ...request }));
  return entryOf({ type: 'lease/take', session, holder: 'a', durationMs: 1_000, claims });
}

export function release(...claims: readonly string[]): ReleaseEntry {
  return entryOf({ type: 'lease/release', claims });
}
