// How a process reacts to each error of its member, and all timeouts and limits of a takeover. All times are in milliseconds.
import { isPaxakosError } from '@paxakos/core';
import { isShortage } from '@paxakos/storage-fs/internal';
import type { Card } from '../folder/census-files.ts';

export const never: number = Number.POSITIVE_INFINITY;

/**
 * The number of heirs to keep: processes that have loaded the member, and wait to take over. One is not enough, because pm2 reloads two processes at
 * once, so the host and one heir can exit together.
 */
export const heirsMin = 2;
/**
 * The interval at which a process that has not loaded the member, or cannot read the log, checks that some process hosts the member. The check reads
 * no file while the client is connected.
 */
export const pollMs = 1_000;
/**
 * A standby process (an heir) with more unanswered pings than this may be paused. One miss is allowed, because the
 * latest ping has only just been sent.
 */
export const missesMax = 1;
/**
 * A process that has not loaded the member (a reserve) normally connects its client only once a standby with the same options has validated them.
 * After this many polls, it connects anyway, because both standbys may be paused while they load.
 */
export const loadingPollsMax = 5;
/**
 * Returns how long a process waits before it tries to replace a standby (an heir) that is gone. The delay grows with the uptime, so that new
 * processes win the race: during a reload, the old ones are about to exit.
 */
export const yieldMs = (uptimeMs: number): number => Math.min(uptimeMs / 1_000, 100);
/**
 * The delay before a process loads the member again, after a failed load, or after it gave up the directory to a new process. `npm ci`, which may
 * have caused the failure, takes about this long, and each attempt costs a thread.
 */
export const restMs = 10_000;
/** The pause after a failed takeover. The other processes try meanwhile. */
export const retryMs = 1_000;
/**
 * A process fails permanently after this many takeover attempts in a row in which a port or a login was refused. These attempts take a minute, which
 * is long enough for the old host's port to become free.
 */
export const refusalsMax = 60;
/**
 * A process that cannot read the log fails if no other process hosts the member for this long. A process that is still starting should fail quickly,
 * but a running application should survive a reload of the others.
 */
export const successorMs: Readonly<Record<'starting' | 'running', number>> = { starting: 5_000, running: 60_000 };

/**
 * The phase in which an error occurs.
 * - `load`: a reserve loads the member, while its application already runs.
 * - `takeover`: the member starts after an earlier host, and the start can be retried.
 * - `otherwise`: the first start, whose caller gets the error; the last attempt of a takeover; or a member that has already run.
 */
export type Phase = 'load' | 'takeover' | 'otherwise';

/** What a process does after an error. With `leave`, it stays a client, and leaves hosting to another process. */
export type FailureAction = 'retry' | 'leave' | 'fail';

interface Rule extends Readonly<Record<Phase, FailureAction>> {
  readonly is: (error: Error) => boolean;
}

const codeOf = (error: unknown): string => String((error as NodeJS.ErrnoException | undefined)?.code);

export const isOfShortage = (error: unknown): boolean => isShortage(error) || isShortage(Object(error).cause);

/** True for a refused port or login. If that persists, a setting must change, unlike with an outage of a broker or of DNS. */
export const isRefusal = (error: Error): boolean =>
  (isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === 'admin.port') ||
  (isPaxakosError(error, 'PAXAKOS_TRANSPORT') && error.isRefusal);

const isOutage = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_TRANSPORT');

/** True if this member module cannot apply an entry or thaw a snapshot. A process with another module may be able to. */
export const isOfModule = (error: Error): boolean =>
  isPaxakosError(error, 'PAXAKOS_OUTDATED') || isPaxakosError(error, 'PAXAKOS_SNAPSHOT');

const isOfEdit = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_STATE_EDITED');

const isOfRelease = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION');

/**
 * Returns true if the member has peers, but this process has no transport. `error` may be any value, because the
 * application's `create` may throw any.
 */
const lacksBus = (error: unknown): boolean => 'lacksBus' in Object(error);

const lacksPart = (error: unknown): boolean => 'lacksPart' in Object(error);

export const hasMadeWay = (error: Error): boolean => isPaxakosError(error, 'PAXAKOS_DISORIENTED');

/**
 * Returns true if a host whose state handler has thrown must release the directory. Normally it keeps the directory, so that it can vote, report the
 * error and serve backups. But that can deadlock a reload: the old host is stopped only once a new process is ready, and the new process, which may
 * have the fix, needs a working member to become ready. So the host releases the directory if a newer process is still starting.
 */
export function mustMakeWay(cards: readonly Pick<Card, 'role' | 'startingSince'>[]): boolean {
  const host = cards.find(({ role }) => role === 'host');
  const since = host === undefined ? never : (host.startingSince ?? 0);
  return cards.some(({ role, startingSince = 0 }) => (role === 'heir' || role === 'reserve') && startingSince > since);
}

export const isOfDirectory = (error: Error): boolean => codeOf(error).startsWith('PAXAKOS_STORAGE_');

/** What a process does after each kind of error, in each phase. The first rule that matches decides. */
const rules: readonly Rule[] = [
  // These errors may be temporary, and must not end all processes of the machine.
  { is: isOfShortage, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  { is: isRefusal, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  { is: isOutage, load: 'retry', takeover: 'retry', otherwise: 'fail' },
  // These errors come from the code or the options of this process, so it leaves hosting to another process, which may succeed.
  { is: isOfModule, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: isOfEdit, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: isOfRelease, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: lacksBus, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  { is: lacksPart, load: 'leave', takeover: 'leave', otherwise: 'leave' },
  // This host has given up the directory because a handler threw. Once a process with the fix has applied the failing entry, this one may host again.
  { is: hasMadeWay, load: 'retry', takeover: 'retry', otherwise: 'retry' },
  // No process can repair a damaged directory.
  { is: isOfDirectory, load: 'fail', takeover: 'fail', otherwise: 'fail' },
];

/**
 * The rule for all other errors. A load is retried, because the application must survive a deployment that replaces or deletes the
 * member's files.
 */
const anyOther: Omit<Rule, 'is'> = { load: 'retry', takeover: 'fail', otherwise: 'fail' };

export const actionOn = (error: Error, phase: Phase): FailureAction =>
  (rules.find(({ is }) => is(error)) ?? anyOther)[phase];
