// Lists the processes of the members. The overview has them all, so the search and the pages need no request.
import type { ClusterStatus, ProcessStatus } from '../../answers.ts';
import { type CardRange, firstRange } from './card-ranges.ts';
import { byId, chip, h, rowOf, soft, type Tone, table } from './elements.ts';
import { pageLength, pager, prefixForm, unsearchedRowsMax } from './list-controls.ts';
import { page } from './page-state.ts';
import { fill } from './patch.ts';
import { number, quoted } from './texts.ts';

const labels = ['Process', 'Member', 'Role', 'Release', 'Version'];

const roleTones: Partial<Record<ProcessStatus['role'], Tone>> = {
  host: 'lead',
  unfit: 'bad',
  failed: 'bad',
  resting: 'warn',
};

let range: CardRange = firstRange;

function showRange(prefix: string, offsets: readonly number[]): undefined {
  range = { prefix, offsets };
  page.render();
}

const processRow = ({
  hostname,
  lacks,
  member,
  pid,
  release,
  role,
  version,
}: ProcessStatus & { member: string }): HTMLElement =>
  rowOf(labels, [
    [pid ?? '?', hostname && soft(` on ${hostname}`)],
    member,
    [chip(role, roleTones[role]), lacks && soft(` lacks ${lacks}`)],
    release ?? h('span.none', '–'),
    version ?? h('span.none', '–'),
  ]);

export function showProcesses({ members }: ClusterStatus): void {
  const all = members.flatMap(({ id, processes = [] }) => processes.map((each) => ({ ...each, member: id })));
  if (all.length === 0) return fill('processes', '');
  const { prefix } = range;
  const found = all.filter(({ hostname, member, pid, role }) =>
    [pid, hostname, member, role].some((field) => `${field ?? ''}`.startsWith(prefix)),
  );
  const cursors = range.offsets.filter((each) => each < found.length);
  const offset = cursors.at(-1) ?? 0;
  const end = offset + pageLength;
  const hasSearch = all.length > unsearchedRowsMax || prefix !== '';
  const search = hasSearch && prefixForm('Pid, host, member or role', prefix, (text) => showRange(text, []));
  fill(
    'processes',
    '',
    h('div.title', h('h2', 'Processes'), chip(number(found.length)), search),
    found.length > 0
      ? table(labels, found.slice(offset, end).map(processRow))
      : h('p.empty', `No process matches ${quoted(prefix)}.`),
    pager({
      subject: 'page of processes',
      cursors,
      next: end < found.length ? end : undefined,
      section: byId('processes'),
      goTo: (to) => showRange(prefix, to),
    }),
  );
}
