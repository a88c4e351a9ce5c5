// The rows of locks, elections, jobs, presence and maps in the overview.
import type { LockStatus, PresenceGroup } from '@paxakos/coordination';
import type { JobSummaries, MapLimitsAnswer, MapSummary } from '../../answers.ts';
import { type Content, chip, h, keyed, link, none, shownValue, soft, some, type Tone } from './elements.ts';
import { type JobState, jobStates } from './jobs-view.ts';
import { revokeButton } from './lock-actions.ts';
import { memberTime } from './member-clock.ts';
import { canAct } from './page-state.ts';
import { ageOf, counted, number, oneLine, runningOn, span, timeOf } from './texts.ts';

type Claim = LockStatus['waiters'][number] & Partial<LockStatus['holders'][number]>;
type KindSummary = JobSummaries['kinds'][number];

const claim = ({ ageMs, isRevoked, label, node, token, value }: Claim): Content => [
  label,
  soft(
    label !== node && ` · ${node}`,
    token !== undefined && ` · token\u00a0${token}`,
    ageMs !== undefined && ` · ${span(ageMs)}`,
  ),
  isRevoked && [' ', chip('revoked', 'warn')],
  shownValue(value),
];

export const electionCells = ({ holders, name, waiterCount, waiters }: LockStatus): Content[] => [
  name,
  some(holders, holders.length, claim),
  some(waiters, waiterCount, claim),
];

export function lockCells({ holders, name, waiterCount, waiters }: LockStatus): Content[] {
  // The key keeps the focus from passing to the button of the next holder.
  const holder = (each: LockStatus['holders'][number]): HTMLElement =>
    keyed(`${each.token}`, h('div.holder', h('span', claim(each)), canAct() && revokeButton(name, each)));
  return [name, some(holders, holders.length, holder), some(waiters, waiterCount, claim)];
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
  some(entries, entries.length, ({ node, value }) => [node, shownValue(value)]),
];

const mapItem = ({ key, value, valueBytes }: MapSummary['first'][number]): Content => [
  key,
  shownValue(value) || soft(` ${number(valueBytes)}\u00a0bytes`),
];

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
  keyCount > 0 && first.length === 0 ? h('span.none', 'not shown') : some(first, keyCount, mapItem),
];
