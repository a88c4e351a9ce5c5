// The headline, and the figures beside it.
import type { ClusterStatus, Overview, Problem } from '../../answers.ts';
import { button, byId, type Content, h, link, set, soft, type Tone } from './elements.ts';
import { focusOn } from './focus.ts';
import { canAct } from './page-state.ts';
import { fill } from './patch.ts';
import { withProcessNames } from './process-names.ts';
import { counted, number, sentence, sentences, visible } from './texts.ts';
import { currentView } from './view.ts';

/** The headlines of the problems that leave the cluster working, the worst first. Slowness is last, because it often passes by itself. */
const mildTitles: Readonly<Record<string, string>> = {
  runsHanging: 'Work is stuck',
  jobsHanging: 'Work is stuck',
  workOverdue: 'Work is stuck',
  runsAbandoned: 'Work is stuck',
  jobsReplaced: 'Work is stuck',
  runsFailing: 'A schedule has failed',
  jobsFailed: 'Jobs have failed',
  jobsPaused: 'Jobs are paused',
  blockedLoop: 'The cluster is slow',
  busyPool: 'The cluster is slow',
  slowDisk: 'The cluster is slow',
  slowNetwork: 'The cluster is slow',
};

const titles: Readonly<Record<string, string>> = {
  diskNearlyFull: 'A disk is nearly full',
  snapshotsFailing: 'Snapshots fail',
  ...mildTitles,
};

/** Any other problem comes before the mild ones. */
const rankOf = ({ code }: Problem): number => Object.keys(mildTitles).indexOf(code);

interface ReportedProblem extends Problem {
  /** The further members that report a problem with this code. */
  readonly others: string[];
}

/** Returns what `health()` reports on the members that answer, the worst first. */
export function problemsOf({ members, node, problems }: ClusterStatus): readonly ReportedProblem[] {
  const own = members.find(({ id }) => id === node)?.problems ?? problems;
  const all: ReportedProblem[] = own.map((problem) => ({ ...problem, others: [] }));
  for (const peer of members.filter(({ id, isReachable }) => id !== node && isReachable)) {
    const earlier = [...all];
    for (const problem of peer.problems) {
      const others = earlier.find(({ code }) => code === problem.code)?.others;
      if (others === undefined) all.push({ ...problem, message: `${peer.id}: ${problem.message}`, others: [] });
      else if (!others.includes(peer.id)) others.push(peer.id);
    }
  }
  return all
    .map((each) => ({ ...each, message: withProcessNames(each.message) }))
    .sort((one, other) => rankOf(one) - rankOf(other));
}

function headlineOf(cluster: ClusterStatus): [tone: Tone, title: string, detail: string] {
  const { canLose, clusterId, hasMajority, members, node } = cluster;
  const failure = cluster.problems.find(({ code }) => code === 'failed');
  if (failure !== undefined) return ['bad', `Member ${node} has failed`, `${sentence(failure.message)}.`];
  if (clusterId === null)
    return ['warn', 'Waiting for the cluster', `Node ${node} has not formed or joined a cluster yet.`];
  if (!hasMajority) {
    const detail = `Node ${node} reaches no majority. It can commit nothing, and what it shows may be stale.`;
    return ['bad', 'No majority', detail];
  }
  const margin = `Can lose ${canLose} more member${canLose === 1 ? '' : 's'}`;
  const late = members.filter(({ isCaughtUp, isVoting, role }) => !isCaughtUp || !(isVoting || role === 'learner'));
  const names = late.map(({ id }) => id).join(', ');
  if (late.length > 0)
    return ['warn', margin, `The cluster works, but ${names} ${late.length === 1 ? 'is' : 'are'} not ready.`];
  const [problem, ...further] = problemsOf(cluster);
  if (problem !== undefined) {
    const facts = [
      `all members run, but ${problem.message}`,
      further.length > 0 && `the overview lists ${counted(further.length, 'further problem')}`,
      members.length > 1 && margin,
    ];
    return ['warn', titles[problem.code] ?? 'Needs attention', sentences(facts)];
  }
  if (members.length > 1) return ['good', margin, 'All members run and have caught up.'];
  const detail = 'Its only member is up. Take backups, because no other machine has its data.';
  return ['good', 'Running on one machine', detail];
}

function failedJobsLink({ jobs }: Overview): Content {
  const kind = jobs?.kinds.find(({ failed }) => failed > 0)?.kind;
  if (kind === undefined || !canAct() || currentView() !== undefined) return undefined;
  return h('p', link({ kind, state: 'failed' }, `Show the failed jobs of ${kind}`));
}

/** On a phone, the card that can end a run is several screens below the headline. */
function schedulesLink({ cluster }: Overview): Content {
  const hasTrouble = problemsOf(cluster).some(({ code }) => code === 'runsHanging' || code === 'runsFailing');
  if (!hasTrouble || currentView() !== undefined) return undefined;
  function onPress(): void {
    byId('schedules').scrollIntoView();
    focusOn(byId('schedules').querySelector('h2'));
  }
  return h('p', button('Show the schedules', '', onPress, 'link'));
}

export function showSummary(overview: Overview): void {
  const { cluster, clusterName } = overview;
  const { clusterId, leader, members, node } = cluster;
  const voters = members.filter(({ role }) => role !== 'learner');
  const [tone, title, detail] = headlineOf(cluster);
  const verdict = h(
    `div.${tone}`,
    h('div', h('h2', title), h('p.soft', detail), schedulesLink(overview), failedJobsLink(overview)),
  );
  const figures = Object.entries({
    Leader: leader ?? 'none',
    Voting: `${voters.filter(({ isVoting }) => isVoting).length} of ${voters.length}`,
    Round: number(members.find(({ id }) => id === node)?.appliedRound ?? null),
  }).map(([label, value]) => h('div', h('dt', label), h('dd', value)));
  fill('summary', '', set(verdict, { id: 'verdict' }), h('dl', figures));
  fill('name', '', soft('Cluster '), clusterName);
  fill('where', 'soft', `as seen by ${node}`, clusterId && ` · id ${clusterId.slice(0, 12)}`);
  document.title = visible(`${title} · ${node} · ${clusterName}`);
}
