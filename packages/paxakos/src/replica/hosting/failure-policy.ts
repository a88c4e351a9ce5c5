// What a process does about each error of its member, and every limit of a takeover, with its reason. All times are in milliseconds.
import { isPaxakosError } from '@paxakos/core';
import type { Card } from '../folder/census-files.ts';

export const never: number = Number.POSITIVE_INFINITY;

/** pm2 reloads two processes at once, so the host and one heir can end together. */
export const heirsMin = 2;
/** A reserve or an unfit process looks for a host at this interval. That reads no file while its client has a connection. */
export const pollMs = 1_000;
/** An heir with more open questions than this may be paused. The latest question has had no time for its answer. */
export const missesMax = 1;
/** A reserve starts after this many looks, even if no heir has confirmed their common options: both may be paused while they load. */
export const loadingPollsMax = 5;
/** The time that a reserve lets pass before it takes a free place. In a reload, an old process would be the next to end. */
export const yieldMs = (uptimeMs: number): number => Math.min(uptimeMs / 1_000, 100);
/** The pause of a process that could not load the member, or has made way. `npm ci` takes about as long, and each attempt costs a thread. */
export const restMs = 10_000;
/** The pause after a failed takeover. The other processes try meanwhile. */
export const retryMs = 1_000;
/** The number of refused takeovers in a row that fail a process. After a minute, no dying host has the port any more. */
export const refusalsMax = 60;
/** An unfit process fails after this long without a host. A start should fail soon, but a running application should outlast a reload. */
export const successorMs: Readonly<Record<'starting' | 'running', number>> = { starting: 5_000, running: 60_000 };

/**
 * - `load`: a reserve loads the member, while its application already runs.
 * - `takeover`: the member starts in the place of an earlier host, and could start again.
 * - `otherwise`: the first start, whose caller gets the error; the last attempt of a takeover; and a member that has run.
 */
export type Phase = 'load' | 'takeover' | 'otherwise';

/** `leave`: the process stays a client, and another one may host. */
export type FailureAction = 'retry' | 'leave' | 'fail';

interface Rule extends Readonly<Record<Phase, FailureAction>> {
  readonly is: (error: Error) => boolean;
}

const codeOf = (error: unknown): string => String((error as NodeJS.ErrnoException | undefined)?.code);

const isShortage = (error: Error): boolean =>
  [error, Object(error).cause].some((each) => ['EMFILE', 'ENFILE', 'ENOMEM'].includes(codeOf(each)));

/** A port or a login that stays refused needs another setting. A broker or a name server that is down does not. */
export const isRefusal = (error: Error): boolean =>
  (isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === 'admin.port') ||
  (isPaxakosError(error, 'PAXAKOS_TRANSPORT') && error.isRefusal);

const isOutage = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_TRANSPORT');

/** A process with another member module may handle that entry, or thaw that state. */
export const isOfModule = (error: Error): boolean =>
  isPaxakosError(error, 'PAXAKOS_OUTDATED') || isPaxakosError(error, 'PAXAKOS_SNAPSHOT');

const isOfEdit = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_STATE_EDITED');

const isOfRelease = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION');

/** The application's `create` may throw any value. */
const lacksBus = (error: unknown): boolean => 'lacksBus' in Object(error);

export const hasMadeWay = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_DISORIENTED');

/**
 * A host whose handler has thrown keeps the directory, so that it votes, names the error and serves backups. But a reload ends it only once
 * a new process is ready, and that one may have the correction. So the host makes way for a later process that still waits in its start.
 */
export function mustMakeWay(cards: readonly Pick<Card, 'role' | 'startingSince'>[]): boolean {
  const host = cards.find(({ role }) => role === 'host');
  const since = host === undefined ? never : (host.startingSince ?? 0);
  return cards.some(({ role, startingSince = 0 }) => (role === 'heir' || role === 'reserve') && startingSince > since);
}

const isOfDirectory = (error: Error): boolean => codeOf(error).startsWith('PAXAKOS_STORAGE_');

/** The first rule that matches decides. */
const rules: readonly Rule[] = [
  // These may pass, and must not end all processes of the machine.
  { is: isShortage, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  { is: isRefusal, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  { is: isOutage, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  // These concern only this process.
  { is: isOfModule, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: isOfEdit, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: isOfRelease, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: lacksBus, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  // Once the correction has passed that entry, this process may host again.
  { is: hasMadeWay, load: 'retry', takeover: 'retry', otherwise: 'retry' },
  // No process can mend a damaged directory.
  { is: isOfDirectory, load: 'fail', takeover: 'fail', otherwise: 'fail' },
];

/** An application must outlive a deployment that replaces or deletes the files of its member. */
const anyOther: Omit<Rule, 'is'> = { load: 'retry', takeover: 'fail', otherwise: 'fail' };

export const actionOn = (error: Error, phase: Phase): FailureAction =>
  (rules.find(({ is }) => is(error)) ?? anyOther)[phase];
