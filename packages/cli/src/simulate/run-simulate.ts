import { dieOf, onSignals } from '../terminal/die-of-signal.ts';
import { CampaignProgress } from './campaign-progress.ts';
import { failureText } from './failure-text.ts';
import { Campaign, type FinishedCampaign } from './run-campaign.ts';
import { runReplay } from './run-replay.ts';
import { type CampaignTask, type SimulateArguments, simulateTask } from './simulate-task.ts';
import { simulationOptionsOf } from './simulation-options-of.ts';
import { hasPassed, summaryText, wasOnlyInterrupted } from './summary.ts';

/** Runs `paxakos simulate`. Resolves to the exit code. */
export async function runSimulate(given: SimulateArguments): Promise<number> {
  const asked = simulateTask(given);
  if (asked.kind === 'replay') return await runReplay(asked);
  // Each worker loads the module too, but loading it here first means that an invalid module is reported only once.
  const { requires } = await simulationOptionsOf(asked.settings);
  const task: CampaignTask = requires === undefined ? asked : { ...asked, requires };
  const interruption = new AbortController();
  let signal: NodeJS.Signals | undefined;
  const progress = new CampaignProgress(process.stderr);
  const interrupt = (name: NodeJS.Signals) => {
    if (signal !== undefined) process.exit(dieOf(name));
    signal = name;
    progress.event('interrupted: waiting for the runs in progress; a second signal ends them immediately');
    interruption.abort();
  };
  using _ = onSignals(interrupt, ['SIGINT', 'SIGTERM']);
  progress.event(beginning(task));
  const end = await new Campaign(task, progress, interruption.signal).run();
  for (const text of failureTexts(task, end)) console.log(`${text}\n`);
  console.log(summaryText(task, end));
  if (hasPassed(task, end)) return 0;
  return signal !== undefined && wasOnlyInterrupted(task, end) ? dieOf(signal) : 1;
}

function beginning({ from, isEndless, jobs, seeds, settings, timeMs }: CampaignTask): string {
  const bounds = [
    ...(isEndless ? ['until it is interrupted'] : []),
    ...(timeMs < Infinity ? [`for ${timeMs / 1_000} s`] : []),
    ...(seeds < Number.MAX_SAFE_INTEGER / 2 ? [`at most ${seeds} seeds`] : []),
  ];
  const what = settings.state ?? 'the testbed';
  return `simulating ${what}, profile ${settings.profile}: from seed ${from}, ${bounds.join(', ')}; jobs: ${jobs}`;
}

function failureTexts({ settings, shrinks }: CampaignTask, { reruns, tally }: FinishedCampaign): string[] {
  return tally.failures.flatMap((failure) => {
    const { repeats, shrunk } = reruns.get(failure.seed) ?? {};
    const texts = [failureText(failure, settings)];
    if (repeats === undefined) texts.push('  the run was not repeated, because no time was left');
    if (repeats === false)
      texts.push(
        '  the run does NOT fail in the same way if it is repeated: the code under simulation depends on more than its arguments,\n' +
          '  for example on a clock, on Math.random, or on data that it keeps from run to run',
      );
    if (shrunk !== undefined) texts.push(`with the fewest faults that were found:\n${failureText(shrunk, settings)}`);
    else if (shrinks && repeats !== false) texts.push('  the run was not shrunk, because no time was left');
    return texts;
  });
}
