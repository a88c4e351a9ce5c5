import { ByteWriter } from '../bytes/byte-writer.ts';
import { writeTicket } from '../bytes/ticket.ts';
import { decodeUtf8, encodeUtf8, putUtf8 } from '../bytes/utf8.ts';
import type { Entry, EntryKind, SessionTicket } from '../contracts/index.ts';

/** The entry format version. Logs contain entries in this format, so every earlier version must remain readable. */
export const entryVersion = 1;

/** The maximum size of an entry's id, and the maximum size of its type, in bytes. */
export const entryIdBytesMax = 255;
export const entryTypeBytesMax = 255;

/** The offset of the id. It follows four one-byte fields: version, kind, id length and type length. */
const idAt = 4;

/** The kinds, by their codes. The last code stands for an application entry with a session ticket. */
const kinds: readonly EntryKind[] = ['application', 'noop', 'rejoin', 'members', 'application'];
const ticketedCode = 4;
const nothing: Uint8Array = new Uint8Array(0);

/** Small entries share slabs of memory, because a buffer of their own would cost more than the rest of an append. */
const slabBytes = 16_384;
const sharedBytesMax = 2_048;
let slabBuffer: ArrayBuffer = new ArrayBuffer(0);
let slab: Uint8Array = nothing;
let slabUsed = 0;
const ticketWriter: ByteWriter = new ByteWriter();

/**
 * Creates an entry and its bytes: version, kind, length of the id, length of the type, id, type, payload. Only application entries have a
 * type. If such an entry has a session ticket, the length of the ticket and the ticket precede the payload.
 */
export function makeEntry(
  kind: EntryKind,
  id: Uint8Array,
  payload: Uint8Array,
  type: Uint8Array = nothing,
  ticket?: Uint8Array,
): Entry {
  if (id.length > entryIdBytesMax)
    throw new RangeError(`an entry's id has ${id.length} bytes; the limit is ${entryIdBytesMax}`);
  if (type.length > entryTypeBytesMax)
    throw new RangeError(`an entry's type has ${type.length} bytes; the limit is ${entryTypeBytesMax}`);
  const typeAt = idAt + id.length;
  const typeTo = typeAt + type.length;
  const payloadAt = ticket === undefined ? typeTo : typeTo + 1 + ticket.length;
  const bytes = new Uint8Array(payloadAt + payload.length);
  bytes[0] = entryVersion;
  bytes[1] = ticket === undefined ? kinds.indexOf(kind) : ticketedCode;
  bytes[2] = id.length;
  bytes[3] = type.length;
  bytes.set(id, idAt);
  bytes.set(type, typeAt);
  if (ticket !== undefined) {
    bytes[typeTo] = ticket.length;
    bytes.set(ticket, typeTo + 1);
  }
  bytes.set(payload, payloadAt);
  return { kind, id: bytes.subarray(idAt, typeAt), bytes };
}

/** Creates an application entry in the form of `makeEntry`. A payload that is a string is encoded in UTF-8. The id and the type must fit. */
export function applicationEntry(
  id: string,
  type: string,
  payload: Uint8Array | string,
  ticket?: SessionTicket,
): Entry {
  const isText = typeof payload === 'string';
  const ticketBytes = ticket && bytesOf(ticket);
  const bytesMax =
    idAt + 1 + (ticketBytes?.length ?? 0) + 3 * (id.length + type.length) + payload.length * (isText ? 3 : 1);
  if (bytesMax > sharedBytesMax)
    return makeEntry(
      'application',
      encodeUtf8(id),
      isText ? encodeUtf8(payload) : payload,
      encodeUtf8(type),
      ticketBytes,
    );
  const from = reserve(bytesMax);
  const typeAt = putUtf8(id, slab, from + idAt);
  let at = putUtf8(type, slab, typeAt);
  slab[from] = entryVersion;
  slab[from + 1] = ticket === undefined ? 0 : ticketedCode;
  slab[from + 2] = typeAt - from - idAt;
  slab[from + 3] = at - typeAt;
  if (ticketBytes !== undefined) at = putTicket(ticketBytes, at);
  if (!isText) slab.set(payload, at);
  slabUsed = isText ? putUtf8(payload, slab, at) : at + payload.length;
  return lastOfSlab(from);
}

/** Returns the offset in the slab at which there is room for an entry. */
function reserve(bytesMax: number): number {
  if (slabUsed + bytesMax <= slab.length) return slabUsed;
  slabBuffer = new ArrayBuffer(slabBytes);
  slab = new Uint8Array(slabBuffer);
  slabUsed = 0;
  return 0;
}

function putTicket(bytes: Uint8Array, at: number): number {
  slab[at] = bytes.length;
  slab.set(bytes, at + 1);
  return at + 1 + bytes.length;
}

/** The constructor takes half the time of `subarray`. */
function lastOfSlab(from: number): Entry {
  const id = new Uint8Array(slabBuffer, from + idAt, slab[from + 2]);
  return { kind: 'application', id, bytes: new Uint8Array(slabBuffer, from, slabUsed - from) };
}

/** Returns a copy of an application entry with this ticket. */
export function withTicket(entry: Entry, ticket: SessionTicket): Entry {
  const { bytes } = entry;
  const ticketBytes = bytesOf(ticket);
  const bytesMax = bytes.length + 1 + ticketBytes.length;
  if (bytesMax > sharedBytesMax)
    return makeEntry('application', entry.id, payloadOf(entry), typeBytesOf(entry), ticketBytes);
  const from = reserve(bytesMax);
  const ticketAt = from + typeEnd(bytes);
  const payloadAt = ticketAt + 1 + ticketBytes.length;
  slab.set(bytes, from);
  slab[from + 1] = ticketedCode;
  slab.copyWithin(payloadAt, from + payloadStart(bytes), from + bytes.length);
  slabUsed = putTicket(ticketBytes, ticketAt) + bytes.length - payloadStart(bytes);
  return lastOfSlab(from);
}

/** The result is valid until the next call. */
function bytesOf(ticket: SessionTicket): Uint8Array {
  ticketWriter.reset();
  writeTicket(ticketWriter, ticket);
  return ticketWriter.view();
}

/**
 * Reads the header of an entry. The result is a view of `bytes`. Returns `undefined` if the entry is malformed or has an unknown
 * version.
 */
export function entryFrom(bytes: Uint8Array): Entry | undefined {
  if (bytes.length < idAt || bytes[0] !== entryVersion) return undefined;
  const kind = kinds[bytes[1] as number];
  if (kind === undefined || payloadStart(bytes) > bytes.length) return undefined;
  return { kind, id: bytes.subarray(idAt, idAt + (bytes[2] as number)), bytes };
}

/** Returns the type of an entry; an empty string for a system entry. Throws a `TypeError` if the type is not valid UTF-8. */
export function typeOf(entry: Entry): string {
  return decodeUtf8(entry.bytes, idAt + entry.id.length, typeEnd(entry.bytes));
}

/** Returns the type of an entry in UTF-8, as a view of the entry's bytes. */
export function typeBytesOf(entry: Entry): Uint8Array {
  return entry.bytes.subarray(idAt + entry.id.length, typeEnd(entry.bytes));
}

/** Returns the payload as a view of the entry's bytes. */
export function payloadOf(entry: Entry): Uint8Array {
  return entry.bytes.subarray(payloadStart(entry.bytes));
}

/** Returns the session ticket as a view of the entry's bytes; `undefined` if the entry has none. */
export function ticketBytesOf({ bytes }: Entry): Uint8Array | undefined {
  return bytes[1] === ticketedCode ? bytes.subarray(typeEnd(bytes) + 1, payloadStart(bytes)) : undefined;
}

function payloadStart(bytes: Uint8Array): number {
  const at = typeEnd(bytes);
  return bytes[1] === ticketedCode ? at + 1 + (bytes[at] ?? 0) : at;
}

function typeEnd(bytes: Uint8Array): number {
  return idAt + (bytes[2] as number) + (bytes[3] as number);
}
