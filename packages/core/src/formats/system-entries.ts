import { ByteReader, unlessMalformed } from '../bytes/byte-reader.ts';
import { addressBytesMax } from '../bytes/byte-writer.ts';
import {
  block,
  boolean,
  bytesOf,
  concurrency,
  type Layout,
  list,
  longId,
  nodeId,
  optional,
  readWhole,
  record,
  text,
  union,
  varint,
} from '../bytes/layout.ts';
import type { NodeId, ReplacedEntry } from '../contracts/index.ts';
import type { MemberChange, Rejoin } from '../contracts/member-change.ts';
import type { Entry } from '../contracts/message.ts';
import type { IncarnationId } from '../contracts/numbers.ts';
import { entryIdBytesMax, entryTypeBytesMax, makeEntry, payloadOf, typeBytesOf } from './entry.ts';
import { member } from './members.ts';

/** The no-op: a system entry that only fills its round. */
export const noopEntry: Entry = makeEntry('noop', '', '');

const rejoin = record<Rejoin>({ node: nodeId, incarnation: longId, since: varint });

const named = { node: nodeId, since: varint, force: boolean };
const memberChange = union<MemberChange>('a membership change has an unknown type', {
  add: [0, record({ member })],
  remove: [1, record(named)],
  replace: [2, record({ ...named, member })],
  setAddress: [3, record({ node: nodeId, address: optional(text(addressBytesMax)) })],
  promote: [4, record(named)],
  setConcurrency: [5, record({ concurrency })],
});

const voters = list(nodeId, 2);
const replaced = record<ReplacedEntry>({
  id: text(entryIdBytesMax),
  entryType: text(entryTypeBytesMax),
  rejectedBy: voters,
});
/** The same layout as `replaced`, but it writes the id and the type as raw bytes, which need not be valid UTF-8. */
const replacement = record<{ id: Uint8Array; entryType: Uint8Array; rejectedBy: readonly NodeId[] }>({
  id: block(),
  entryType: block(),
  rejectedBy: voters,
});

/** Creates a `rejoin` entry. */
export function rejoinEntry(value: Rejoin): Entry {
  return makeEntry('rejoin', value.incarnation, bytesOf(rejoin, value));
}

/** Creates a `members` entry. Pass a new `id` each time, so that two identical changes are still different entries. */
export function memberChangeEntry(change: MemberChange, id: IncarnationId): Entry {
  return makeEntry('members', id, bytesOf(memberChange, change));
}

/**
 * Returns the change that a `rejoin` or `members` entry makes; `undefined` for any other entry, and if the payload is malformed.
 */
export function changeOf(entry: Entry): Rejoin | MemberChange | undefined {
  if (entry.kind === 'rejoin') return payloadIn(entry, rejoin);
  return entry.kind === 'members' ? payloadIn(entry, memberChange) : undefined;
}

/**
 * Creates the no-op that replaces a rejected application entry. The no-op contains the id and the type of that entry, and the
 * voters that have rejected it.
 */
export function replacementEntry(rejected: Entry, rejectedBy: readonly NodeId[]): Entry {
  const entryType = typeBytesOf(rejected);
  return makeEntry('noop', '', bytesOf(replacement, { id: rejected.id, entryType, rejectedBy }));
}

/** Returns the entry that a no-op replaces; `undefined` for any other entry, and if the payload is malformed. */
export function replacedBy(entry: Entry): ReplacedEntry | undefined {
  return entry.kind === 'noop' && payloadOf(entry).length > 0 ? payloadIn(entry, replaced) : undefined;
}

function payloadIn<Value>(entry: Entry, layout: Layout<Value>): Value | undefined {
  return unlessMalformed(() => readWhole(layout, new ByteReader(payloadOf(entry))));
}
