import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';

/** The time that all steps of `open` share. */
export class OpenLimit extends TimeLimit {
  /** The option `openMsMax`. */
  readonly msMax: number;
  /** Aborted when the time is up. */
  readonly timeUp: AbortSignal;

  constructor(msMax: number) {
    const ending = new AbortController();
    super(realTimers, msMax, () => ending.abort());
    this.msMax = msMax;
    this.timeUp = ending.signal;
  }
}
