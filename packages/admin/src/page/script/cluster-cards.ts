// The cards of the members and their problems.
import type { ClusterStatus, MemberStatus, Overview } from '../../answers.ts';
import { type Content, chip, h, rowOf, table } from './elements.ts';
import { fill } from './patch.ts';
import { showProcesses } from './process-card.ts';
import { withProcessNames } from './process-names.ts';
import { problemsOf, showSummary } from './summary.ts';
import { number, sentences, span } from './texts.ts';

function stateOf({ isCaughtUp, isReachable, isVoting, problems, role, silentMs, status }: MemberStatus): Content {
  if (problems.some(({ code }) => code === 'unasked')) return chip('unknown');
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
    const [problem, remedy] = withProcessNames(message).split(/\. (?=[A-Z])(.*)/);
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
