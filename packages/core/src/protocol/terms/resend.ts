import type { Tuning } from './settings.ts';

/** The parts of the protocol's state that `Resend` uses. */
interface Step {
  readonly settings: { readonly tuning: Tuning };
  readonly effects: { readonly now: number; wakeAt(at: number): void };
}

/**
 * Once the interval between resends has reached `retransmitMsMax`, the next one is shortened by this factor, so that the interval keeps varying.
 * With a constant interval, a link that fails at the same rhythm would lose every resend.
 */
const shrinkFactor = 0.7;

/** The retransmission timer of a message that is repeated until it is answered. The interval doubles from `retransmitMs` to `retransmitMsMax`. */
export class Resend {
  /** The time at which the message must be sent next. */
  dueAt: number = Number.NEGATIVE_INFINITY;
  /** The current interval in milliseconds; 0 before the first message. */
  ms = 0;

  /** Returns true if the message is due, and then counts it as sent. In any case, schedules a wake-up for the next due time. */
  take(step: Step, grows = true): boolean {
    const isDue = step.effects.now >= this.dueAt;
    if (isDue) this.sent(step, grows);
    step.effects.wakeAt(this.dueAt);
    return isDue;
  }

  /** Records a send, and starts the next interval. The interval grows only if `grows` is true. The next send is due after `factor` intervals. */
  sent({ effects, settings: { tuning } }: Step, grows = true, factor = 1): this {
    const next = this.ms < tuning.retransmitMsMax ? this.ms * 2 : Math.round(this.ms * shrinkFactor);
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
