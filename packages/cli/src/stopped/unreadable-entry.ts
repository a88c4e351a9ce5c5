// Detects a log that another codec has written. A codec such as SuperJSON writes valid JSON, so decoding does not fail. But the state would
// ignore each entry as malformed, and a command would show empty maps.
import { type Codec, jsonCodec } from '@paxakos/core';
import type { Entry } from '@paxakos/core/contracts';
import { decodeWith } from '@paxakos/core/internal';
import { decodeRecord, payloadOf, typeOf } from '@paxakos/core/internal/formats';
import { showText } from '@paxakos/settings';

/** The fields that show whether an entry was decoded correctly. The entries of maps and locks must contain a `Uint8Array`. */
interface Payload {
  readonly type?: unknown;
  readonly bytes?: unknown;
  readonly operations?: readonly { readonly value?: unknown }[];
}

const batchTypes: readonly string[] = ['map/batch', 'lease/batch'];

/** Describes the first entry that `codec` cannot decode correctly. A service never changes its codec, so one entry of each type is enough. */
export async function unreadableEntryIn(
  records: AsyncIterable<Uint8Array>,
  codec: Codec = jsonCodec,
): Promise<string | undefined> {
  const readable = new Set<string>();
  for await (const bytes of records)
    for (const entry of entriesIn(bytes)) {
      const type = typeOf(entry);
      if (entry.kind !== 'application' || readable.has(type)) continue;
      if (!isRestored(entry, codec)) return `an entry of the type ${showText(type)} that another codec has written`;
      // Stop at the first good batch of map or lock changes: it proves that the codec handles both objects and bytes. Keep checking each
      // `map/transact` entry, because a transaction that only deletes contains no bytes, and proves less.
      if (batchTypes.includes(type)) return undefined;
      if (type !== 'map/transact') readable.add(type);
    }
  return undefined;
}

function entriesIn(bytes: Uint8Array): readonly Entry[] {
  const record = decodeRecord(bytes);
  if (record.type === 'accept') return record.entries;
  return record.type === 'entries' ? record.entries.map(({ entry }) => entry) : [];
}

function isRestored(entry: Entry, codec: Codec): boolean {
  const type = typeOf(entry);
  try {
    const payload = decodeWith(codec, payloadOf(entry)) as Payload;
    if (batchTypes.includes(type)) return payload.bytes instanceof Uint8Array;
    if (type === 'map/transact')
      return payload.operations?.every(({ value }) => value === undefined || value instanceof Uint8Array) === true;
    // With the default codec, the decoded entry must have its type. A custom codec need not return that field.
    return codec !== jsonCodec || payload.type === type;
  } catch {
    return false;
  }
}
