import type { SimulationResult } from '@paxakos/simulator';
import { formatNumber } from '../demo/demo-view.ts';
import { countOf } from '../terminal/output.ts';
import { replayCommand } from './replay-command.ts';
import type { RunSettings } from './run-settings.ts';

/** Describes a failure in one line. */
export function failureLine({ seed, violation }: SimulationResult): string {
  const [problem = ''] = (violation?.problem ?? '').split('\n');
  return `seed ${seed} failed: ${violation?.checker ?? ''}: ${problem}`;
}

/**
 * Describes a failure in full. The text contains the violated property, the command that repeats the run, the faults with their
 * positions, and the last `linesMax` lines of the transcript. The text is the same each time the run is repeated.
 */
export function failureText(result: SimulationResult, settings: RunSettings, linesMax = 40): string {
  const { transcript, violation } = result;
  const [, ...more] = (violation?.problem ?? '').split('\n');
  const last = transcript.slice(-linesMax);
  return [
    failureLine(result),
    ...more.map((line) => `    ${line.trim()}`),
    `  replay: ${replayCommand(result, settings)}`,
    ...factsOf(result),
    `  the last ${countOf(last.length, 'line')} of the transcript (simulated ms; a2 is the second process of node a):`,
    ...last,
  ].join('\n');
}

/** Describes a run that passed. The text is the same each time the run is repeated. */
export function passedText(result: SimulationResult): string {
  const { appends, committed, levelAfterMs, seed } = result;
  const end = levelAfterMs === undefined ? 'too many disks were lost to continue' : `recovered in ${levelAfterMs} ms`;
  return [
    `seed ${seed} passed: ${formatNumber(appends)} appends tried, ${formatNumber(committed)} acknowledged; ${end}`,
    ...factsOf(result),
    '  coverage is checked only if many seeds run',
  ].join('\n');
}

function factsOf(result: SimulationResult): string[] {
  const { events, faults, fingerprint, violation, worldMs } = result;
  const atMs = Math.round(violation?.atMs ?? worldMs);
  const positions = positionsIn(result);
  return [
    `  ${formatNumber(events)} events in ${formatNumber(atMs)} simulated ms; fingerprint ${fingerprint}`,
    `  ${countOf(faults.length, 'fault')}${faults.length === 0 ? '' : ', with their positions for --keep:'}`,
    ...faults.map((fault, index) => `  ${String(positions[index]).padStart(4)}  ${fault}`),
  ];
}

/** Returns each fault's position in the seed's full fault plan. */
function positionsIn({ faults, replay }: SimulationResult): readonly (number | string)[] {
  return /--keep ([\d,]+)/.exec(replay)?.[1]?.split(',') ?? faults.map((_, index) => index);
}
