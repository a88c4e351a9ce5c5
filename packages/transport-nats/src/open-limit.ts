import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';

/** The deadline for `open`, which all its steps share. */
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
