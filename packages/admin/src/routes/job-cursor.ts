// The cursor of the bulk job routes, which travels as the text in the field `after`.
import { InvalidError } from '@paxakos/core/contracts';

export interface JobCursor {
  /** The key after which the listing of the kind continues, or `null` if it is complete. */
  readonly key: string | null;
  /** The groups whose waiting jobs are not all cancelled yet. */
  readonly groups: readonly string[];
}

const prefix = 'paxakos/cursor:';

/**
 * Encodes a cursor as text. If only `key` matters, the text is just that key. Returns `null` if no job is left, and never
 * returns an empty text.
 */
export function cursorTextOf(cursor: JobCursor): string | null {
  const { key, groups } = cursor;
  const isPlain = groups.length === 0 && (key === null || !key.startsWith(prefix));
  return isPlain ? key : prefix + JSON.stringify(cursor);
}

export function cursorIn(text: string, groupsMax: number): JobCursor {
  if (!text.startsWith(prefix)) return { key: text, groups: [] };
  try {
    const cursor = JSON.parse(text.slice(prefix.length)) as JobCursor;
    if (cursor.groups.length <= groupsMax && cursor.groups.every((group) => typeof group === 'string')) return cursor;
  } catch {
    // Ignore the parser's error, because the error below also says what to do.
  }
  throw new InvalidError('after', undefined, 'pass the after of the previous answer unchanged', 'is damaged');
}
