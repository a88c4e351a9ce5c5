import type { Codec, LogEntry, State } from '@paxakos/core';

/** A 16-byte operation: as bytes for `operationCodec`, or as text for JSON. */
export type BenchOperation =
  LogEntry<'set', { readonly bytes: Uint8Array }, number> | LogEntry<'note', { readonly text: string }, number>;

/**
 * Encodes each entry as its 16 bytes, so that the benchmark measures consensus instead of JSON. The frozen state is a number, which is
 * encoded as text.
 */
export const operationCodec: Codec = {
  encode(value) {
    if (typeof value === 'number') return new TextEncoder().encode(String(value));
    return (value as { readonly bytes: Uint8Array }).bytes;
  },
  decode(bytes) {
    return bytes.length === 16 ? { type: 'set', bytes } : Number(new TextDecoder().decode(bytes));
  },
};

/** Counts the applied entries. */
export class EntryCounter implements State<BenchOperation, number> {
  count: number;

  constructor(count = 0) {
    this.count = count;
  }

  apply(): number {
    this.count += 1;
    return this.count;
  }

  freeze(): number {
    return this.count;
  }
}
