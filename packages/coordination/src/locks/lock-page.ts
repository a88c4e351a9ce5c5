import type { Clock } from '@paxakos/core/contracts';
import type { LeaseTable } from '@paxakos/leaser';
import { combinedState } from '../state/combined/coordinated.ts';
import { groupOf, reservedNames } from '../state/entries/reserved-names.ts';
import { SortedKeys } from '../state/items/sorted-keys.ts';
import { lockStatus } from './lock-status.ts';
import type { LockStatus } from './locks-api.ts';

/** Asks for up to `limit` locks whose names begin with `prefix`, and come after `after`. */
export interface PageRequest {
  readonly prefix: string;
  readonly after: string;
  readonly limit: number;
}

/** The request of an operator. */
interface LockRange extends PageRequest {
  /** The number of locks to skip. */
  readonly offset?: number;
  /** Omits the locks whose names begin with this text. */
  readonly except?: string;
  /** Lists only the application's own locks, those with waiters and old ones first. `after` does not apply to that order. */
  readonly urgentFirst?: boolean;
}

export interface LockPage {
  readonly locks: readonly LockStatus[];
  readonly hasMore: boolean;
}

/** A page ends once its locks have this many holders and waiters in total. */
const claimsMax = 1_000;
/** The sorted index of lock names survives at least this many changes of names after a page of locks was last read from it. */
const spareChanges = 1_024;

const builtInPrefixes = Object.values(reservedNames).map(({ locks }) => locks.prefix);

interface NameIndex {
  readonly names: SortedKeys;
  /** The names of the locks that implement presence groups. Lists of locks omit them. */
  readonly groups: SortedKeys;
  /** The number of times that a lock name was added or removed since this index was last read. */
  changes: number;
}

const indexes = new WeakMap<LeaseTable, NameIndex>();

/** Returns the first locks that a request selects, in the order of their names. */
export function lockPage(table: LeaseTable, request: PageRequest, clock: Clock): LockPage {
  return pageOf(table, sortedNames(table, request), request, clock);
}

function pageOf(
  table: LeaseTable,
  names: Iterable<string>,
  { limit, offset = 0 }: Pick<LockRange, 'limit' | 'offset'>,
  clock: Clock,
): LockPage {
  const locks: LockStatus[] = [];
  let claims = 0;
  let position = 0;
  for (const name of names) {
    position += 1;
    if (position <= offset) continue;
    if (locks.length >= limit || claims >= claimsMax) return { locks, hasMore: true };
    const status = lockStatus(table, name, clock);
    locks.push(status);
    claims += status.holders.length + status.waiters.length;
  }
  return { locks, hasMore: false };
}

function* sortedNames(table: LeaseTable, { prefix, after }: PageRequest, except?: string): Iterable<string> {
  for (const name of namesFrom(indexOf(table).names, after < prefix ? prefix : `${after}\0`, except)) {
    if (!name.startsWith(prefix)) return;
    yield name;
  }
}

/** Yields the application's locks that begin with `prefix`: first those with waiters, and then the others. In both parts, the oldest come first. */
function* urgentNames(table: LeaseTable, prefix: string): Iterable<string> {
  const isSelected = (name: string): boolean =>
    name.startsWith(prefix) && !builtInPrefixes.some((each) => name.startsWith(each));
  // Tokens increase, so the lowest one belongs to the oldest holder.
  const tokenOf = (name: string): number => table.holderOf(name)?.token ?? Number.MAX_SAFE_INTEGER;
  const contended = Array.from(table.contendedNames())
    .filter(isSelected)
    .map((name) => ({ name, token: tokenOf(name) }))
    .sort((one, other) => one.token - other.token);
  const seen = new Set(contended.map(({ name }) => name));
  yield* seen;
  for (const { names } of table.claims())
    for (const name of names) {
      if (seen.has(name) || !isSelected(name)) continue;
      seen.add(name);
      yield name;
    }
}

/** Yields the names from `first` on, in order. Skips all names that begin with `except` in one step. */
function* namesFrom(names: SortedKeys, first: string, except: string | undefined): Iterable<string> {
  for (const name of names.from(first)) {
    if (except !== undefined && name.startsWith(except))
      return yield* names.from(except.slice(0, -1) + String.fromCharCode(except.charCodeAt(except.length - 1) + 1));
    yield name;
  }
}

/** Yields the lock name of each presence group whose name comes after `after` and begins with `prefix`, in the order of the names. */
export function* groupLocksAfter(table: LeaseTable, after: string, prefix = ''): Iterable<string> {
  const own = reservedNames.presence.locks.prefix;
  for (const name of indexOf(table).groups.from(own + (after < prefix ? prefix : `${after}\0`))) {
    if (!name.startsWith(own + prefix)) return;
    yield name;
  }
}

function indexOf(table: LeaseTable): NameIndex {
  const index = indexes.get(table) ?? newIndex(table);
  index.changes = 0;
  return index;
}

/**
 * Builds a sorted index of the lock names, and keeps it up to date. The index is dropped once updating it has cost as much as a rebuild, so it
 * slows locks down only while somebody lists them.
 */
function newIndex(table: LeaseTable): NameIndex {
  const index = { names: new SortedKeys(), groups: new SortedKeys(), changes: 0 };
  const note = (name: string, isUsed: boolean): void => {
    const keys = groupOf(name) === undefined ? index.names : index.groups;
    if (isUsed) keys.add(name);
    else keys.delete(name);
  };
  for (const name of table.names()) note(name, true);
  indexes.set(table, index);
  table.watchNames((name, isUsed) => {
    note(name, isUsed);
    index.changes += 1;
    if (index.changes <= table.size + spareChanges) return;
    table.watchNames(undefined);
    indexes.delete(table);
  });
  return index;
}

/** Returns a page of the locks in a coordinated state, by default ordered by name. A page ends early once it has 1,000 holders and waiters. */
export function locksIn(state: unknown, range: LockRange, clock: Clock): LockPage {
  const table = combinedState(state).leases;
  const names = range.urgentFirst ? urgentNames(table, range.prefix) : sortedNames(table, range, range.except);
  return pageOf(table, names, range, clock);
}
