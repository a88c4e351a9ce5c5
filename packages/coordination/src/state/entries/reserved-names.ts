import type { ClaimRequest } from '@paxakos/leaser';
import type { AccessMeanings, ClientAccess } from '@paxakos/link';
import { jobsMap, schedulesMap } from './map-entry.ts';
/** The locks of a recipe. */
export interface RecipeLocks {
  /** The names of the locks begin with this text, such as `'acme/jobs/'`. */
  readonly prefix: string;
  /**
   * Returns the access that `authorize` is asked about if a client takes or reads one of these locks. `name` lacks the prefix. By default,
   * `authorize` sees a plain access to the lock.
   */
  accessOf?(name: string, isTaking: boolean): ClientAccess | undefined;
}

/** The map of a recipe. */
export interface RecipeMapName {
  readonly name: string;
  /**
   * Returns the access that `authorize` is asked about if a client uses a key of this map, or a prefix of keys. By default, `authorize` sees a
   * plain access to the map.
   */
  accessOf?(access: ClientAccess & { readonly key: string }): ClientAccess | undefined;
}

/** The locks and the map of a recipe. Their names are stored, so a later version must keep them. */
export interface RecipeNames extends Pick<AccessMeanings, 'verbs'> {
  readonly locks?: RecipeLocks | undefined;
  readonly map?: RecipeMapName | undefined;
}

const groupPrefix = 'paxakos/presence/';
/** Permission to list the schedules also allows reading the record and the locks of each schedule, unless `authorize` denies that one by name. */
const listed = (name: string): ClientAccess => ({ operation: 'listSchedules', name, ...(name && { within: '' }) });

/** The names of the built-in recipes. A member protects them even if it lacks these recipes. */
export const reservedNames: {
  readonly elections: RecipeNames & { readonly locks: RecipeLocks };
  readonly presence: RecipeNames & { readonly locks: RecipeLocks };
  readonly schedules: RecipeNames & { readonly locks: RecipeLocks; readonly map: RecipeMapName };
} = {
  elections: {
    locks: {
      prefix: 'election/',
      accessOf: (name, isTaking) => ({ operation: isTaking ? 'elect' : 'readElection', name }),
    },
    verbs: { elect: 'take part in the election', readElection: 'read the leader of the election' },
  },
  presence: {
    locks: {
      prefix: groupPrefix,
      accessOf: (name, isTaking) => ({ operation: isTaking ? 'join' : 'readPresence', name }),
    },
    verbs: { join: 'join the group', readPresence: 'list or watch the group' },
  },
  schedules: {
    locks: { prefix: 'paxakos/schedule/', accessOf: laneAccess },
    map: { name: schedulesMap, accessOf: recordAccess },
    verbs: {
      schedule: 'run or remove the schedule',
      trigger: 'trigger the schedule',
      listSchedules: 'list the schedules',
    },
  },
};

/** The names that `schedules` uses for jobs: their map, and the locks of their runs. A job's id is its kind, a line break, and its key. */
export const jobNames: RecipeNames & { readonly locks: RecipeLocks; readonly map: RecipeMapName } = {
  locks: {
    prefix: 'paxakos/schedule/job/',
    accessOf: (id, isTaking) => ({ operation: isTaking ? 'handle' : 'listJobs', name: kindIn(id) }),
  },
  map: { name: jobsMap, accessOf: jobAccess },
  verbs: { plan: 'plan or cancel jobs of the kind', handle: 'handle jobs of the kind', listJobs: 'list the jobs' },
};

export const jobLockOf = (id: string): string => jobNames.locks.prefix + id;
const kindIn = (id: string): string => id.split('\n', 1)[0] as string;

function jobAccess({ operation, key = '', isPrefix }: ClientAccess): ClientAccess {
  const meaning = operation === 'set' || operation === 'delete' ? 'plan' : 'handle';
  // A job's key begins with its kind and a line break. A prefix without that line break may select several kinds, so it needs the right for all
  // kinds.
  if (isPrefix === true && !key.includes('\n')) return { operation: meaning, name: '', isPrefix };
  return { operation: meaning, name: kindIn(key) };
}

function laneAccess(lane: string, isTaking: boolean): ClientAccess | undefined {
  const name = /^\d+\/(.*)/s.exec(lane)?.[1];
  if (name === undefined) return undefined;
  return isTaking ? { operation: 'schedule', name } : listed(name);
}

function recordAccess({ operation, key = '', isPrefix, within }: ClientAccess): ClientAccess {
  const [schedule = '', part] = key.split('\n');
  // A key begins with its schedule's name and a line break. A prefix without that line break may select several schedules, so reading it counts as
  // listing.
  if (within?.includes('\n') === false) return listed(schedule);
  if (part === undefined && isPrefix === true)
    return operation === 'read' || operation === 'watch'
      ? listed(schedule)
      : { operation: 'schedule', name: '', isPrefix: true };
  return { operation: operation === 'set' && key === `${schedule}\ntrigger` ? 'trigger' : 'schedule', name: schedule };
}

export function meaningsOf({ locks, map, verbs }: RecipeNames): AccessMeanings {
  const meaningOf = (access: ClientAccess): ClientAccess | undefined => {
    const { operation, name, key } = access;
    if (key !== undefined) return name === map?.name ? map.accessOf?.({ ...access, key }) : undefined;
    if (locks === undefined || (operation !== 'lock' && operation !== 'readLock')) return undefined;
    return name.startsWith(locks.prefix)
      ? locks.accessOf?.(name.slice(locks.prefix.length), operation === 'lock')
      : undefined;
  };
  return { meaningOf, verbs };
}

/** Returns true for a name that belongs to the library. */
export function isReserved(name: string): boolean {
  return name.startsWith('paxakos/') || name.startsWith(reservedNames.elections.locks.prefix);
}

/** Returns the group that a lock stands for, or `undefined` for any other lock. */
export function groupOf(lock: string): string | undefined {
  return lock.startsWith(groupPrefix) ? lock.slice(groupPrefix.length) : undefined;
}

/**
 * Returns true for a claim that could keep others from joining a presence group, because it limits the holders, or can wait in the group's queue
 * for another lock.
 */
export function blocksGroup({ names, limit }: ClaimRequest): boolean {
  return names.some((name) => name.startsWith(groupPrefix)) && (names.length > 1 || limit !== Number.MAX_SAFE_INTEGER);
}
