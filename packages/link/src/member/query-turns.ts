import type { Clock } from '@paxakos/core/contracts';
import type { RunningQuery } from './running-query.ts';

/** A member pauses after this many bytes of answers, because a short query can have a long answer, and many can arrive at once. */
const sliceBytes = 4 * 1024 * 1024;
const bytesPauseMs = 10;
/** It also pauses after this many milliseconds of queries. A longer slice earns a longer pause, because a renewal takes several steps. */
const sliceMs = 10;
const pauseMsMax = 100;

/** The queries of one caller to one service. They read the state in their order. */
export interface QueryLine {
  readonly waiting: Set<RunningQuery>;
  /** Returns true while the caller has no room for another answer. */
  isBackedUp(): boolean;
}

/** Decides when a query reads the state. Queries run in slices, between which the member does its other work. The lines take turns (H113). */
export class QueryTurns {
  readonly #clock: Clock;
  /** The lines in which queries wait, in the order of their turns. */
  readonly #lines = new Set<QueryLine>();
  #bytes = 0;
  #ms = 0;
  #isPaused = false;
  #isServing = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true if the query may read now. Otherwise, it is woken in its turn. */
  admits(line: QueryLine, query: RunningQuery): boolean {
    const isNext = query.hasTurn || line.waiting.size === 0;
    query.hasTurn = false;
    if (isNext && !this.#isPaused && !line.isBackedUp()) return true;
    line.waiting.add(query);
    this.#lines.add(line);
    return false;
  }

  leave(line: QueryLine, query: RunningQuery): void {
    if (line.waiting.delete(query) && line.waiting.size === 0) this.#lines.delete(line);
  }

  /** Counts work towards the current slice. */
  spend(ms: number, bytes: number): void {
    this.#ms += ms;
    this.#bytes += bytes;
    if (this.#isPaused || (this.#ms < sliceMs && this.#bytes < sliceBytes)) return;
    this.#isPaused = true;
    const isLong = this.#bytes >= sliceBytes;
    const pauseMs = Math.max(isLong ? bytesPauseMs : 0, Math.min(Math.floor((this.#ms - sliceMs) / 2), pauseMsMax));
    this.#clock.after(pauseMs, () => {
      this.#isPaused = false;
      this.#ms = 0;
      if (isLong) this.#bytes = 0;
      this.resume();
    });
  }

  /** Must be called when a line is no longer backed up. */
  resume(): void {
    if (!this.#isServing) void this.#serve();
  }

  async #serve(): Promise<void> {
    this.#isServing = true;
    for (let line = this.#next(); line !== undefined; line = this.#next()) {
      const query = line.waiting.values().next().value as RunningQuery;
      this.leave(line, query);
      if (this.#lines.delete(line)) this.#lines.add(line);
      query.hasTurn = true;
      query.wake();
      // The query reads meanwhile, and may use up the slice.
      await Promise.resolve();
    }
    this.#isServing = false;
  }

  #next(): QueryLine | undefined {
    if (!this.#isPaused) for (const line of this.#lines) if (!line.isBackedUp()) return line;
    return undefined;
  }
}
