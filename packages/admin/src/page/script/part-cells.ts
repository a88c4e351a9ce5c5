// The rows of locks, elections, jobs, presence and maps in the overview.
import type { LockStatus, PresenceGroup } from '@paxakos/coordination';
import type { JobSummaries, MapLimitsAnswer, MapSummary } from '../../answers.ts';
import { type Content, chip, h, keyed, link, none, shownValue, soft, type Tone } from './elements.ts';
import { foldedList, furtherCount } from './folded-list.ts';
import { type JobState, jobStates } from './jobs-view.ts';
import { revokeButton } from './lock-actions.ts';
import { memberTime } from './member-clock.ts';
import { canAct } from './page-state.ts';
import { processName, runningOn } from './process-names.ts';
import { ageOf, counted, listed, number, oneLine, span, timeOf } from './texts.ts';

type Claim = LockStatus['waiters'][number] & Partial<LockStatus['holders'][number]>;
type KindSummary = JobSummaries['kinds'][number];

function claimText({ label, node, token }: Claim): string {
  return listed([label !== node && processName(node, label), token !== undefined && `token\u00a0${token}`]);
}

/** `buttonOf` gives each claim its action. */
function claimList<Item extends Claim>(
  subject: string,
  items: readonly Item[],
  total: number,
  buttonOf?: (item: Item) => Content,
): Content {
  function show(item: Item): HTMLElement {
    const { ageMs, isRevoked, label, token, value } = item;
    const facts = soft(' · ', listed([claimText(item), ageMs !== undefined && span(ageMs)]));
    const text = h('span', label, facts, isRevoked && [' ', chip('revoked', 'warn')], shownValue(value));
    // The key keeps the focus from passing to the button of the next holder.
    return keyed(`${token}`, h(buttonOf ? 'div.holder' : 'div', text, buttonOf?.(item)));
  }
  const textOf = (item: Item): string =>
    `${item.label} ${claimText(item).replace('\u00a0', ' ')} ${JSON.stringify(item.value) ?? ''}`;
  return foldedList({ subject, items, total, textOf, show });
}

export const electionCells = ({ holders, name, waiterCount, waiters }: LockStatus): Content[] => [
  name,
  claimList(`the elected of ${name}`, holders, holders.length),
  claimList(`the candidates of ${name}`, waiters, waiterCount),
];

export function lockCells(lock: LockStatus): Content[] {
  const { holders, name, waiterCount, waiters } = lock;
  return [
    name,
    claimList(`the holders of ${name}`, holders, holders.length, (holder) => canAct() && revokeButton(lock, holder)),
    claimList(`the waiters of ${name}`, waiters, waiterCount),
  ];
}

const jobItem = ({ error, key, running }: KindSummary['first'][number]): HTMLElement =>
  h('div.brief', key, soft(running ? runningOn(running) : error && `: ${oneLine(error)}`));

export function kindCells(summary: KindSummary): Content[] {
  const { blocked, due, delayed, first, isOverdue, isPaused, kind, nextAt, oldestDueAt } = summary;
  const isAhead = nextAt !== null && Date.parse(nextAt) > memberTime();
  const linked = (state: JobState, content: Content): Content => (canAct() ? link({ kind, state }, content) : content);
  const jobsIn = (state: JobState, tone: Tone): Content =>
    summary[state] === 0
      ? none()
      : [linked(state, chip(number(summary[state]), tone)), first.filter((job) => job.state === state).map(jobItem)];
  return [
    [
      linked(jobStates.find((state) => summary[state] > 0) ?? 'waiting', kind),
      isOverdue && [' ', chip('overdue', 'bad')],
      isPaused && [' ', chip('paused', 'warn')],
    ],
    due === 0 ? none() : [linked('waiting', number(due)), oldestDueAt && soft(` · for ${ageOf(oldestDueAt)}`)],
    delayed === 0
      ? none()
      : [linked('waiting', number(delayed)), due === 0 && isAhead && soft(` · next ${timeOf(nextAt)}`)],
    jobsIn('running', 'lead'),
    [jobsIn('failed', 'bad'), blocked && h('div.soft', `${counted(blocked, 'job')} held back`)],
  ];
}

export const presenceCells = ({ entries, name }: PresenceGroup): Content[] => [
  name,
  entries.length,
  foldedList({
    subject: `the processes of ${name}`,
    items: entries,
    textOf: ({ node, value }) => `${processName(node)} ${JSON.stringify(value) ?? ''}`,
    show: ({ node, value }) => h('div', processName(node), shownValue(value)),
  }),
];

const mapItem = ({ key, value, valueBytes }: MapSummary['first'][number]): Content =>
  h('div', key, shownValue(value) || soft(` ${number(valueBytes)}\u00a0bytes`));

/** Shows the map's own limit of keys or of bytes, whichever is closer to being reached. */
function ownLimit({ bytes, bytesMax, keyCount, keysMax }: MapLimitsAnswer): Content {
  const share = Math.max(keyCount / keysMax, bytes / bytesMax);
  const isByKeys = keyCount / keysMax === share;
  const text = isByKeys ? ` of ${number(keysMax)}` : ` · ${number(bytes)} of ${number(bytesMax)}\u00a0bytes`;
  return [soft(text), share >= 0.8 && [' ', chip(share < 1 ? 'nearly full' : 'full', 'bad')]];
}

export const mapCells = ({ evictedCount, first, keyCount, limits, name }: MapSummary): Content[] => [
  canAct() ? link({ map: name }, name) : name,
  [
    number(keyCount),
    limits && ownLimit(limits),
    evictedCount !== undefined && h('div.soft', `${number(evictedCount)} evicted through this member`),
  ],
  first.length === 0
    ? h('span.none', keyCount > 0 ? 'not shown' : 'none')
    : [first.map(mapItem), furtherCount(keyCount - first.length)],
];
