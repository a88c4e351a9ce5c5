import { BinaryBlocks, binaryVersion, isBinaryForm } from '../bytes/binary-form.ts';
import type { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { writeTicket } from '../bytes/ticket.ts';
import { encodeUtf8, putUtf8 } from '../bytes/utf8.ts';
import { ValueCache } from '../bytes/value-cache.ts';
import type { EntryKind, SessionTicket } from '../contracts/index.ts';
import type { Entry } from '../contracts/message.ts';

/**
 * The highest version of the entry format. Logs contain all earlier versions, which must remain readable. An entry has the lowest version that
 * describes it, so that an older node refuses only the entries that it would misread:
 *
 * - 10 if its payload is in the binary form of the default codec.
 * - 2 if its session ticket has the field `follows`.
 * - 1 otherwise.
 */
export const entryVersion: number = binaryVersion;
const followsVersion = 2;

/** The maximum size of an entry's id, and the maximum size of its type, in bytes. */
export const entryIdBytesMax = 255;
export const entryTypeBytesMax = 255;

/** The offset of the id. It follows four one-byte fields: version, kind, id length and type length. */
const idAt = 4;

/** The kinds, by their codes. The last code stands for an application entry with a session ticket. */
const kinds: readonly EntryKind[] = ['application', 'noop', 'rejoin', 'members', 'application'];
const ticketedCode = 4;

/** Small entries share slabs of memory, because allocating a buffer for each entry would cost more than the rest of an append. */
const slabBytes = 16_384;
const sharedBytesMax = 2_048;
let slab = memoryOf(0);
let slabUsed = 0;
const ticketWriter: ByteWriter = new ByteWriter();
/** A log has few types, and each node reads the type of each entry. */
const types = /* @__PURE__ */ new ValueCache();

/** Bytes, a string that stands for its bytes in UTF-8, or the blocks of a binary form. */
export type Part = Uint8Array | string | BinaryBlocks;

const bytesMaxOf = (part: Part): number => (typeof part === 'string' ? 3 * part.length : part.length);

/**
 * Creates an entry and its bytes: version, kind, length of the id, length of the type, id, type, payload. Only application entries have a
 * type. If such an entry has a session ticket, the length of the ticket and the ticket precede the payload.
 */
export function makeEntry(kind: EntryKind, id: Part, payload: Part, type: Part = '', ticket?: SessionTicket): Entry {
  const ticketBytes = ticket && bytesOf(ticket);
  const bytesMax = idAt + bytesMaxOf(id) + bytesMaxOf(type) + 1 + (ticketBytes?.length ?? 0) + bytesMaxOf(payload);
  const isShared = bytesMax <= sharedBytesMax;
  if (!isShared && typeof payload === 'string') return makeEntry(kind, id, encodeUtf8(payload), type, ticket);
  if (isShared && slabUsed + bytesMax > slab.bytes.length) [slab, slabUsed] = [memoryOf(slabBytes), 0];
  const { buffer, bytes } = isShared ? slab : memoryOf(bytesMax);
  const from = isShared ? slabUsed : 0;
  const typeAt = put(id, bytes, from + idAt);
  let at = put(type, bytes, typeAt);
  bytes[from] = versionOf(kind, payload, ticket);
  bytes[from + 1] = ticket === undefined ? kinds.indexOf(kind) : ticketedCode;
  bytes[from + 2] = checkedLength('id', typeAt - from - idAt, entryIdBytesMax);
  bytes[from + 3] = checkedLength('type', at - typeAt, entryTypeBytesMax);
  if (ticketBytes !== undefined) {
    bytes[at] = ticketBytes.length;
    at = put(ticketBytes, bytes, at + 1);
  }
  at = put(payload, bytes, at);
  if (isShared) slabUsed = at;
  // Create the views with the `Uint8Array` constructor, which takes half the time of `subarray`.
  const idBytes = new Uint8Array(buffer, from + idAt, bytes[from + 2]);
  return { kind, id: idBytes, bytes: new Uint8Array(buffer, from, at - from) };
}

function versionOf(kind: EntryKind, payload: Part, ticket: SessionTicket | undefined): number {
  const isBinary = payload instanceof BinaryBlocks || (typeof payload !== 'string' && isBinaryForm(payload));
  if (kind === 'application' && isBinary) return binaryVersion;
  return ticket?.follows === undefined ? 1 : followsVersion;
}

/** Creates an application entry. */
export function applicationEntry(id: Part, type: Part, payload: Part, ticket?: SessionTicket): Entry {
  return makeEntry('application', id, payload, type, ticket);
}

/** Returns a copy of an application entry with this ticket. */
export function withTicket(entry: Entry, ticket: SessionTicket): Entry {
  return applicationEntry(entry.id, typeBytesOf(entry), payloadOf(entry), ticket);
}

/** Writes a part at `at`, and returns the offset after it. */
function put(part: Part, bytes: Uint8Array, at: number): number {
  if (typeof part === 'string') return putUtf8(part, bytes, at);
  if (part instanceof BinaryBlocks) return part.put(bytes, at);
  bytes.set(part, at);
  return at + part.length;
}

function checkedLength(name: string, length: number, lengthMax: number): number {
  if (length > lengthMax) throw new RangeError(`an entry's ${name} has ${length} bytes; the limit is ${lengthMax}`);
  return length;
}

/** Allocates a buffer, and returns it together with its view, because the getter `Uint8Array.buffer` is slow. */
function memoryOf(length: number): { readonly buffer: ArrayBuffer; readonly bytes: Uint8Array } {
  const buffer = new ArrayBuffer(length);
  return { buffer, bytes: new Uint8Array(buffer) };
}

/** Encodes a ticket. The result is valid until the next call. */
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
  const kind = kinds[bytes[1] as number];
  const isKnown =
    bytes[0] === 1 ||
    (bytes[0] === followsVersion && bytes[1] === ticketedCode) ||
    (bytes[0] === binaryVersion && kind === 'application');
  if (bytes.length < idAt || !isKnown) return undefined;
  if (kind === undefined || payloadStart(bytes) > bytes.length) return undefined;
  return { kind, id: bytes.subarray(idAt, idAt + (bytes[2] as number)), bytes };
}

/** Returns the type of an entry; an empty string for a system entry. Throws a `TypeError` if the type is not valid UTF-8. */
export function typeOf(entry: Entry): string {
  return types.text(entry.bytes, idAt + entry.id.length, typeEnd(entry.bytes));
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

/** Points `reader` at the entry's session ticket, which is faster than creating a view. Returns false if the entry has no ticket. */
export function openTicket({ bytes }: Entry, reader: ByteReader): boolean {
  if (bytes[1] !== ticketedCode) return false;
  reader.open(bytes, typeEnd(bytes) + 1, payloadStart(bytes));
  return true;
}

function payloadStart(bytes: Uint8Array): number {
  const at = typeEnd(bytes);
  return bytes[1] === ticketedCode ? at + 1 + (bytes[at] ?? 0) : at;
}

function typeEnd(bytes: Uint8Array): number {
  return idAt + (bytes[2] as number) + (bytes[3] as number);
}
