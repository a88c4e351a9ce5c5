// Replays the log on a copy of the state before the node starts. Checking the node's own replay at startup would not be enough. The record that an
// entry is committed is stored up to 50 ms late, so that replay can miss the last acknowledged entries. The node applies those entries only after it
// has written to its log, when it is too late to refuse the start.
import type { AnyState, RoundNum, Storage, StorageError, StoredSnapshot } from '@paxakos/core';
import type { Entry } from '@paxakos/core/contracts';
import { decodeRecord, openSnapshot, payloadOf, thawState, typeOf } from '@paxakos/core/internal/formats';
import type { Journal } from './journal.ts';
import { outcomeWidth } from './journal-format.ts';
import { type Difference, type Origin, rehearse, type Step } from './rehearsal.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { idDigestOf } from './value-digest.ts';

/** Replays the log on a copy of the state. Resolves to the first entry whose result differs from the one in the journal. Changes no file. */
export async function rehearseLog(
  copies: StateCopies,
  storage: Storage,
  journal: Journal,
): Promise<Difference | undefined> {
  if (journal.outcomes.length === 0) return undefined;
  const snapshot = await storage.openSnapshot();
  const initial = attempt(() => copies.initial());
  // Resets any data that the state keeps in module variables. `thaw` overwrites such data, but `create` does not.
  const rewind = (): unknown => initial && attempt(() => copies.thaw(initial));
  const origin: Origin = async () => {
    const parts = snapshot === undefined ? {} : await partsOf(copies, snapshot);
    rewind();
    return () => ('own' in parts ? copies.thawValue(parts.own) : copies.thaw(copies.initial()));
  };
  try {
    return await rehearse(copies, origin, await stepsOf(journal, entriesOf(storage, snapshot)));
  } catch (error) {
    // After a shortage, the node's own read may succeed, and the edit would go unchecked.
    if ((error as StorageError | undefined)?.isTransient === true) throw error;
    // Report no difference if a file is damaged or the state cannot be thawed. The node reports these errors itself when it starts.
    return undefined;
  } finally {
    rewind();
    await snapshot?.close();
  }
}

/** Reads the frozen application state from a snapshot. With locks or maps, `own` is absent until the first application entry is applied. */
async function partsOf({ codec }: StateCopies, snapshot: StoredSnapshot): Promise<{ readonly own?: unknown }> {
  const thaw = (frozen: unknown): AnyState =>
    ('paxakos/coordination' in Object(frozen) ? frozen : { own: frozen }) as never;
  const { parts } = await openSnapshot(snapshot.read());
  return (await thawState({ codec, state: { thaw } as never }, parts)) as object;
}

type EntryAtRound = { readonly round: RoundNum; readonly entry: Entry };

async function* entriesOf(
  storage: Storage,
  snapshot: StoredSnapshot | undefined,
): AsyncGenerator<readonly EntryAtRound[]> {
  if (snapshot !== undefined) {
    const { image, parts } = await openSnapshot(snapshot.read());
    // Read all parts, although they are not needed, because the snapshot file is closed only after its last part is read.
    for await (const _ of parts);
    yield [...image.accepted, ...image.committed];
  }
  for await (const bytes of storage.read({ from: (snapshot?.round ?? 0) + 1, to: Number.MAX_SAFE_INTEGER })) {
    const record = decodeRecord(bytes);
    if (record.type === 'entries') yield record.entries;
    if (record.type === 'accept') yield record.entries.map((entry, at) => ({ round: record.from + at, entry }));
  }
}

/** Pairs each recorded outcome with its log entry. Stops at the first missing entry, since a follower may apply an entry before storing it. */
async function stepsOf(
  { outcomes, samples }: Journal,
  stored: AsyncIterable<readonly EntryAtRound[]>,
): Promise<Step[]> {
  const entries = new Map<RoundNum, Entry>();
  for await (const some of stored) for (const { round, entry } of some) entries.set(round, entry);
  const steps: Step[] = [];
  for (let at = 0; at < outcomes.length; at += outcomeWidth) {
    const [round = 0, idDigest, outcome = 0] = outcomes.slice(at, at + outcomeWidth);
    const entry = entries.get(round);
    if (entry?.kind !== 'application') break;
    const id = Buffer.from(entry.id).toString();
    if (idDigestOf(id) !== idDigest) break;
    steps.push({
      round,
      id,
      type: typeOf(entry),
      payload: payloadOf(entry),
      outcome,
      after: samples.get(round)?.after,
    });
  }
  return steps;
}
