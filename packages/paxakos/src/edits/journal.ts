import { closeSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RoundNum } from '@paxakos/core';
import { isShortage, shareFile } from '@paxakos/storage-fs/internal';
import {
  type JournalHead,
  journalName,
  lineOf,
  outcomesLine,
  outcomeWidth,
  parseJournal,
  type Sample,
  sampleLine,
} from './journal-format.ts';
import { attempt } from './state-copies.ts';

/** The maximum number of outcomes after a snapshot. At this limit, the journal is cleared, and is useless until the next snapshot. */
const outcomesMax = 2_000_000;
/**
 * Limits on the number and the total size of the samples (entries recorded with the state before and after). Beyond a limit, the oldest sample of
 * the most frequent entry type is evicted. A new sample also replaces an older one with the same payload and outcome.
 */
const samplesMax = 64;
const sampleBytesMax = 512 * 1024;

const resolved: Promise<void> = Promise.resolve();

/** Reads a file that may be missing or unreadable. Throws for a shortage, because the guard would otherwise let edited code start unchecked. */
function textOf(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (isShortage(error)) throw error;
    return undefined;
  }
}

export const bytesOf = ({ before, payload, after }: Sample): number => before.length + payload.length + after.length;

/**
 * Records a digest of the outcome of each application entry since the last snapshot, so that the next start can detect different results.
 *
 * The constructor loads the file of the previous run. Call `add` for each applied entry, and `dropThrough` after each snapshot. The file
 * is written only between `begin` and `end`, so a refused start leaves it unchanged.
 *
 * An outcome is written before its caller receives it, so the record survives a crash of the process. The file is never synced: a power
 * cut may shorten it, but the remaining lines are still correct.
 */
export class Journal {
  /** The header that the previous run has written. */
  readonly former: JournalHead | undefined;
  readonly samples: Map<RoundNum, Sample> = new Map();
  readonly #path: string;
  readonly #onError: (error: unknown) => void;
  #head: JournalHead;
  #outcomes: number[] = [];
  /** An index into `#outcomes`. This run has applied the outcomes before it. The later ones were recorded by the previous run. */
  #applied = 0;
  #written = 0;
  #sampleLines = '';
  #isDue = false;
  #isWriting = false;
  #file: number | undefined;

  /** Loads the journal file of the previous run, without changing that file. `head.after` is the round of the stored snapshot. */
  constructor(directory: string, head: JournalHead, onError: (error: unknown) => void) {
    this.#path = join(directory, journalName);
    this.#head = head;
    this.#onError = onError;
    const text = textOf(this.#path);
    const found = text === undefined ? undefined : attempt(() => parseJournal(text));
    this.former = found?.head;
    // While the code is the same, keep the first initial states, which show whether `create` reads something that changes.
    if (this.former?.code === head.code) this.#head = { ...head, initials: this.former.initials ?? head.initials };
    // Ignore a journal that is ahead of the stored snapshot. That happens if the process died before it stored a snapshot that it had installed.
    if (found === undefined || found.head.after > head.after) return;
    this.#outcomes = [...found.outcomes];
    for (const sample of found.samples) this.#keep(sample);
    this.dropThrough(head.after);
  }

  /** True while the node applies a batch of entries, from the first `add` until the flush. */
  get isInBatch(): boolean {
    return this.#isDue;
  }

  get outcomes(): readonly number[] {
    return this.#outcomes;
  }

  /** True if the previous run has applied entries that this run has not applied yet. */
  get isAhead(): boolean {
    return this.#applied < this.#outcomes.length;
  }

  /** Returns true if the next entry had another outcome in the previous run. */
  differs(round: RoundNum, id: number, outcome: number): boolean {
    const all = this.#outcomes;
    const at = this.#applied;
    return at < all.length && all[at] === round && all[at + 1] === id && all[at + 2] !== outcome;
  }

  add(round: RoundNum, id: number, outcome: number, sample: Sample | undefined): void {
    if (this.#applied >= outcomesMax * outcomeWidth) this.reset(round - 1);
    const all = this.#outcomes;
    const at = this.#applied;
    if (at < all.length && (all[at] !== round || all[at + 1] !== id)) all.length = at;
    if (at < all.length) this.samples.delete(round);
    all[at] = round;
    all[at + 1] = id;
    all[at + 2] = outcome;
    this.#applied += outcomeWidth;
    if (sample !== undefined) {
      this.#keep(sample);
      this.#sampleLines += sampleLine(sample);
    }
    // The flush is a microtask, so it runs after the whole batch is applied, but before callers receive their outcomes.
    if (!this.#isDue) void resolved.then(this.#flush);
    this.#isDue = true;
  }

  #keep(sample: Sample): void {
    for (const { round, outcome, payload } of this.samples.values())
      if (outcome === sample.outcome && Buffer.compare(payload, sample.payload) === 0) this.samples.delete(round);
    this.samples.set(sample.round, sample);
    for (;;) {
      const all = [...this.samples.values()];
      if (all.length <= samplesMax && all.reduce((sum, each) => sum + bytesOf(each), 0) <= sampleBytesMax) return;
      const counts = new Map<string, number>();
      for (const { type } of all) counts.set(type, (counts.get(type) ?? 0) + 1);
      const most = Math.max(...counts.values());
      this.samples.delete((all.find(({ type }) => counts.get(type) === most) as Sample).round);
    }
  }

  /** Forgets the outcomes that a stored snapshot covers. */
  dropThrough(round: RoundNum): void {
    let count = 0;
    while ((this.#outcomes[count] ?? Number.POSITIVE_INFINITY) <= round) count += outcomeWidth;
    this.#outcomes = this.#outcomes.slice(count);
    this.#applied = Math.max(this.#applied - count, 0);
    this.#head = { ...this.#head, after: Math.max(round, this.#head.after) };
    this.#rewrite();
  }

  /** Clears the journal, and restarts it after `round`, for example because the node has installed a snapshot. */
  reset(round: RoundNum): void {
    this.#outcomes = [];
    this.#applied = 0;
    this.#head = { ...this.#head, after: round };
    this.dropSamples();
  }

  dropSamples(): void {
    this.samples.clear();
    this.#rewrite();
  }

  /** Rewrites the journal file, and keeps it up to date from now on. Before this call, the journal changes only in memory. */
  begin(): void {
    this.#isWriting = true;
    this.#rewrite();
  }

  end(): void {
    this.#isWriting = false;
    this.#close();
  }

  readonly #flush = (): void => {
    const file = this.#file;
    if (file !== undefined && this.#written < this.#applied) {
      const text = outcomesLine(this.#outcomes, this.#written, this.#applied) + this.#sampleLines;
      this.#tolerating(() => writeFileSync(file, text));
    }
    this.#isDue = false;
    this.#written = this.#applied;
    this.#sampleLines = '';
  };

  #rewrite(): void {
    if (!this.#isWriting) return;
    this.#close();
    this.#flush();
    const lines = [lineOf(this.#head), outcomesLine(this.#outcomes), ...[...this.samples.values()].map(sampleLine)];
    const draft = `${this.#path}.tmp`;
    this.#tolerating(() => {
      rmSync(draft, { force: true });
      this.#file = openSync(draft, 'wx', 0o600);
      writeFileSync(this.#file, lines.join(''));
      renameSync(draft, this.#path);
      void shareFile(this.#path);
    });
  }

  /** Runs a write, and only reports its failure, because the data is safe without the journal. The next snapshot rewrites the file. */
  #tolerating(write: () => void): void {
    try {
      write();
    } catch (error) {
      this.#close();
      this.#onError(error);
    }
  }

  #close(): void {
    const file = this.#file;
    this.#file = undefined;
    if (file !== undefined) attempt(() => closeSync(file));
  }
}
