import { isPaxakosError } from '@paxakos/core/contracts';
import { entryChangesMax } from '../../state/entries/change-history.ts';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import { type CallParts, commitStep } from './call-parts.ts';

/** The pause between entries, in milliseconds. It lets watches read the changes before the history overflows. */
const pauseMs = 20;

/** Deletes the keys that begin with `key`, with one entry for each 1,024 of them. Resolves to their number. */
export async function deletePrefix(
  parts: CallParts,
  { map, key }: KeyAddress,
  signal: AbortSignal | undefined,
): Promise<number> {
  let deleted = 0;
  let upTo = 0;
  let after = '';
  /** The fallback for members that are too old for a prefix deletion: list the keys, and delete them by name. */
  const deleteListed = async (): Promise<number> => {
    const options = { consistency: 'linearizable', ...(signal !== undefined && { signal }) } as const;
    const items = await parts.store.range({ map, prefix: key, after, limit: entryChangesMax }, options);
    const operations = items.map((item) => ({ map, key: item.key }));
    if (items.length > 0) await parts.writer.commit({ conditions: [], operations }, signal);
    after = items.at(-1)?.key ?? after;
    return items.length;
  };
  try {
    for (; ; await parts.pauses.pause(pauseMs)) {
      const outcome = await commitStep(parts, { kind: 'prefix', map, key, upTo }, signal);
      const count = outcome?.count ?? (await deleteListed());
      deleted += count;
      if (count < entryChangesMax) return deleted;
      upTo ||= outcome?.version ?? 0;
    }
  } catch (error) {
    throw deleted > 0 && isPaxakosError(error) ? Object.assign(error, { effect: 'unknown' }) : error;
  }
}
