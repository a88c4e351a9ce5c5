// Cleans the ids and cluster names that users type. With an unnoticed difference in a name, a node would start but never commit.
import { cleanSetting, InvalidError, type Member, showText } from '../contracts/index.ts';

/** The options that name a process, its cluster and its members. */
export interface TypedNames {
  readonly id?: string | undefined;
  readonly cluster?: string | undefined;
  readonly clusterId?: string | undefined;
  readonly members?: readonly (Member | string)[] | undefined;
  /** If true, the ids and the name of the cluster are not cleaned. */
  readonly literalNames?: boolean | undefined;
}

export const literalRemedy = 'if the name is right, set literalNames: true';

/**
 * Returns the options without the white space, line ends and quotes that files and environment variables leave around names. A plain id in
 * `members` becomes `{ id }`. A value of a wrong type stays as it is, so the caller must still check the result.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a name is ambiguous, or if a member has a misspelt field.
 */
export function cleanNames<Options extends TypedNames>(
  options: Options,
): Omit<Options, 'members'> & { readonly members: readonly Member[] } {
  const { id, cluster, clusterId, members, literalNames } = options;
  const clean = (where: string, name: string, bare = name): string =>
    literalNames === true || typeof name !== 'string' ? name : cleanName(where, bare);
  const all = Array.isArray(members) ? members.map(memberOf) : undefined;
  const ids = withoutListQuotes(all?.map((member) => member?.id) ?? []);
  const cleaned = all?.map((member, index) => {
    checkFields(`members[${index}]`, member);
    if (typeof member?.id !== 'string') return member;
    const { address } = member;
    const cleanId = clean(`members[${index}].id`, member.id, ids[index]);
    return { ...member, id: cleanId, ...(typeof address === 'string' && { address: cleanSetting(address) }) };
  });
  return {
    ...options,
    ...(id !== undefined && { id: clean('id', id) }),
    ...(cluster !== undefined && { cluster: clean('cluster', cluster) }),
    ...(clusterId !== undefined && { clusterId: cleanClusterId(clusterId) }),
    members: cleaned ?? (members as readonly Member[]),
  };
}

export function memberOf(member: Member | string): Member {
  return typeof member === 'string' ? { id: member } : member;
}

export function cleanClusterId<Value>(clusterId: Value): Value | string {
  return typeof clusterId === 'string' ? cleanSetting(clusterId).toLowerCase() : clusterId;
}

/**
 * Returns the name without white space and quotes around it. Throws an `InvalidError` if the rest is blank, or begins or ends with an invisible
 * character or an unpaired quote.
 */
export function cleanName(where: string, typed: string): string {
  const name = cleanSetting(typed);
  const refuse = (remedy: string): never => {
    throw new InvalidError(where, typed, `${remedy}; ${literalRemedy}`, `is ${showText(typed)}`);
  };
  if (name === '' && typed !== '') refuse('pass a name that is not blank');
  if (/^\p{Cf}|\p{Cf}$/u.test(name)) refuse('remove the invisible character');
  const quote = /^["'`]|["'`]$/.exec(name)?.[0];
  return quote !== undefined && name.split(quote).length === 2 ? refuse('remove the single quotation mark') : name;
}

/** Removes the quotes that were around a whole list before it was split: `'"a,b,c"'.split(',')` leaves one on the first id, and one on the last. */
export function withoutListQuotes(ids: readonly string[]): readonly string[] {
  if (ids.length < 2 || !ids.every((id) => typeof id === 'string')) return ids;
  const [first = '', last = ''] = [ids[0]?.trimStart(), ids.at(-1)?.trimEnd()];
  const quote = /^["'`]/.exec(first)?.[0];
  if (quote === undefined || !last.endsWith(quote) || ids.join().split(quote).length !== 3) return ids;
  return ids.with(0, first.slice(1)).with(-1, last.slice(0, -1));
}

/** Returns the other name that `name` is probably meant to be: it differs only in letter case, or in characters that are easy to miss. */
export function lookAlikeOf(name: string, others: readonly string[]): string | undefined {
  const folded = (text: string): string =>
    text
      .normalize('NFKC')
      .replace(/[\s\p{C}"'`]/gu, '')
      .toLowerCase();
  return others.find((other) => other !== name && folded(other) === folded(name));
}

/** Throws an `InvalidError` if a member has a misspelt `address` or `votes`. A member may have any other field. */
export function checkFields(where: string, member: unknown): void {
  if (typeof member !== 'object' || member === null) return;
  const { address, votes } = member as Partial<Member>;
  for (const [key, value] of Object.entries(member)) {
    const isAddress = address === undefined && typeof value === 'string' && isSlipOf('address', key);
    const isVotes = votes === undefined && (value === false || value === 'false') && isSlipOf('votes', key);
    if (!isAddress && !isVotes) continue;
    throw new InvalidError(`${where}.${key}`, value, `write ${isAddress ? 'address' : 'votes'}`, 'is misspelt');
  }
}

/** Returns true if `key` looks like a typo of `field` (one letter missing, added, changed or moved), or like a common short form. */
function isSlipOf(field: string, key: string): boolean {
  const typed = key.trim().toLowerCase();
  if (typed[0] !== field[0] || Math.abs(typed.length - field.length) > 3) return false;
  if (/^(ad+r+(e+s+e?)?|voting)$/.test(typed)) return true;
  const shortened = (word: string): string[] => [
    word,
    ...Array.from(word, (_, at) => word.slice(0, at) + word.slice(at + 1)),
  ];
  return shortened(typed).some((each) => shortened(field).includes(each));
}
