import {
  decodeUtf8,
  encodeUtf8,
  entryIdBytesMax,
  entryTypeBytesMax,
  isWellFormed,
  makeEntry,
  payloadOf,
  typeOf,
} from '../communicator/index.ts';
import type { AnyLogEntry, Codec, Entry, SessionTicket } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import { ByteWriter, writeTicket } from '../plugin-kit/index.ts';

/** Converts the application's entries to the form in which they are sent and stored, and back. */
export interface EntryCodec {
  /** Encodes an entry. Throws an `InvalidError` if the entry is invalid. Codec errors propagate. */
  encode(entry: AnyLogEntry, ticket?: SessionTicket): Entry;
  /** Decodes an entry. Throws an `InvalidError` for a system entry or a malformed one. Codec errors propagate. */
  decode(entry: Entry): AnyLogEntry;
}

/**
 * Creates an entry codec. The id and the type go into the header, where every node can read them. The application's codec encodes
 * everything but the id. That includes the type, which the codec may need in order to decode the other fields.
 */
export function entryCodec(codec: Codec): EntryCodec {
  const writer = new ByteWriter();
  const ticketBytes = (ticket: SessionTicket): Uint8Array => {
    writer.reset();
    writeTicket(writer, ticket);
    return writer.view();
  };
  return {
    encode(entry, ticket) {
      const { id, ...rest } = checked(entry);
      const payload = codec.encode(rest);
      if (!(payload instanceof Uint8Array)) throw new InvalidError('codec.encode()', payload, 'return a Uint8Array');
      return makeEntry('application', idBytes(id), payload, typeBytes(rest.type), ticket && ticketBytes(ticket));
    },
    decode(entry) {
      if (entry.kind !== 'application')
        throw new InvalidError('entry.kind', entry.kind, 'only application entries can be decoded');
      const rest: unknown = codec.decode(payloadOf(entry));
      if (typeof rest !== 'object' || rest === null) throw new InvalidError('codec.decode()', rest, 'return an object');
      // If new keys followed the spread, V8 would create a hidden class for each entry, and `apply` would never be optimised.
      const decoded = { id: '', type: '', ...rest };
      decoded.id = decodeUtf8(entry.id);
      decoded.type = typeOf(entry);
      return checked(decoded);
    },
  };
}

function checked(entry: unknown): AnyLogEntry {
  if (typeof entry !== 'object' || entry === null)
    throw new InvalidError('entry', entry, 'pass an object with an id and a type');
  const { type } = entry as { readonly type?: unknown };
  if (typeof type !== 'string' || type.length === 0)
    throw new InvalidError('entry.type', type, 'set it to a non-empty string');
  return entry as AnyLogEntry;
}

function typeBytes(type: string): Uint8Array {
  const bytes = encodeUtf8(type);
  if (bytes.length <= entryTypeBytesMax && isWellFormed(type)) return bytes;
  throw new InvalidError('entry.type', type, `set it to a string of 1 to ${entryTypeBytesMax} bytes`);
}

function idBytes(id: unknown): Uint8Array {
  const remedy = `pass a string of 1 to ${entryIdBytesMax} bytes that no other entry has, such as crypto.randomUUID()`;
  if (typeof id !== 'string' || id.length === 0 || !isWellFormed(id)) throw new InvalidError('entry.id', id, remedy);
  const bytes = encodeUtf8(id);
  if (bytes.length > entryIdBytesMax) throw new InvalidError('entry.id', id, remedy);
  return bytes;
}
