// The headline, and the cards of the members, their processes and their problems.
import type { ClusterStatus, MemberStatus, Overview, ProcessStatus } from '../../answers.ts';
import { type Content, chip, h, link, rowOf, set, soft, type Tone, table } from './elements.ts';
import { canAct } from './page-state.ts';
import { fill } from './patch.ts';
import { number, sentence, span, visible } from './texts.ts';
import { currentView } from './view.ts';

/** The headlines for problems with work. Each turns the summary yellow, even if all members are healthy. */
const stuckTitles: Readonly<Record<string, string>> = {
  jobsFailed: 'Jobs have failed',
  jobsHanging: 'Work is stuck',
  jobsPaused: 'Jobs are paused',
  jobsReplaced: 'Work is stuck',
  runsAbandoned: 'Work is stuck',
  workOverdue: 'Work is stuck',
};

function headlineOf(cluster: ClusterStatus): [tone: Tone, title: string, detail: string] {
  const { canLose, clusterId, hasMajority, members, node, problems } = cluster;
  if (clusterId === null)
    return ['warn', 'Waiting for the cluster', `Node ${node} has not formed or joined a cluster yet.`];
  if (!hasMajority) {
    const detail = `Node ${node} reaches no majority. It can commit nothing, and what it shows may be stale.`;
    return ['bad', 'No majority', detail];
  }
  const margin = `Can lose ${canLose} more member${canLose === 1 ? '' : 's'}`;
  if (!members.every(({ isCaughtUp, isVoting, role }) => isCaughtUp && (isVoting || role === 'learner')))
    return ['warn', margin, 'The cluster works, but not all members are ready.'];
  for (const { code, message } of problems) {
    const title = stuckTitles[code];
    if (title) return ['warn', title, `All members run, but ${message}.${members.length > 1 ? ` ${margin}.` : ''}`];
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
      member.address === null ? soft('–') : h('code.soft', member.address),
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

const problemRow = (mark: HTMLElement, message?: string, remedy?: string): HTMLElement =>
  h('div.problem', mark, h('div', h('p', message), remedy && h('p.soft', `${sentence(remedy)}.`)));

function showProblems(cluster: ClusterStatus): void {
  const ofPeers = cluster.members
    .filter(({ id, isReachable }) => id !== cluster.node && isReachable)
    .flatMap(({ id, problems }) => problems.map((problem) => ({ ...problem, message: `${id}: ${problem.message}` })))
    .filter(({ code }) => !cluster.problems.some((own) => own.code === code));
  const rows = [...cluster.problems, ...ofPeers].map(({ code, message, remedy }) =>
    problemRow(chip(code, ['failed', 'noMajority'].includes(code) ? 'bad' : 'warn'), message, remedy),
  );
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
