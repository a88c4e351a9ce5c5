// Decides which ids and which cluster name a node uses. White space and quotes around a name are normally removed ("cleaned"). Stored data may
// still exist under a name such as `"c\n"`.
import type { CommunicatorTrouble, Member, NodeId, Transport } from '../../contracts/index.ts';
import { cleanSetting, InvalidError, isPaxakosError, showText } from '../../contracts/index.ts';
import { cleanName, literalRemedy, lookAlikeOf, withoutListQuotes } from '../../internal/clean-names.ts';
import { checkedMembers } from './checked-members.ts';
import type { CheckedOptions as Options } from './node-options.ts';

/** The names in the data that a node already has. */
export interface KnownNames {
  readonly cluster?: string;
  /** Set only if the node has taken part in a cluster under this id. */
  readonly node?: NodeId;
  readonly members?: readonly Member[];
}

/** Returns true if a name from an option equals a stored name, apart from white space and quotes around them. */
export function isSameName(typed: string, stored: string): boolean {
  return cleanSetting(typed) === cleanSetting(stored);
}

/** Returns the id in `known` that equals `typed`, apart from white space and quotes around them; `undefined` if there is none. */
export function knownIdOf(typed: string, known: readonly NodeId[]): NodeId | undefined {
  const clean = cleanSetting(typed);
  return [typed, clean].find((id) => known.includes(id)) ?? known.find((id) => cleanSetting(id) === clean);
}

/** Returns the address as the log should record it. Throws an `InvalidError` if the transport cannot use it. */
export function cleanAddress(transport: Transport | undefined, id: NodeId, typed: string): string {
  const address = cleanSetting(typed);
  if (address === '') throw new InvalidError(`address of ${showText(id)}`, typed, 'pass an address, or leave it out');
  return transport?.checkedAddress?.({ id, address }) ?? address;
}

/**
 * Returns the options without white space and quotes around names and addresses. If the node's stored data has a name or an address in an uncleaned
 * spelling, that spelling is kept.
 *
 * Throws an `InvalidError` if an option is ambiguous. A node that has taken part in a cluster must still start, so for such a
 * node the error becomes a warning.
 */
export function withNames(
  typed: Options,
  known: KnownNames,
): { options: Options; warnings: readonly CommunicatorTrouble[] } {
  const warnings: CommunicatorTrouble[] = [];
  const warn = (reason: string): void => void warnings.push({ type: 'misspelled', reason });
  const attempt = <Value>(read: () => Value, literal: Value): Value => {
    try {
      return read();
    } catch (error) {
      if (known.node === undefined || !isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
      warn(error.message);
      return literal;
    }
  };
  const kept = new Set<string>();
  const nameOf = (where: string, name: string, stored: string | undefined, bare = name): string => {
    if (typed.literalNames) return stored ?? name;
    if (stored === undefined) return attempt(() => cleanName(where, bare), name);
    if (stored !== cleanSetting(stored) && !kept.has(stored)) warn(keptText(where, name, stored));
    kept.add(stored);
    return stored;
  };
  const logged = known.members ?? [];
  const addressOf = (id: NodeId, address: string): string =>
    logged.some((each) => each.id === id && each.address === address)
      ? address
      : attempt(() => cleanAddress(typed.transport, id, address), address);

  const ids = [...logged.map((each) => each.id), ...(known.node === undefined ? [] : [known.node])];
  const storedOf = (name: string): NodeId | undefined => (typed.literalNames ? undefined : knownIdOf(name, ids));
  const id = nameOf('id', typed.id, known.node ?? storedOf(typed.id));
  const cluster = nameOf('cluster', typed.cluster, known.cluster);
  const bare = withoutListQuotes(typed.members.map((member) => member.id));
  const cleaned = typed.members.map((member, index) => {
    const name = nameOf(`members[${index}].id`, member.id, storedOf(member.id), bare[index]);
    return { ...member, id: name, ...(member.address !== undefined && { address: addressOf(name, member.address) }) };
  });
  const members = attempt(() => checkedMembers('members', cleaned), typed.members);
  const address = typed.address === undefined ? undefined : addressOf(id, typed.address);
  attempt(typed.checkMemberFields, undefined);
  const options = { ...typed, id, cluster, members, address };
  if (known.node === undefined) refuseLookAlike(options);
  return { options: { ...options, starting: startingOf(options, known) }, warnings };
}

/**
 * Returns how the node starts. A node that is not among the members cannot be a founder, so it joins instead. Throws if it was explicitly meant
 * to be a founder and has no stored data.
 */
function startingOf({ id, isStartingGiven, members, starting }: Options, known: KnownNames): Options['starting'] {
  if (starting.as !== 'founder' || members.some((member) => member.id === id)) return starting;
  if (isStartingGiven && known.node === undefined)
    throw new InvalidError(
      'members',
      members,
      "add this node, or set starting to { as: 'join' }",
      `does not contain ${showText(id)}`,
    );
  return { as: 'join' };
}

function keptText(where: string, typed: string, stored: string): string {
  const kept = `${where} is ${showText(typed)}, and the node uses ${showText(stored)}, under which its data is stored`;
  return `${kept}: pass that name with literalNames: true, so that the node also uses it after a lost disk`;
}

/** Throws if the node's id looks like a typo of a member's id. Otherwise, the node would silently wait to be added to the cluster. */
function refuseLookAlike({ id, isStartingGiven, literalNames, members, starting }: Options): void {
  const ids = members.map((member) => member.id);
  if (ids.includes(id) || literalNames || (isStartingGiven && starting.as === 'join')) return;
  const unsplit = ids.find((each) => each.split(/[\s,;]+/).includes(id));
  const other = lookAlikeOf(id, ids) ?? unsplit;
  if (other === undefined) return;
  const remedy = other === unsplit ? 'pass each id as an element of its own' : 'write both in the same way';
  const problem = `is ${showText(id)}, but members lists ${showText(other)}`;
  throw new InvalidError('id', id, `${remedy}; for a new node, set starting to { as: 'join' }`, problem);
}

/** Compares the names as the user has typed them with the cleaned names in `used`. Returns a report of the first one that differs, or `undefined`. */
export function literalNamesHint(typed: Options, used: Options): CommunicatorTrouble | undefined {
  const namesOf = ({ cluster, id, members }: Options): string[] => [id, cluster, ...members.map((member) => member.id)];
  const [given, read] = [namesOf(typed), namesOf(used)];
  const at = given.findIndex((name, index) => name !== (read[index] ?? name));
  if (at < 0) return undefined;
  const reading = `reads ${showText(given[at] as string)} as ${showText(read[at] as string)}`;
  const reason = `this node is no member yet, and ${reading}: ${literalRemedy}`;
  return { type: 'misspelled', reason };
}
