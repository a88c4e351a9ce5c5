import { InvalidError, type Random } from '@paxakos/core/contracts';
import { checkedLeaseNames } from '@paxakos/leaser/internal';
import { type LockHolder, reservedNames } from '../recipe/index.ts';
import type { PresenceEntry } from './presence-api.ts';

/**
 * The value of a presence claim. A presence entry is a shared claim on the lock of its group, so presence needs no log entries or state of its own.
 * An update, or a rejoin after an outage, makes a new claim with the same key, and the claim with the greatest revision counts.
 */
export type ClaimValue = readonly [key: string, revision: number, value?: unknown];

/** The claim of a process, as the table shows it. */
export type GroupClaim = Pick<LockHolder, 'node' | 'token' | 'value'>;

const lockPrefix = reservedNames.presence.locks.prefix;
const groupLengthMax = 1_000;
/** With the key and the revision, a value must fit into the 1,024 characters of a claim. */
const valueTextMax = 1_000;
const keyLength = 8;

/** Returns the lock of a group. Throws an `InvalidError` if the name of the group is invalid. */
export function lockOf(call: string, group: unknown): string {
  if (typeof group === 'string' && group !== '' && group.length <= groupLengthMax) return lockPrefix + group;
  throw new InvalidError(`${call}: group`, group, 'pass a string of 1 to 1,000 characters');
}

export function randomKey(random: Random): string {
  return Array.from({ length: keyLength }, () => Math.floor(random() * 36).toString(36)).join('');
}

/** Returns the id of an entry. The holder comes from the lease table, so a process cannot forge the id of another one. */
export function entryIdOf(holder: string, key: string): string {
  return `${holder}/${key}`;
}

export function claimValueOf(key: string, revision: number, value: unknown): ClaimValue {
  return value === undefined ? [key, revision] : [key, revision, value];
}

/** Returns the presence entry in a claim on a group's lock, or `undefined` if the claim's value does not have the form that `join` gives it. */
export function entryOf({
  node,
  value: published,
}: GroupClaim): { entry: PresenceEntry; revision: number } | undefined {
  const [key, revision, value]: readonly unknown[] = Array.isArray(published) ? published : [];
  if (typeof key !== 'string' || key.length !== keyLength || typeof revision !== 'number') return undefined;
  return { entry: { id: entryIdOf(node, key), node, value }, revision };
}

/** Returns a copy of a value, because it is published again after an outage. Throws an `InvalidError` if the value is invalid. */
export function checkedValue(call: string, value: unknown): unknown {
  if (value === undefined) return undefined;
  try {
    checkedLeaseNames(lockPrefix, { value: [value] });
    const copy = structuredClone(value);
    if (JSON.stringify(copy).length <= valueTextMax) return copy;
  } catch {
    // Fall through to the error below, because the leaser's error would state the limits of a lock.
  }
  const remedy =
    'pass plain data of at most 1,000 characters as JSON, nested at most 31 levels deep and not circular, with no symbol or __proto__ as a key';
  throw new InvalidError(`${call}: value`, value, remedy);
}
