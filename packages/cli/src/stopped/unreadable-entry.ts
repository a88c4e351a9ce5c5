// Notices a log that another codec has written. A codec such as SuperJSON writes valid JSON, so decoding does not fail. The state would
// ignore each of its entries as malformed, and a command would show empty maps.
import { type Codec, jsonCodec } from '@paxakos/core';
import type { Entry } from '@paxakos/core/contracts';
import { decodeRecord, payloadOf, typeOf } from '@paxakos/core/formats';
import { showText } from '@paxakos/settings';

/** The fields that show whether a codec has restored an entry. The entries of maps and locks contain bytes. */
interface Payload {
  readonly type?: unknown;
  readonly bytes?: unknown;
  readonly operations?: readonly { readonly value?: unknown }[];
}

const batchTypes: readonly string[] = ['map/batch', 'lease/batch'];

/** Describes the first entry that `codec` does not restore. A service keeps its codec, so one entry of each type is enough. */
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
      // This entry has proven both the structure and the bytes. A transaction may only delete, and then has no bytes.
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
    const payload = codec.decode(new Uint8Array(payloadOf(entry))) as Payload;
    if (batchTypes.includes(type)) return payload.bytes instanceof Uint8Array;
    if (type === 'map/transact')
      return payload.operations?.every(({ value }) => value === undefined || value instanceof Uint8Array) === true;
    // Each entry is encoded with its type, but another codec need not return it.
    return codec !== jsonCodec || payload.type === type;
  } catch {
    return false;
  }
}
