import type { NodeId, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { EncodedRefusal } from '../terms/effect.ts';
import { Resend } from '../terms/resend.ts';
import { endOf } from '../terms/run.ts';
import type { Tuning } from '../terms/settings.ts';

/**
 * An entry of at least this size, in bytes, is sent to the members before it gets a round, so that its transfer does not
 * stall the log (see `Offers`).
 */
export const offeredBytesMin: number = 256 * 1024;

/** The maximum time for which a proposal may queue behind earlier ones on a slow link, in milliseconds. */
const delayMsMax = 250;

/** This many bytes of proposals may always be in flight, however slow the links are. */
const sentBytesMin: number = 256 * 1024;

/** A run: the proposed entries of consecutive rounds, which can be sent in one `propose` message. */
export interface ProposedRun {
  readonly from: RoundNum;
  entries: Entry[];
  /** The total size of the entries. */
  bytes: number;
  /**
   * True if a majority may have accepted the application entries under a lower number, so that voters must not reject them. `undefined` if
   * there are only system entries, which voters can never reject.
   */
  isRepeated: boolean | undefined;
}

/**
 * Consecutive rounds in which this node has proposed entries that are not known to be committed yet. All rounds of a run have received the same
 * votes.
 */
export interface OpenRun extends ProposedRun {
  /** The members that have accepted the entries and whose votes count, each once (rule P6). */
  readonly votes: NodeId[];
  readonly openedAt: number;
  readonly resend: Resend;
  /** The voters whose hooks have rejected the entry. A rejection concerns one round, so a run with rejections has only one entry. */
  readonly rejections: EncodedRefusal[];
  /** The time of the first rejection. */
  rejectedAt: number;
}

/**
 * Returns true if entries that begin in the round `from` can be sent in the same message as `run`. They must follow it directly, fit into
 * `bytesMax`, and not differ in `isRepeated`.
 */
export function continues(
  run: ProposedRun,
  from: RoundNum,
  bytes: number,
  isRepeated: boolean | undefined,
  bytesMax: number,
): boolean {
  const isAlike = isRepeated === undefined || run.isRepeated === undefined || isRepeated === run.isRepeated;
  return endOf(run) + 1 === from && run.bytes + bytes <= bytesMax && isAlike;
}

/** Joins runs, which must be in round order, into as few messages as possible. `parts` are the runs that a message contains. */
export function joined(runs: readonly OpenRun[], bytesMax: number): (ProposedRun & { readonly parts: OpenRun[] })[] {
  const messages: (ProposedRun & { readonly parts: OpenRun[] })[] = [];
  for (const run of runs) {
    const { from, entries, bytes, isRepeated } = run;
    const last = messages.at(-1);
    if (last === undefined || !continues(last, from, bytes, isRepeated, bytesMax)) {
      messages.push({ from, entries: entries.slice(), bytes, isRepeated, parts: [run] });
      continue;
    }
    for (const entry of entries) last.entries.push(entry);
    last.bytes += bytes;
    last.isRepeated ??= isRepeated;
    last.parts.push(run);
  }
  return messages;
}

/**
 * The rounds in which a leader has proposed entries that are not committed yet, grouped into runs. If a vote or a commit covers only a part of a
 * run, the run is split. So the runs never overlap, and all rounds of a run have the same votes.
 *
 * Call `begin` and `extend` to propose, `within` to count votes, and `noteCommit` and then `close` after a commit. The class also limits the
 * bytes in flight, according to how fast the entries commit (`isCongested`).
 */
export class OpenRuns {
  /** The total size of the entries, in bytes. */
  bytes = 0;
  /**
   * The total size of the entries whose bytes travel with their proposals, and so may still be in flight. Large entries do not count, because they
   * were sent to the members in advance.
   */
  sentBytes = 0;
  /** The time at which this leader last committed an entry. */
  committedAt: number = Number.NEGATIVE_INFINITY;
  /** The greatest round in which this leader's own acceptance is durable; 0 before the first acceptance. */
  ownAccepted: RoundNum = 0;
  /** This node's own acceptances that are being written to disk. */
  readonly ownAcceptances: { readonly ticket: number; readonly from: RoundNum; readonly to: RoundNum }[] = [];
  readonly #runs: OpenRun[] = [];
  /** For each node, the greatest round in which it has accepted an entry, and the time of its last acceptance. */
  readonly #accepted = new Map<NodeId, { readonly through: RoundNum; readonly at: number }>();
  /** The time that a voter last took to accept a proposal for an uncommitted round, in milliseconds. */
  #acceptedInMs = 0;
  #sentBytesMax = sentBytesMin;
  /** The shortest time from a proposal to its commit, in milliseconds. */
  #fastestMs = Number.POSITIVE_INFINITY;

  /** The runs, in round order. */
  get all(): readonly OpenRun[] {
    return this.#runs;
  }

  /** Returns the run that contains a round. */
  get(round: RoundNum): OpenRun | undefined {
    const run = this.#runs[this.#indexOf(round)];
    return run !== undefined && run.from <= round ? run : undefined;
  }

  /** Adds a run that has no entries yet. */
  begin(run: OpenRun): void {
    this.#runs.splice(this.#indexOf(run.from), 0, run);
  }

  /** Adds an entry to the end of a run that has not been proposed yet. */
  extend(run: OpenRun, entry: Entry): void {
    run.entries.push(entry);
    run.bytes += entry.bytes.length;
    this.bytes += entry.bytes.length;
    this.sentBytes += sentBytesOf(entry);
  }

  /** Returns the runs that contain the uncommitted proposals of the rounds `from` to `to`. A run that crosses either bound is split first. */
  within(from: RoundNum, to: RoundNum): OpenRun[] {
    return from > to ? [] : this.#runs.slice(this.#splitAt(from), this.#splitAt(to + 1));
  }

  /** Removes rounds, because they are known to be committed. */
  close(from: RoundNum, to: RoundNum): void {
    const start = this.#splitAt(from);
    for (const { entries, bytes } of this.#runs.splice(start, this.#splitAt(to + 1) - start)) {
      this.bytes -= bytes;
      for (const entry of entries) this.sentBytes -= sentBytesOf(entry);
    }
  }

  /** Maps each voter that has rejected entries in open rounds to the last round in which it did so. */
  get rejecters(): ReadonlyMap<NodeId, RoundNum> {
    const rejecters = new Map<NodeId, RoundNum>();
    for (const { rejections, from: round } of this.all)
      for (const { node } of rejections) rejecters.set(node, Math.max(round, rejecters.get(node) ?? 0));
    return rejecters;
  }

  /**
   * True if further proposals would back up on the links. They should wait in the proposal queue instead, so that other messages, such as
   * commits, are not delayed.
   */
  get isCongested(): boolean {
    return this.sentBytes >= this.#sentBytesMax;
  }

  /** Records that proposals are committed. The faster the commit, the more proposals may be in flight. Must be called before `close`. */
  noteCommit({ openedAt }: OpenRun, now: number): void {
    this.committedAt = now;
    const tookMs = Math.max(now - openedAt, 1);
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    this.#sentBytesMax = Math.max((this.sentBytes * (this.#fastestMs + delayMsMax)) / tookMs, sentBytesMin);
  }

  /** Records that another node has accepted proposals up to the round `to`. */
  noteAcceptance(node: NodeId, to: RoundNum, now: number): void {
    this.#accepted.set(node, { through: Math.max(to, this.#accepted.get(node)?.through ?? 0), at: now });
    const open = this.get(to);
    if (open === undefined) return;
    // Measure the delay only if no voter has accepted a later round yet. Otherwise, this proposal was lost and resent, not slow. Such a delay would
    // lengthen the wait before each resend, and further with every loss.
    const isOvertaken = [...this.#accepted.values()].some(({ through }) => through > to);
    if (!isOvertaken) this.#acceptedInMs = now - open.openedAt;
  }

  /**
   * Returns true if a proposal is probably still on its way to a node: the node has recently accepted earlier rounds, and no later
   * one. On a slow link, proposals queue behind one another.
   */
  isOnItsWay({ from }: OpenRun, node: NodeId, now: number, { retransmitMs, retransmitMsMax }: Tuning): boolean {
    const last = this.#accepted.get(node);
    const gapMs = Math.min(Math.max(this.#acceptedInMs * 2, retransmitMs), retransmitMsMax);
    return last !== undefined && last.through < from && now < last.at + gapMs;
  }

  /** Returns the index of the first run that ends at `round` or later. */
  #indexOf(round: RoundNum): number {
    let low = 0;
    let high = this.#runs.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (endOf(this.#runs[middle] as OpenRun) < round) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Makes sure that no run contains both `round` and the round before it. Returns the index of the first run from `round` on. */
  #splitAt(round: RoundNum): number {
    const index = this.#indexOf(round);
    const run = this.#runs[index];
    if (run === undefined || run.from >= round) return index;
    const entries = run.entries.splice(round - run.from);
    let bytes = 0;
    for (const entry of entries) bytes += entry.bytes.length;
    run.bytes -= bytes;
    const own = { votes: [...run.votes], rejections: [], resend: Object.assign(new Resend(), run.resend) };
    this.#runs.splice(index + 1, 0, { ...run, ...own, from: round, entries, bytes });
    return index + 1;
  }

  /**
   * Returns the private fields for `fingerprint`, which compares protocol instances. Lists each round on its own, so that the result does not depend
   * on where the runs are split.
   */
  privateFields(): object {
    const roundsOf = ({ from, entries, bytes: _bytes, isRepeated, ...answers }: OpenRun): object[] =>
      entries.map((entry, at) => {
        return { round: from + at, entry, isRepeated: entry.kind === 'application' && isRepeated, ...answers };
      });
    const pace = [this.#accepted, this.#acceptedInMs];
    return [this.#runs.flatMap(roundsOf), this.#sentBytesMax, this.#fastestMs, { pace }];
  }
}

function sentBytesOf({ bytes }: Entry): number {
  return bytes.length < offeredBytesMin ? bytes.length : 0;
}
