import type { CoordNum, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { GoverningCluster, InternalHost } from '@paxakos/core/internal';
import { LeadershipRanges } from './leadership-ranges.ts';
import type { LeaderRange, LeadershipView } from './leadership-view.ts';

export interface TrackedViewParts {
  readonly host: InternalHost;
  readonly rangesMax: number;
  isSuspended(): boolean;
}

/** The `lax` or the `strict` view of who leads which rounds. It notifies its listeners of changes. */
export class TrackedView implements LeadershipView {
  readonly #parts: TrackedViewParts;
  readonly #ranges: LeadershipRanges;
  readonly #listeners = new Set<(view: LeadershipView) => unknown>();
  #isChanged = false;
  #wasSuspended = true;
  #leaderBefore: NodeId | undefined;
  #endBefore: RoundNum = 0;

  constructor(parts: TrackedViewParts) {
    this.#parts = parts;
    this.#ranges = new LeadershipRanges(parts.rangesMax);
  }

  get isSuspended(): boolean {
    return this.#parts.isSuspended();
  }

  get ranges(): readonly LeaderRange[] {
    return this.isSuspended ? [] : this.#ranges.list(this.#clusters());
  }

  get leader(): NodeId | undefined {
    return this.leaderOf(this.#nextRound);
  }

  /** True if the last range has no end, and nothing has changed since `refresh`. Only a change of members can then change the view. */
  get isSteady(): boolean {
    return !this.#isChanged && !this.#wasSuspended && this.#endBefore === Number.POSITIVE_INFINITY;
  }

  get #nextRound(): RoundNum {
    return Math.max(this.#parts.host.node.committed + 1, this.#ranges.lastFrom);
  }

  leaderOf(round: RoundNum): NodeId | undefined {
    return this.isSuspended ? undefined : this.#ranges.leaderOf(round, this.#clusters());
  }

  /** Returns the sets of voters of the open rounds. Also forgets the candidates that never led, and are no longer members. */
  #clusters(): readonly GoverningCluster[] {
    const { clusters } = this.#parts.host.openRounds();
    this.#forgetVoid(clusters);
    return clusters;
  }

  #forgetVoid(clusters: readonly GoverningCluster[]): void {
    if (this.#ranges.forgetVoid(clusters)) this.#isChanged = true;
  }

  onChange(listener: (view: LeadershipView) => void): () => void {
    // Wraps the listener, so that if it is added twice, each registration can be removed separately.
    const own = (view: LeadershipView): unknown => listener(view);
    this.#listeners.add(own);
    return () => this.#listeners.delete(own);
  }

  note(number: CoordNum, from: RoundNum, through: RoundNum, at: number | undefined): void {
    if (this.#ranges.note(number, from, through, at)) this.#isChanged = true;
  }

  end(number: CoordNum, through: RoundNum): void {
    if (this.#ranges.end(number, through)) this.#isChanged = true;
  }

  forgetThrough(round: RoundNum): void {
    this.#ranges.forgetThrough(round);
    this.#isChanged = true;
  }

  /** Calls the listeners if anything has changed. */
  refresh(clusters: readonly GoverningCluster[]): void {
    const { isSuspended } = this;
    if (isSuspended && this.#wasSuspended) return;
    this.#forgetVoid(clusters);
    const leader = isSuspended ? undefined : this.#ranges.leaderOf(this.#nextRound, clusters);
    const end = this.#ranges.lastEnd(clusters);
    const hasMoved = leader !== this.#leaderBefore || end !== this.#endBefore;
    const isNews = this.#isChanged || isSuspended !== this.#wasSuspended || hasMoved;
    this.#wasSuspended = isSuspended;
    this.#leaderBefore = leader;
    this.#endBefore = end;
    this.#isChanged = false;
    if (!isNews) return;
    for (const listener of Array.from(this.#listeners)) this.#call(listener);
  }

  close(): void {
    this.#listeners.clear();
  }

  #call(listener: (view: LeadershipView) => unknown): void {
    const { reportError } = this.#parts.host;
    const onError = (error: unknown): void => reportError('onChange', error);
    try {
      const result = listener(this);
      // An asynchronous listener is not awaited, but its rejection must not crash the process.
      if (result instanceof Promise) result.then(undefined, onError);
    } catch (error) {
      onError(error);
    }
  }
}
