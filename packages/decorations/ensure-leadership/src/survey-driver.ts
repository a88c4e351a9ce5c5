import type { Channel, DueTimer, Format } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import type { LinkSurvey, SurveyEffect, SurveyInput } from './link-survey.ts';
import { decodeProbe, encodeProbe } from './probe-message.ts';

const percent = (share: number): string => `${Math.round(share * 100)} %`;

/** Connects a `LinkSurvey` to a node: passes it the arriving probes and the timer events, and carries out its effects. */
export class SurveyDriver {
  readonly #host: InternalHost;
  readonly #survey: LinkSurvey;
  readonly #channel: Channel;
  readonly #timer: DueTimer;

  constructor(host: InternalHost, format: Format, survey: LinkSurvey) {
    this.#host = host;
    this.#survey = survey;
    this.#timer = host.dueTimer(
      () => survey.dueAt,
      () => this.step({ type: 'time' }),
    );
    this.#channel = host.channel('survey');
    this.#channel.onMessage((sender, bytes) => {
      const probe = format.accepts(sender.id, bytes[0]) ? decodeProbe(bytes) : undefined;
      if (probe !== undefined) this.step({ type: 'probe', from: sender.id, probe });
    });
  }

  step(input: SurveyInput): void {
    for (const effect of this.#survey.step(input, this.#host.clock.now())) this.#perform(effect);
    this.#timer.arm();
  }

  #perform(effect: SurveyEffect): void {
    if (effect.type === 'probe') return this.#channel.send(effect.to, encodeProbe(effect.probe));
    const { better, betterShare, share } = effect;
    const cause = `its links lose ${percent(share)} of their messages, and those of "${better}" ${percent(betterShare)}`;
    const reason = `this node gives up the leadership, because ${cause}: repair the network of this node`;
    this.#host.stepDown();
    this.#host.reportTrouble({ type: 'warning', reason });
  }
}
