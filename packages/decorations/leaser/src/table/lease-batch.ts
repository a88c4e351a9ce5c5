import type { LogEntry } from '@paxakos/core/contracts';
import { ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';
import { namesMax } from './is-claim-request.ts';
import type { ClaimRequest } from './lease-entry.ts';
import { readList, readPlain, writePlain } from './plain-bytes.ts';

/** The version of the format `leases` that adds batches. Each batch begins with it. */
export const batchVersion = 2;
/** The maximum number of claims that one entry releases, and that one batch makes. */
export const batchClaimsMax = 1_000;

/**
 * The content of a `lease/batch` entry: releases and new claims of one session. The table first removes the `released` claims. It then makes the new
 * `claims`, if there are any, as `lease/take` does.
 */
export interface LeaseBatch {
  readonly session: string;
  readonly holder: string;
  readonly durationMs: number;
  /** The ids of the claims to remove. The table ignores an id that belongs to another session. */
  readonly released: readonly string[];
  readonly claims: readonly ClaimRequest[];
}

/** The token of a claim, 0 if the claim waits, or the reason why it was refused. */
export type BatchResult = number | 'busy' | 'full';

/**
 * The outcome of a batch. `previous` and `renewal` are the numbers of the session's last renewal before and after the batch, or 0 if the table lacks
 * the session. `size` is the number of the session's claims afterwards. One result follows for each new claim. The outcome of a malformed batch is
 * empty.
 */
export type BatchOutcome =
  readonly [previous: number, renewal: number, size: number, ...results: BatchResult[]] | readonly [];

/** An encoded `LeaseBatch`. A node appends it only if the state factories of all members declare `leaseFormats` in their `formats`. */
export type LeaseBatchEntry = LogEntry<'lease/batch', { readonly bytes: Uint8Array }, BatchOutcome>;

/** The bits of the first byte of a claim. */
const flags = { queue: 1, limit: 2, value: 4 } as const;

const writer = /* @__PURE__ */ new ByteWriter();
const reader = /* @__PURE__ */ new ByteReader();
const noBytes = /* @__PURE__ */ new Uint8Array(0);

export function batchEntry(id: string, { session, holder, durationMs, released, claims }: LeaseBatch): LeaseBatchEntry {
  writer.reset();
  writer.u8(batchVersion);
  writeCodeUnits(writer, holder);
  writeId(session, holder);
  writePlain(writer, durationMs);
  writer.varint(released.length);
  for (const claim of released) writeId(claim, session);
  writer.varint(claims.length);
  for (const { claim, names, queue, limit, value } of claims) {
    writer.u8((queue ? flags.queue : 0) | (limit === 1 ? 0 : flags.limit) | (value === undefined ? 0 : flags.value));
    writeId(claim, session);
    writer.varint(names.length);
    for (const name of names) writeCodeUnits(writer, name);
    if (limit !== 1) writer.varint(limit);
    if (value !== undefined) writePlain(writer, value);
  }
  return { id, type: 'lease/batch', bytes: writer.copy() };
}

/** Writes the length of the prefix that `id` shares with `base`, and then the rest of `id`. */
function writeId(id: string, base: string): void {
  let shared = 0;
  while (shared < id.length && id.charCodeAt(shared) === base.charCodeAt(shared)) shared += 1;
  writer.varint(shared);
  writeCodeUnits(writer, id.slice(shared));
}

/** Returns the content of a batch; `undefined` if the bytes are malformed, or have another version. The table checks the limits of the values. */
export function decodeLeaseBatch(bytes: unknown): LeaseBatch | undefined {
  if (!(bytes instanceof Uint8Array)) return undefined;
  try {
    reader.open(bytes);
    if (reader.u8() !== batchVersion) return undefined;
    const holder = readCodeUnits(reader);
    const session = readId(holder);
    const durationMs = readPlain(reader);
    const released = readList(reader, batchClaimsMax, () => readId(session));
    const claims = readList(reader, batchClaimsMax, () => readClaim(session));
    reader.end();
    return typeof durationMs === 'number' ? { session, holder, durationMs, released, claims } : undefined;
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  } finally {
    // Make the shared reader drop its reference to the bytes, because they may be a view that keeps a large frame in memory.
    reader.open(noBytes);
  }
}

function readId(base: string): string {
  return base.slice(0, reader.varint()) + readCodeUnits(reader);
}

function readClaim(session: string): ClaimRequest {
  const bits = reader.u8();
  if (bits > (flags.queue | flags.limit | flags.value)) throw new MalformedError('a claim has unknown flags');
  const claim = readId(session);
  const names = readList(reader, namesMax, () => readCodeUnits(reader));
  const request = { names, claim, limit: bits & flags.limit ? reader.varint() : 1, queue: (bits & flags.queue) !== 0 };
  return bits & flags.value ? { ...request, value: readPlain(reader) } : request;
}
