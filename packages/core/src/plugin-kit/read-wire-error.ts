import type { AppendEffect, AppendErrorCode, NodeId, RoundNum } from '../contracts/index.ts';
import { type ByteReader, MalformedError } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';

/** An append error in its wire format. The codec encodes its data. */
export interface WireError {
  readonly code: AppendErrorCode | 'PAXAKOS_INVALID';
  readonly effect: AppendEffect;
  readonly message: string;
  readonly leader?: NodeId;
  readonly round?: RoundNum;
  readonly entryType?: string;
  readonly isCaughtUp?: boolean;
  readonly data?: Uint8Array;
  /** Abstentions, rejections, discards and communication errors, in this order. */
  readonly refusals?: readonly (readonly WireRefusal[])[];
}

export interface WireRefusal {
  readonly node: NodeId;
  readonly data: Uint8Array | undefined;
}

/** The codes that a `WireError` can have. Each is encoded as its index, so new codes belong at the end. */
export const errorCodes: readonly (AppendErrorCode | 'PAXAKOS_INVALID')[] = [
  'PAXAKOS_CONVERGED',
  'PAXAKOS_LOST',
  'PAXAKOS_RAILROADED',
  'PAXAKOS_NO_QUORUM',
  'PAXAKOS_UNACCEPTABLE',
  'PAXAKOS_PASSIVE',
  'PAXAKOS_DISORIENTED',
  'PAXAKOS_EXILED',
  'PAXAKOS_OVERLOADED',
  'PAXAKOS_ABORTED',
  'PAXAKOS_DECORATION',
  'PAXAKOS_SHUT_DOWN',
  'PAXAKOS_UNFOUNDED',
  'PAXAKOS_INVALID',
  'PAXAKOS_OUTDATED',
  'PAXAKOS_UNKNOWN_ENTRY',
  'PAXAKOS_UPGRADE',
  'PAXAKOS_SESSION_EXPIRED',
];

/** The maximum length of an id or an error message, in code units. No node sends longer strings. */
const textMax = 4_096;
const refusalsMax = 256;

/** Writes an error in the form that `readWireError` reads. */
export function writeWireError(writer: ByteWriter, error: WireError): void {
  writer.u8(errorCodes.indexOf(error.code));
  writer.u8(error.effect === 'none' ? 0 : 1);
  writeCodeUnits(writer, error.message);
  writeCodeUnits(writer, error.leader ?? '');
  writer.varint(error.round ?? 0);
  writeCodeUnits(writer, error.entryType ?? '');
  writer.u8(error.isCaughtUp === true ? 1 : 0);
  writeData(writer, error.data);
  const lists = error.refusals ?? [];
  writer.varint(lists.length);
  for (const list of lists) writeRefusals(writer, list);
}

function writeRefusals(writer: ByteWriter, list: readonly WireRefusal[]): void {
  writer.varint(list.length);
  for (const { node, data } of list) {
    writeCodeUnits(writer, node);
    writeData(writer, data);
  }
}

/** Writes the code units of a string, so that every string is preserved exactly. */
export function writeCodeUnits(writer: ByteWriter, text: string): void {
  writer.varint(text.length);
  for (let at = 0; at < text.length; at += 1) writer.varint(text.charCodeAt(at));
}

function writeData(writer: ByteWriter, data: Uint8Array | undefined): void {
  writer.u8(data === undefined ? 0 : 1);
  if (data !== undefined) writer.block(data);
}

/** Reads an error. Throws a `MalformedError` if the bytes are not a valid error. */
export function readWireError(reader: ByteReader): WireError {
  const code = errorCodes[reader.u8()];
  if (code === undefined) throw new MalformedError('an unknown error code');
  const effect = reader.boolean() ? 'unknown' : 'none';
  const message = readCodeUnits(reader);
  const leader = readCodeUnits(reader);
  const round = reader.varint();
  const entryType = readCodeUnits(reader);
  const isCaughtUp = reader.boolean();
  const data = readData(reader);
  const refusals: (readonly WireRefusal[])[] = [];
  const lists = reader.varint();
  if (lists > 4) throw new MalformedError('too many lists');
  while (refusals.length < lists) refusals.push(readRefusals(reader));
  return {
    code,
    effect,
    message,
    round,
    isCaughtUp,
    refusals,
    ...(leader !== '' && { leader }),
    ...(entryType !== '' && { entryType }),
    ...(data !== undefined && { data }),
  };
}

function readRefusals(reader: ByteReader): readonly WireRefusal[] {
  const count = reader.varint();
  if (count > refusalsMax) throw new MalformedError('too many refusals');
  const list: WireRefusal[] = [];
  while (list.length < count) list.push({ node: readCodeUnits(reader), data: readData(reader) });
  return list;
}

function readData(reader: ByteReader): Uint8Array | undefined {
  return reader.boolean() ? reader.block() : undefined;
}

/** Reads a string of up to 4,096 code units that `writeCodeUnits` wrote. */
export function readCodeUnits(reader: ByteReader): string {
  const length = reader.varint();
  if (length > textMax || length > reader.remaining) throw new MalformedError('a string is too long');
  const units: number[] = [];
  while (units.length < length) {
    const unit = reader.varint();
    if (unit > 0xffff) throw new MalformedError('an integer is not a code unit');
    units.push(unit);
  }
  return String.fromCharCode(...units);
}
