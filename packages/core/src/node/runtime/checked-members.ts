import { addressBytesMax, concurrencyMax, itemsMax, nodeIdBytesMax } from '../../bytes/byte-writer.ts';
import { isText } from '../../bytes/utf8.ts';
import type { Member } from '../../contracts/index.ts';
import { InvalidError } from '../../contracts/index.ts';
import { checkedInteger } from '../../plugin-kit/index.ts';

/** The maximum number of members. It is half of the longest list that a snapshot can hold, because a snapshot lists former members too. */
const membersMax = itemsMax / 2;

/** Returns whether `value` is a node id: 1 to 85 characters. */
export function isNodeId(value: unknown): value is string {
  return isText(value, nodeIdBytesMax) && value.length <= 85;
}

/** Checks a member and returns a copy of it. If the member is invalid, throws an `InvalidError` whose message begins with `where`. */
export function checkedMember(where: string, member: unknown): Member {
  const remedy = 'pass { id, address?, votes? }';
  if (typeof member !== 'object' || member === null) throw new InvalidError(where, member, remedy);
  const { id, address, votes } = member as Readonly<Record<keyof Member, unknown>>;
  if (!isNodeId(id)) throw new InvalidError(`${where}.id`, id, 'pass a string of 1 to 85 characters');
  if (address !== undefined && !isText(address, addressBytesMax))
    throw new InvalidError(`${where}.address`, address, `pass a string of 1 to ${addressBytesMax} bytes`);
  if (votes !== undefined && typeof votes !== 'boolean')
    throw new InvalidError(`${where}.votes`, votes, 'pass false for a learner, or leave it out');
  return { id, ...(address !== undefined && { address }), ...(votes === false && { votes }) };
}

/**
 * Checks a list of members and returns a copy of it. If the list is invalid, throws an `InvalidError` whose message begins with
 * `where`.
 */
export function checkedMembers(where: string, members: unknown): readonly Member[] {
  if (!Array.isArray(members) || members.length === 0)
    throw new InvalidError(where, members, 'pass an array of at least one member, each { id, address?, votes? }');
  if (members.length > membersMax)
    throw new InvalidError(where, members, `pass at most ${membersMax} members`, `has ${members.length} members`);
  const copy = members.map((member, index) => checkedMember(`${where}[${index}]`, member));
  const ids = new Set<string>();
  for (const { id } of copy) {
    if (ids.has(id))
      throw new InvalidError(where, members, 'list each member once', `has the id ${JSON.stringify(id)} twice`);
    ids.add(id);
  }
  if (copy.every(({ votes }) => votes === false))
    throw new InvalidError(where, members, 'at least one member must vote', 'has no voter');
  return copy;
}

/** Returns the size of a window if it is valid. Otherwise, throws an `InvalidError` whose message begins with `where`. */
export function checkedConcurrency(where: string, rounds: unknown): number {
  return checkedInteger(where, rounds, 1, concurrencyMax);
}
