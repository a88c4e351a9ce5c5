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
  const { done, effect, message, remedy, sentAt } = failure;
  // The page words its own refusals in full.
  if (sentAt === undefined) return { tone: 'bad', text: textOf(failure) };
  const request = `the ${done ? 'last ' : ''}request to ${action}`;
  const doubt = `${request} may have taken effect, or still may, so check before you repeat it`;
  if (isOver(failure)) {
    const outcome = effect === 'unknown' ? doubt : `${request} was not carried out, and you can repeat it now`;
    return { tone: 'warn', text: sentences(['the cluster works again', done, outcome]) };
  }
  const outcome = { unknown: doubt, none: `${request} has changed nothing`, failed: `${request} has failed` };
  return { tone: 'bad', text: sentences([done, outcome[effect ?? 'failed'], message, remedy]) };
}
