import type { ClientServices, MemberContext } from '@paxakos/coordination';

const namedMax = 5;

/** Joins the first names, and reads no further ones. */
export function listOf(names: Iterable<string>, separator = ', '): string {
  const first: string[] = [];
  for (const name of names) if (first.push(name) > namedMax) break;
  return (first.length > namedMax ? [...first.slice(0, namedMax), 'and more'] : first).join(separator);
}

/** Returns true if a problem must name no kind, key or schedule. Every client can read it, also one from which `authorize` hides these names. */
export const hidesNames = (host: MemberContext['host'] | undefined): boolean =>
  (host?.uses as { readonly clients?: ClientServices } | undefined)?.clients?.isRestricted === true;
