import { Refusal } from '../http/refusal.ts';

/** Returns the refusal of one line of an import. */
export function lineError(line: number, problem: string, remedy: string): Refusal {
  return new Refusal('PAXAKOS_INVALID', `line ${line} ${problem}`, remedy, 'none');
}

export const shown = (value: unknown): string => JSON.stringify(value).slice(0, 80);
