// Applies recorded entries to a copy of the state, and compares the results with the record.
import { type AnyState, isPaxakosError, type RoundNum } from '@paxakos/core';
import { listedBy } from '../member/member-definition.ts';
import type { Sample } from './journal-format.ts';
import { nextMillisecond } from './next-millisecond.ts';
import { attempt, type StateCopies, type StoredEntry } from './state-copies.ts';
import { digestOf } from './value-digest.ts';
import { hasLeaf, leavesOf, valueAt } from './value-leaves.ts';

const trialsMax = 3;

/** An entry, the digest of its outcome, and perhaps the frozen state after it. */
export interface Step extends StoredEntry {
  readonly outcome: number;
  readonly after: Uint8Array | undefined;
}

export interface Difference {
  readonly round: RoundNum;
  readonly type: string;
  readonly what: 'returns another outcome or plans other jobs' | 'leaves another state' | 'throws';
  readonly cause?: unknown;
}

/** Resolves to a function that creates the state from which a trial replay starts. Each call of an `Origin` gets its own copy of the data. */
export type Origin = () => Promise<() => AnyState>;

/**
 * Applies the steps, and resolves to the first result that differs from the record. A difference counts only if it is the same in each
 * trial, because the clock or chance could otherwise have caused it. Rejects if the starting state cannot be created.
 */
export async function rehearse(
  copies: StateCopies,
  origin: Origin,
  steps: readonly Step[],
): Promise<Difference | undefined> {
  let common: [string, Difference][] | undefined;
  for (let trial = 0; trial < trialsMax; trial += 1) {
    if (trial > 0) nextMillisecond();
    const make = await origin();
    const found = new Map(differencesOf(copies, make(), steps));
    common = (common ?? [...found]).filter(([result]) => found.has(result));
    if (common.length === 0) break;
  }
  return common?.[0]?.[1];
}

/** Resolves to the first sample that the code now treats differently. Skips old samples whose state the code can no longer thaw. */
export async function rehearseSamples(copies: StateCopies, samples: Iterable<Sample>): Promise<Difference | undefined> {
  for (const sample of samples) {
    const found = await rehearse(copies, async () => () => copies.thaw(sample.before), [sample]).catch(() => {});
    if (found) return found;
  }
  return undefined;
}

/** Returns true if the entry of a sample has its recorded outcome in each further trial. */
export function isRepeatable(copies: StateCopies, sample: Sample): boolean {
  for (let trial = 1; trial < trialsMax; trial += 1) {
    nextMillisecond();
    if (attempt(() => copies.apply(copies.thaw(sample.before), sample)) !== sample.outcome) return false;
  }
  return true;
}

/** Yields each difference with a key that identifies the new result. Stops after the first outcome that differs. */
function* differencesOf(copies: StateCopies, state: AnyState, steps: readonly Step[]): Generator<[string, Difference]> {
  for (const step of steps) {
    const { round, type, after } = step;
    // An unknown entry type is not a difference, because the node stops before such an entry anyway.
    if (listedBy(state)?.includes(type) === false) return;
    let outcome: number;
    try {
      outcome = copies.apply(state, step);
    } catch (cause) {
      if (!isPaxakosError(cause, 'PAXAKOS_UNKNOWN_ENTRY')) yield [`${round}`, { round, type, what: 'throws', cause }];
      return;
    }
    if (outcome !== step.outcome)
      return yield [`${round} ${outcome}`, { round, type, what: 'returns another outcome or plans other jobs' }];
    for (const change of (after && attempt(() => changesOf(copies, state, after))) ?? [])
      yield [`${round} ${change}`, { round, type, what: 'leaves another state' }];
  }
}

/** Returns the values that differ from the recorded state. Ignores values that `thaw` converts, and keys that are new or random. */
function changesOf(copies: StateCopies, state: AnyState, recorded: Uint8Array): readonly string[] {
  const now = copies.decode(copies.codec.encode(state.freeze()));
  const former = [...leavesOf(copies.decode(recorded))];
  if (former.every((leaf) => hasLeaf(now, leaf))) return [];
  const converted = copies.thaw(recorded).freeze();
  const kept = former.filter((leaf) => hasLeaf(converted, leaf));
  const changes = kept
    .filter((leaf) => !hasLeaf(now, leaf) && valueAt(now, leaf.path) !== undefined)
    .map(({ path }) => `${path.join()} ${digestOf(valueAt(now, path))}`);
  const count = [...leavesOf(now)].length;
  return count < kept.length ? [...changes, `only ${count} values`] : changes;
}
