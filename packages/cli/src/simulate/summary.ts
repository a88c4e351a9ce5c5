import { beyondHealingMax, branches } from '@paxakos/simulator';
import { formatNumber } from '../demo/demo-view.ts';
import { formatDuration } from '../duration.ts';
import { countOf } from '../terminal/output.ts';
import type { CampaignTask } from './simulate-task.ts';
import type { Tally } from './tally.ts';

/** A campaign with at least this many seeds must cover every protocol branch and every kind of fault. */
const seedsForCoverage = 250;

/** The results of a campaign that has finished or was interrupted. */
export interface CampaignEnd {
  readonly tally: Tally;
  readonly elapsedMs: number;
  /** The seeds whose runs were started but did not finish. */
  readonly unfinished: readonly number[];
  /** `true` if the campaign was interrupted before its planned end. */
  readonly isInterrupted: boolean;
}

/**
 * Returns the required branches and faults that never occurred. Returns `undefined` if this campaign need not reach any.
 */
export function unmetBranches(task: CampaignTask, { coverage, runs }: Tally): readonly string[] | undefined {
  const { horizonMs, nodes, profile, state } = task.settings;
  const isDefault = horizonMs === undefined && nodes === undefined && profile === 'rough';
  const hasRequired = state === undefined || task.requires !== undefined;
  if (!isDefault || !hasRequired || runs < seedsForCoverage) return undefined;
  return knownBranches(task).filter((branch) => !coverage.has(branch));
}

function knownBranches({ requires }: CampaignTask): readonly string[] {
  return requires ?? branches;
}

/** Returns `true` if a campaign was interrupted and had found no failure. */
export function wasOnlyInterrupted(task: CampaignTask, end: CampaignEnd): boolean {
  return end.isInterrupted && !hasFailed(task, end);
}

function hasFailed(task: CampaignTask, { tally }: CampaignEnd): boolean {
  const { beyondHealing, failures, runs } = tally;
  return (
    failures.length > 0 ||
    (unmetBranches(task, tally) ?? []).length > 0 ||
    beyondHealing > beyondHealingMax(runs, task.settings.profile)
  );
}

/** Returns `true` if a campaign was completed without a failure. */
export function hasPassed(task: CampaignTask, end: CampaignEnd): boolean {
  const { tally, unfinished } = end;
  return !end.isInterrupted && tally.runs > 0 && (task.isEndless || unfinished.length === 0) && !hasFailed(task, end);
}

/** Returns the summary of a campaign, as printed. */
export function summaryText(task: CampaignTask, end: CampaignEnd): string {
  const { tally, elapsedMs, unfinished } = end;
  const { appends, committed, events, failures, runs, worldMs } = tally;
  const seconds = elapsedMs / 1_000;
  const verdict = wasOnlyInterrupted(task, end) ? 'interrupted' : 'not passed';
  const lines = [
    hasPassed(task, end) ? 'passed' : verdict,
    `  seeds       ${formatNumber(runs)} from ${task.from}: ${formatNumber(runs - failures.length)} passed, ${formatNumber(failures.length)} failed`,
    `  appends     ${millions(appends)} million tried, ${millions(committed)} million acknowledged`,
    `  rates       ${formatNumber(Math.round(appends / seconds))} appends/s, ${(runs / seconds).toFixed(2)} seeds/s; ${formatDuration(elapsedMs)} with ${countOf(task.jobs, 'job')}`,
    `  simulated   ${formatDuration(worldMs)} of simulated time, ${millions(events)} million events`,
    ...healingLines(tally, beyondHealingMax(runs, task.settings.profile)),
    `  undecided   ${countOf(tally.undecided, 'object')} had a history that was too long to decide whether it is linearizable`,
  ];
  if (unfinished.length > 0) lines.push(`  unfinished  ${unfinished.join(', ')}: started, but not finished`);
  return [...lines, ...coverageLines(task, tally)].join('\n');
}

function healingLines({ beyondHealing, healingTimes }: Tally, most: number): string[] {
  const tooMany = beyondHealing > most ? `, but at most ${most} may end in this way` : '';
  const [median, worst] = [healingTimes.within(0.5), healingTimes.within(1)];
  const lines = [
    `  healing     ${countOf(beyondHealing, 'run')} ended because too many disks were lost to continue${tooMany}`,
  ];
  if (median !== undefined && worst !== undefined)
    lines.push(
      `              half recovered within ${formatDuration(median)} of simulated time, all within ${formatDuration(worst)}`,
    );
  return lines;
}

function coverageLines(task: CampaignTask, tally: Tally): string[] {
  const { coverage } = tally;
  const known = knownBranches(task);
  const unmet = unmetBranches(task, tally);
  const met = known.filter((branch) => coverage.has(branch)).length;
  const what = task.requires === undefined ? ' and without --state' : '';
  const why = `only required in campaigns of ${seedsForCoverage} seeds or more with the default settings${what}`;
  const verdict = unmet === undefined ? why : unmet.length === 0 ? 'all required ones occurred' : 'all are required';
  const longest = Math.max(...known.map(({ length }) => length));
  return [
    `  coverage    ${met} of ${known.length} branches and faults; ${verdict}`,
    ...known.map((branch) => {
      const times = coverage.get(branch);
      return `    ${branch.padEnd(longest)}  ${times === undefined ? 'never seen' : formatNumber(times).padStart(12)}`;
    }),
  ];
}

function millions(count: number): string {
  return (count / 1e6).toLocaleString('en', { minimumFractionDigits: 3, maximumFractionDigits: 3 });
}
