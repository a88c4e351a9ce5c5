import type { Tuning } from './settings.ts';

/** The step in which a message is sent. */
interface Step {
  readonly settings: { readonly tuning: Tuning };
  readonly effects: { readonly now: number; wakeAt(at: number): void };
}

/** The interval after the longest one is this share of it. With a steady interval, a link that flaps in step would lose every resend. */
const offBeat = 0.7;

/** Times a message that is repeated until it is answered. The interval doubles from `retransmitMs` to `retransmitMsMax`. */
export class Resend {
  /** The time at which the message must be sent next. */
  dueAt: number = Number.NEGATIVE_INFINITY;
  /** The current interval in milliseconds; 0 before the first message. */
  ms = 0;

  /** Returns true if the message is due, and then counts it as sent. In any case, the replica wakes up when it is due next. */
  take(step: Step, grows = true): boolean {
    const isDue = step.effects.now >= this.dueAt;
    if (isDue) this.sent(step, grows);
    step.effects.wakeAt(this.dueAt);
    return isDue;
  }

  /** Begins the next interval. Unless `grows` is true, it is as long as the last one. The message waits for `factor` intervals. */
  sent({ effects, settings: { tuning } }: Step, grows = true, factor = 1): this {
    const next = this.ms < tuning.retransmitMsMax ? this.ms * 2 : Math.round(this.ms * offBeat);
    this.ms = Math.min(Math.max(grows ? next : this.ms, tuning.retransmitMs), tuning.retransmitMsMax);
    this.dueAt = effects.now + this.ms * factor;
    return this;
  }

  /** Makes the message due at once, as if the last interval had been `ms`. */
  reset(ms = 0): void {
    this.dueAt = Number.NEGATIVE_INFINITY;
    this.ms = ms;
  }
}
