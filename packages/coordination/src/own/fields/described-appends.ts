import { type AnyLogEntry, type AppendOptions, type Commit, showText } from '@paxakos/core/contracts';
import { encodeWithin, wireErrorOf } from '@paxakos/core/plugin-kit';
import { type ClientAppendOptions, type ClusterLink, checkAppendOptions, type EntryDescription } from '@paxakos/link';
import { CheckQueue } from '@paxakos/requests';
import { andThen } from '../../shared/and-then.ts';
import { warnInTransaction } from '../../shared/running-transaction.ts';
import type { MemberVersion } from '../member-version.ts';
import { droppedBy, tooNewFor } from './dropped-fields.ts';

/** The link refuses a larger entry, so such an entry is not copied. */
const entryBytesMax = 16 * 1024 * 1024;

/**
 * Returns the `append` of a client that has a definition. It tells the member which fields the client's own schema drops, so that an older
 * schema drops no others. Applications do not need this function.
 */
export function describedAppends(
  link: ClusterLink,
  versions: readonly MemberVersion[],
): (
  entry: AnyLogEntry,
  options?: { readonly [Name in keyof ClientAppendOptions]?: ClientAppendOptions[Name] | undefined },
) => Promise<Commit<unknown>> {
  const [oldest, newest] = [versions[0], versions.at(-1)] as [MemberVersion, MemberVersion];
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
      (dropped = []) => {
        const description = { version: newest.version, droppedFields: dropped };
        if (oldest === newest) return description;
        // Prepare the refusal for a member that is too old to read descriptions, which may take over during the call. Such a member has never
        // switched, so it runs the oldest version.
        const compare = (theirs: readonly string[] = []): EntryDescription => {
          const field = theirs.find((path) => !dropped.includes(path));
          if (field === undefined) return description;
          const { type } = entry;
          return {
            ...description,
            refusalBy: (id) => wireErrorOf(tooNewFor(id, oldest.version, type, field), link.codec),
          };
        };
        return andThen(() => droppedBy(oldest.checks.get(entry?.type), entry), compare);
      },
    );
  return async (given, options = {}) => {
    warnInTransaction('', 'append');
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
    // The append will fail with the same error, and report it.
    return entry;
  }
}
