import { type AnyLogEntry, type AppendOptions, type Commit, showText } from '@paxakos/core/contracts';
import { encodeWithin } from '@paxakos/core/internal';
import type { ClientAppendOptions, ClusterLink, EntryDescription } from '@paxakos/link';
import { checkAppendOptions, entryBytesMax } from '@paxakos/link/internal';
import { CheckQueue } from '@paxakos/requests';
import { andThen } from '../../shared/and-then.ts';
import type { MemberVersion } from '../member-version.ts';
import { droppedBy } from './dropped-fields.ts';

/**
 * Returns the `append` of a client that has a member definition. With each entry, it sends a description: the client's version, and the fields that
 * the client's own schema drops from the entry. If the member's schema is older and would drop any further field, the member refuses the entry, so
 * that no data is lost silently. Applications do not need this function.
 */
export function describedAppends(
  link: ClusterLink,
  versions: readonly MemberVersion[],
): (
  entry: AnyLogEntry,
  options?: { readonly [Name in keyof ClientAppendOptions]?: ClientAppendOptions[Name] | undefined },
) => Promise<Commit<unknown>> {
  const newest = versions.at(-1) as MemberVersion;
  const append = (link as Required<ClusterLink>).createOrderedAppender();
  const { clock, closed = link.signal, problems = new Set() } = link;
  const queue = new CheckQueue({
    clock,
    problems,
    signal: closed,
    reportTrouble: (trouble) => link.reportTrouble?.(trouble),
  });
  const describe = (entry: AnyLogEntry): EntryDescription | Promise<EntryDescription> =>
    andThen(
      () => droppedBy(newest.checks.get(entry?.type), entry),
      (dropped = []) => ({ version: newest.version, droppedFields: dropped }),
    );
  return async (given, options = {}) => {
    checkAppendOptions(options);
    let entry = given;
    let isPassed = false;
    const appending = queue.run({
      options: options as AppendOptions,
      value: describe(given),
      awaited: () => `the schema of type ${showText(entry.type)}`,
      pass(description) {
        isPassed = true;
        return append(entry, options as AppendOptions, description);
      },
    });
    // Copy an entry that has to wait, because the caller may reuse its object for the next append.
    if (!isPassed) entry = copyOf(link, given);
    return await appending;
  };
}

function copyOf({ codec }: ClusterLink, entry: AnyLogEntry): AnyLogEntry {
  try {
    const { id, ...rest } = entry;
    const bytes = encodeWithin(codec, rest, entryBytesMax);
    return bytes === undefined ? entry : { ...(codec.decode(bytes) as AnyLogEntry), id };
  } catch {
    // The codec cannot encode the entry. Do not throw here, because the append will fail with the same error, and report it.
    return entry;
  }
}
