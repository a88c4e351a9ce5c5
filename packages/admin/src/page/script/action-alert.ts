// Says which action has failed, whether it may have had an effect, and why.
import { type Failure, textOf } from './failure.ts';
import { isOver } from './outage.ts';
import { sentences } from './texts.ts';

export interface Alert {
  readonly tone: 'good' | 'warn' | 'bad';
  readonly text: string;
}

/** `action` continues the words "the request to", as in `pause the kind "mail"`. */
export function alertOf(action: string, failure: Failure): Alert {
  const { code, done, effect, message, remedy, sentAt } = failure;
  // The page words its own refusals in full.
  if (sentAt === undefined) return { tone: 'bad', text: textOf(failure) };
  const request = `the ${done ? 'last ' : ''}request to ${action}`;
  const doubt = `${request} may have taken effect, or still may, so check before you repeat it`;
  if (isOver(failure)) {
    const outcome = effect === 'unknown' ? doubt : `${request} was not carried out, and you can repeat it now`;
    return { tone: 'warn', text: sentences(['the cluster works again', done, outcome]) };
  }
  const outcome = { unknown: doubt, none: `${request} has changed nothing`, failed: `${request} has failed` };
  // The rest of this message has a cause for each member, and would cover the screen of a phone. The card of problems shows it.
  const cause = code === 'PAXAKOS_NO_QUORUM' ? message.split('; ')[0] : message;
  return { tone: 'bad', text: sentences([done, outcome[effect ?? 'failed'], cause, remedy]) };
}
