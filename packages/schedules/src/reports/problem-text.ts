import type { ClientServices, MemberContext } from '@paxakos/coordination';

const namedMax = 5;

/** Joins the first `namedMax` names, and adds "and more" if there are others. It stops iterating there. */
export function listOf(names: Iterable<string>, separator = ', '): string {
  const first: string[] = [];
  for (const name of names) if (first.push(name) > namedMax) break;
  return (first.length > namedMax ? [...first.slice(0, namedMax), 'and more'] : first).join(separator);
}

/**
 * Returns true if health problems must not name any kind, key or schedule. Every client can read the health, even a client from which `authorize`
 * hides these names.
 */
export const hidesNames = (host: MemberContext['host'] | undefined): boolean =>
  (host?.uses as { readonly clients?: ClientServices } | undefined)?.clients?.isRestricted === true;
