// The errors and warnings that `EditGuard` reports to the operator.
import type { RoundNum } from '@paxakos/core';
import { StateEditedError } from '@paxakos/errors';
import { showText } from '@paxakos/settings';
import type { Difference } from './rehearsal.ts';
import { kindOf, type Leaf } from './value-leaves.ts';

export const consentVariable = 'PAXAKOS_ACCEPT_EDIT';

export interface EditFinding {
  readonly kind: 'lost' | 'converted' | 'rule' | 'replay' | 'forgotten' | 'accepted';
  /** Describes the problem. The text contains no data of the application, because it appears in `health()`, which every client can read. */
  readonly message: string;
  readonly remedy: string;
  /** Examples of the affected data. They appear only in the log, and never in `health()`. */
  readonly values?: string;
}

const newVersion = 'make the edit a new version, with previous in defineMember()';

const entryText = (round: RoundNum, type: string): string => `the entry ${showText(type)} of round ${round}`;

export const differenceText = ({ round, type, what }: Difference): string => `${entryText(round, type)} now ${what}`;

/**
 * The advice on how to recover from a refused start, by the cause of the refusal. If the replay differs (`replay`), a clean stop with the old code
 * helps, because it leaves no entries to replay. It does not help if peers would apply entries differently (`rule`), or if `thaw` loses data.
 */
export const wayBack = {
  replay: 'Start the former code and end it with stop()',
  setting: 'The code is the same, so start it with its former settings and files, and let the handlers read none',
  untried: 'Start again, to find out whether a setting or only chance is the cause',
  rule: 'Start the former code, because members with different rules diverge',
  thaw: 'Start the former code, and keep it even after a stop(), or let thaw read the stored form',
} as const;

export function refusal(
  directory: string,
  round: RoundNum,
  problem: string,
  way: string,
  cause?: unknown,
): StateEditedError {
  const ways = `${way}; or ${newVersion}; or accept other results with ${consentVariable}=${round}`;
  const message = `the code of the state does not fit its data: ${problem}. The data in ${directory} is unchanged. ${ways}`;
  return new StateEditedError(round, message, cause === undefined ? undefined : { cause });
}

export function lastingTrial(directory: string, round: RoundNum): StateEditedError {
  const problem =
    'the code of the state cannot be tried, because thaw keeps data of an earlier state, as in a variable of its module';
  const ways = 'Let thaw replace all data; or start without trials, with PAXAKOS_FLAG_EDIT_GUARD=off';
  return new StateEditedError(round, `${problem}. ${directory} is unchanged. ${ways}`);
}

export const accepted = (problem: string): EditFinding => ({
  kind: 'accepted',
  message: `${consentVariable} has allowed an edit to change results: ${problem}`,
  remedy: 'Remove that variable',
});

export const changedRule = (difference: Difference): EditFinding => ({
  kind: 'rule',
  message: `an edit has changed a rule of the state: in a trial, ${differenceText(difference)}`,
  remedy: wayBack.rule,
});

export const otherReplay = (round: RoundNum, type: string): EditFinding => ({
  kind: 'replay',
  message: `${entryText(round, type)} has another outcome than before the restart, or other jobs`,
  remedy: 'Let create and the handlers use no clock, random number or setting, and let freeze return the whole state',
});

export const forgotten = (type: string): EditFinding => ({
  kind: 'forgotten',
  message: `freeze or thaw forgets a part of the state: a repeated entry ${showText(type)} has another effect after a restart`,
  remedy: 'Let freeze return all that the handlers change, and let thaw restore it',
});

export const converted = (file: string | undefined): EditFinding => ({
  kind: 'converted',
  message: 'thaw has converted the stored state to another form',
  remedy: `The former code may not read that form${file === undefined ? '' : `, so ${file} keeps the former state`}`,
});

/**
 * Returns the finding for values that `thaw` has lost. `leaves` is empty if an earlier run found the loss. `fields` are the keys that are
 * safe to print, because they are field names and not data. `file` is the backup for this loss, and `oldest` is the backup for the first
 * loss.
 */
export function lost(
  leaves: readonly Leaf[],
  fields: readonly string[],
  file: string | undefined,
  oldest: string | undefined = file,
): EditFinding {
  const nameOf = ({ path: [field], value }: Leaf): string => {
    if (field === undefined) return `the whole stored state, ${kindOf(value)}`;
    return fields.includes(field as string) ? `the stored field ${showText(field as string)}` : 'stored values';
  };
  // Print only numbers and booleans, because a string may be a secret.
  const shown = ({ pattern, value }: Leaf): string =>
    `state${pattern.slice(0, 60)} was ${typeof value === 'number' || typeof value === 'boolean' ? value : kindOf(value)}`;
  const earlier = oldest === file ? '' : `. Only ${oldest} has what an earlier start has lost`;
  const back = `To get the former state back, stop all members, move their directories aside, and run paxakos restore FILE --data DIRECTORY with ${file}, which lacks all later entries. If the loss is intended, delete that file${earlier}`;
  return {
    kind: 'lost',
    message: `thaw has lost ${[...new Set(leaves.map(nameOf))].join(', ') || 'stored values at an earlier start'}`,
    remedy: `Let thaw read the former form, or use migrate. ${file === undefined ? 'The source of this snapshot still has the whole state' : back}`,
    ...(leaves.length > 0 && { values: leaves.slice(0, 3).map(shown).join(', ') }),
  };
}
