import { checkRequest } from '@paxakos/link/internal';
import type { KeyAddress } from '../../state/entries/key-selection.ts';

// The bytes with which a member keeps the read cache of a replica up to date.
//
// A tracked query wraps a query of `maps/get` or `maps/view`. Its request begins with the id of the replica's feed and with the slots of its
// keys, and its answer begins with a `TrackedAnswer`. On the feed, the member sends invalidations: each is a list of slots, and then `endMark`.
// All slots and marks have 16 bits. Both sides must compute the same slots, so any change to this file needs new names for the services.

export const trackedServices = { 'maps/get': 'maps/cachedGet', 'maps/view': 'maps/cachedView' } as const;

/** Keys are hashed into this many slots. A change of one key invalidates all cached keys of its slot. */
export const slotCount = 32_768;
export const endMark = 0xffff;
/** In an invalidation, this mark stands for all slots, so the replica clears its whole cache. */
export const allMark = 0xfffe;

/**
 * Says which later reads a replica may answer from its cached copy of an answer: none, only stale ones, or linearizable ones too. Each is encoded
 * as its index.
 */
const trackings = ['none', 'stale', 'linearizable'] as const;
export type Tracking = (typeof trackings)[number];

export interface TrackedRequest {
  readonly feedId: number;
  readonly isLinearizable: boolean;
  readonly slots: readonly number[];
  readonly request: Uint8Array;
}

export interface TrackedAnswer {
  readonly tracking: Tracking;
  /** The first of the answer's keys expires after this many milliseconds. */
  readonly leftMs: number;
  readonly answer: Uint8Array;
}

const headerBytes = 11;
const answerHeaderBytes = 9;

/** Returns the slot of a key. The hash is FNV-1a, over the name of the map and then the key. */
export function slotOf({ map, key }: KeyAddress): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < map.length; at += 1) hash = Math.imul(hash ^ map.charCodeAt(at), 0x01000193);
  for (let at = 0; at < key.length; at += 1) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return (hash ^ (hash >>> 15)) & (slotCount - 1);
}

const scratch = new Uint8Array(8);
const scratchView = new DataView(scratch.buffer);

function firstFloatOf(bytes: Uint8Array): number {
  for (let at = 0; at < scratch.length; at += 1) scratch[at] = bytes[at] as number;
  return scratchView.getFloat64(0);
}

export const wordAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at] as number) | ((bytes[at + 1] as number) << 8);

export function putWords(bytes: Uint8Array, from: number, words: readonly number[]): Uint8Array {
  let at = from;
  for (const word of words) {
    bytes[at++] = word;
    bytes[at++] = word >>> 8;
  }
  return bytes;
}

export function encodeTracked({ feedId, isLinearizable, slots, request }: TrackedRequest): Uint8Array {
  const bytes = new Uint8Array(headerBytes + 2 * slots.length + request.length);
  scratchView.setFloat64(0, feedId);
  bytes.set(scratch);
  bytes[8] = Number(isLinearizable);
  putWords(bytes, 9, [slots.length]);
  putWords(bytes, headerBytes, slots).set(request, headerBytes + 2 * slots.length);
  return bytes;
}

/** Throws an `InvalidError` if the bytes are malformed. */
export function decodeTracked(bytes: Uint8Array): TrackedRequest {
  const end = headerBytes + 2 * wordAt(bytes, 9);
  checkRequest(bytes, bytes.length >= end);
  const slots: number[] = [];
  for (let at = headerBytes; at < end; at += 2) slots.push(wordAt(bytes, at));
  return { feedId: firstFloatOf(bytes), isLinearizable: bytes[8] === 1, slots, request: bytes.subarray(end) };
}

export function encodeTrackedAnswer({ tracking, leftMs, answer }: TrackedAnswer): Uint8Array {
  const bytes = new Uint8Array(answerHeaderBytes + answer.length);
  scratchView.setFloat64(0, leftMs);
  bytes.set(scratch);
  bytes[8] = trackings.indexOf(tracking);
  bytes.set(answer, answerHeaderBytes);
  return bytes;
}

export function decodeTrackedAnswer(bytes: Uint8Array): TrackedAnswer {
  const tracking = trackings[bytes[8] as number] ?? 'none';
  return { tracking, leftMs: firstFloatOf(bytes), answer: bytes.subarray(answerHeaderBytes) };
}
