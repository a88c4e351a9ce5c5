// The headline, and the cards of the members, their processes and their problems.
import type { ClusterStatus, MemberStatus, Overview, Problem, ProcessStatus } from '../../answers.ts';
import { type Content, chip, h, link, rowOf, set, soft, type Tone, table } from './elements.ts';
import { canAct } from './page-state.ts';
import { fill } from './patch.ts';
import { counted, number, sentence, sentences, span, visible } from './texts.ts';
import { currentView } from './view.ts';

/** Headlines that are more specific than the default. Each problem turns the summary yellow, whether or not it is listed here. */
const problemTitles: Readonly<Record<string, string>> = {
  jobsFailed: 'Jobs have failed',
  jobsHanging: 'Work is stuck',
  jobsPaused: 'Jobs are paused',
  jobsReplaced: 'Work is stuck',
  runsAbandoned: 'Work is stuck',
  runsFailing: 'A schedule keeps failing',
  runsHanging: 'Work is stuck',
  workOverdue: 'Work is stuck',
};

interface ReportedProblem extends Problem {
  /** The further members that report a problem with this code. */
  readonly others: string[];
}

/** Returns what `health()` reports on the members that answer, with the answering node first. That is also what `paxakos status` prints. */
function problemsOf({ members, node, problems }: ClusterStatus): readonly ReportedProblem[] {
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
  return all;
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
  if (!members.every(({ isCaughtUp, isVoting, role }) => isCaughtUp && (isVoting || role === 'learner')))
    return ['warn', margin, 'The cluster works, but not all members are ready.'];
  const [problem, ...further] = problemsOf(cluster);
  if (problem !== undefined) {
    const facts = [
      `all members run, but ${problem.message}`,
      further.length > 0 && `the overview lists ${counted(further.length, 'further problem')}`,
      members.length > 1 && margin,
    ];
    return ['warn', problemTitles[problem.code] ?? 'Needs attention', sentences(facts)];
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

function showSummary(overview: Overview): void {
  const { cluster, clusterName } = overview;
  const { clusterId, leader, members, node } = cluster;
  const voters = members.filter(({ role }) => role !== 'learner');
  const [tone, title, detail] = headlineOf(cluster);
  const verdict = h(`div.${tone}`, h('div', h('h2', title), h('p.soft', detail), failedJobsLink(overview)));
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

function stateOf({ isCaughtUp, isReachable, isVoting, role, silentMs, status }: MemberStatus): Content {
  if (!isReachable) return chip(`unreachable for ${span(silentMs)}`, 'bad');
  if (status !== null && ['cutOff', 'disoriented', 'failed', 'outdated'].includes(status))
    return chip(status.replace('cutOff', 'cut off'), 'bad');
  if (!isCaughtUp) return chip('catching up', 'warn');
  return role === 'learner' ? chip('learning') : isVoting ? chip('voting', 'good') : chip('not voting', 'warn');
}

const titleOf = (text: string): HTMLElement => h('div.title', h('h2', text));

function showMembers({ members }: ClusterStatus): void {
  const labels = ['Member', 'State', 'Address', 'Applied round', 'Lag', 'Can stop'];
  const rows = members.map((member) =>
    rowOf(labels, [
      [member.id, ' ', member.role !== 'follower' && chip(member.role, member.role === 'leader' ? 'lead' : '')],
      stateOf(member),
      member.address === null ? h('span.none', '–') : h('code.soft', member.address),
      number(member.appliedRound),
      number(member.lagRounds),
      member.canStop ? 'yes' : 'no',
    ]),
  );
  fill('members', '', titleOf('Members'), table(labels, rows));
}

const roleTones: Partial<Record<ProcessStatus['role'], Tone>> = {
  host: 'lead',
  unfit: 'bad',
  failed: 'bad',
  resting: 'warn',
};

function showProcesses({ members }: ClusterStatus): void {
  const labels = ['Process', 'Member', 'Role', 'Release', 'Version'];
  const rows = members.flatMap(({ id, processes = [] }) =>
    processes.map(({ hostname, lacks, pid, release, role, version }) =>
      rowOf(labels, [
        [pid ?? '?', hostname && soft(` on ${hostname}`)],
        id,
        [chip(role, roleTones[role]), lacks && soft(` lacks ${lacks}`)],
        release ?? soft('–'),
        version ?? soft('–'),
      ]),
    ),
  );
  fill('processes', '', rows.length > 0 && [titleOf('Processes'), table(labels, rows)]);
}

const problemRow = (
  mark: HTMLElement,
  message?: string,
  ...notes: readonly (string | false | undefined)[]
): HTMLElement =>
  h('div.problem', mark, h('div', h('p', message), notes.some(Boolean) && h('p.soft', sentences(notes))));

function showProblems(cluster: ClusterStatus): void {
  const rows = problemsOf(cluster).map(({ code, message, others, remedy }) => {
    const mark = chip(code, ['failed', 'noMajority'].includes(code) ? 'bad' : 'warn');
    return problemRow(mark, message, remedy, others.length > 0 && `also reported by ${others.join(', ')}`);
  });
  fill('problems', '', rows.length > 0 && [titleOf('Problems'), rows]);
}

function showRecentProblems({ cluster, recentProblems }: Overview): void {
  const rows = recentProblems.map(({ agoMs, code, level, message }) => {
    const [problem, remedy] = message.split(/\. (?=[A-Z])(.*)/);
    const tone = level === 'error' ? 'bad' : code.endsWith('Ended') ? 'good' : 'warn';
    return problemRow(chip(`${span(agoMs)} ago`, tone), problem, remedy);
  });
  const content = rows.length > 0 ? rows : h('p.empty', 'None since it started.');
  fill('recent', '', titleOf(`Recent problems of ${cluster.node}`), content);
}

export function showCluster(overview: Overview): void {
  showSummary(overview);
  showMembers(overview.cluster);
  showProcesses(overview.cluster);
  showProblems(overview.cluster);
  showRecentProblems(overview);
}
