import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter, clusterBytesMax } from '../bytes/byte-writer.ts';
import {
  type Layout,
  list,
  longId,
  nodeId,
  number,
  readWhole,
  record,
  round,
  text,
  union,
  varint,
} from '../bytes/layout.ts';
import type { LogRecord } from '../contracts/index.ts';
import { StorageError } from '../contracts/index.ts';
import type { DurableRecord } from '../protocol/index.ts';
import type { AcceptRecord, EntriesRecord } from '../protocol/terms/durable-record.ts';
import { proposalsOf, type ReadonlyRun } from '../protocol/terms/run.ts';
import { founding } from './members.ts';
import { readEntry, run, runsOf } from './proposals.ts';

/** The record format version. Every later release of this library can read the earlier versions. */
export const recordCodecVersion = 1;

/**
 * The header of a run (the entries of consecutive rounds) in a record, with the length of each entry. The entries themselves, of at least four
 * bytes each, follow after all headers.
 */
type Head = Omit<ReadonlyRun, 'entries'> & { readonly lengths: readonly number[] };
const head = run(record<Head>({ number, from: round, lengths: list(varint, 4) }), ({ lengths }) => lengths.length);
const heads = list(head, 21);

function headOf(whole: ReadonlyRun): Head {
  return { number: whole.number, from: whole.from, lengths: whole.entries.map(({ bytes }) => bytes.length) };
}

function withEntries(read: Head, reader: ByteReader): ReadonlyRun {
  return { number: read.number, from: read.from, entries: read.lengths.map((length) => readEntry(reader.raw(length))) };
}

// The layouts `accept` and `entries` write only the headers. `encodeRecord` appends the bytes of the entries without copying them.
const accept: Layout<Omit<AcceptRecord, 'type'>> = {
  write: (to, value) => head.write(to, headOf(value)),
  read: (from) => withEntries(head.read(from), from),
};
const entries: Layout<Omit<EntriesRecord, 'type'>> = {
  write: (to, value) => heads.write(to, runsOf(value.entries).map(headOf)),
  read: (from) => ({ entries: heads.read(from).flatMap((each) => proposalsOf(withEntries(each, from))) }),
};

const layout = union<DurableRecord>('the type of the record is unknown', {
  identity: [1, record({ cluster: text(clusterBytesMax), node: nodeId, incarnation: longId, secret: longId })],
  founding: [2, record({ founding })],
  promise: [3, record({ number })],
  accept: [4, accept],
  commit: [5, run(record({ number, from: round, to: round }), ({ from, to }) => to - from + 1)],
  entries: [6, entries],
  bind: [7, record({ founding })],
  late: [8, record({ cluster: longId })],
});

const writer: ByteWriter = new ByteWriter();
/** Shared by all calls, so that a replay allocates equal coordination numbers only once. */
const reader: ByteReader = new ByteReader();

/** Encodes a record as a header and the bytes of its entries, which are not copied. */
export function encodeRecord(value: DurableRecord): LogRecord {
  writer.reset();
  writer.u8(recordCodecVersion);
  layout.write(writer, value);
  const parts = [writer.copy()];
  if (value.type === 'commit') return { parts, rounds: { from: value.from, to: value.to } };
  if (value.type === 'accept') {
    for (const { bytes } of value.entries) parts.push(bytes);
    return { parts, rounds: { from: value.from, to: value.from + value.entries.length - 1 } };
  }
  if (value.type !== 'entries' || value.entries.length === 0) return { parts };
  const rounds = { from: Number.MAX_SAFE_INTEGER, to: 0 };
  for (const proposal of value.entries) {
    parts.push(proposal.entry.bytes);
    rounds.from = Math.min(rounds.from, proposal.round);
    rounds.to = Math.max(rounds.to, proposal.round);
  }
  return { parts, rounds };
}

/**
 * Decodes a record. Its entries are views of `bytes`. Throws a `StorageError` if the record is malformed or of another version.
 */
export function decodeRecord(bytes: Uint8Array): DurableRecord {
  if (bytes.length > 0 && bytes[0] !== recordCodecVersion) {
    throw new StorageError(
      'PAXAKOS_STORAGE_VERSION',
      `a record has format version ${bytes[0]}, but this release reads version ${recordCodecVersion}: start the release that wrote it`,
    );
  }
  try {
    reader.open(bytes, Math.min(1, bytes.length));
    return readWhole(layout, reader);
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    if (error.detail !== undefined)
      throw new StorageError('PAXAKOS_STORAGE_VERSION', `a log record has an entry that is too new: ${error.detail}`, {
        cause: error,
      });
    throw new StorageError('PAXAKOS_STORAGE_CORRUPT', `a log record is malformed: ${error.message}`, { cause: error });
  }
}
