// The log ignores the addition of a member that it has, and takes any address. An operator must hear of both.
import { cleanSetting, type DecorationHost, type Member, type NodeId, type NodeInfo } from '@paxakos/core/contracts';
import type { Problem } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';

type Host = Pick<DecorationHost, 'checkedAddress' | 'node'>;

/** Returns a command that can be pasted into a shell. */
const command = (...words: readonly string[]): string =>
  `paxakos members ${words.map((word) => (/^[\w.:/@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ')}`;

const conflict = (problem: string, remedy: string): Refusal => new Refusal('PAXAKOS_MEMBERS', problem, remedy, 'none');

/** Returns the address as the bus spells it, or `null` if the bus cannot call the node. */
function spelled(host: Host, node: NodeInfo): string | undefined | null {
  try {
    return host.checkedAddress?.(node) ?? node.address;
  } catch {
    return null;
  }
}

/** Returns the same text for all spellings of an address. */
function placeOf(host: Host, { id, address }: NodeInfo): string | undefined {
  if (typeof address !== 'string') return undefined;
  const text = spelled(host, { id, address: cleanSetting(address) }) ?? address;
  return /^tcp:/i.test(text) ? text.toLowerCase().replace('//localhost:', '//127.0.0.1:') : text;
}

/** Returns the members that the bus cannot call, because they have no address. */
export function lackingAddress(host: Host): readonly NodeId[] {
  return host.node.members.all
    .filter((each) => each.address === undefined && spelled(host, each) === null)
    .map(({ id }) => id);
}

export const noAddress = (id: NodeId): Problem => ({
  code: 'noAddress',
  message: `the log has no address of ${id}, so the other members may be unable to call it`,
  remedy: `record it with ${command('set-address', id, 'ADDRESS')}`,
});

/** Refuses an addition that differs from the member with the same id. A mere repetition passes. */
export function refuseOtherMember(host: Host, added: Member): void {
  const { all } = host.node.members;
  const known = all.find(({ id }) => id === added.id) ?? all.find(({ id }) => id === cleanSetting(added.id));
  if (known === undefined) return;
  const { id, address = 'no address' } = known;
  if (typeof added.address === 'string' && placeOf(host, added) !== placeOf(host, known))
    throw conflict(
      `${id} is already a member, at ${address}`,
      `to move it, use ${command('set-address', id, added.address)}`,
    );
  if (known.votes === false && added.votes !== false)
    throw conflict(`${id} is already a learner`, `to give it a vote, use ${command('promote', id)}`);
  if (known.votes !== false && added.votes === false)
    throw conflict(`${id} is already a voter`, `to make it a learner, first use ${command('remove', id)}`);
}

/** Refuses the address of another member. `changed` is the member that moves or is replaced. */
export function refuseTakenAddress(host: Host, node: NodeInfo, changed?: NodeId): void {
  const place = placeOf(host, node);
  const others = host.node.members.all.filter(({ id }) => ![node.id, cleanSetting(node.id), changed].includes(id));
  const owner = others.find((other) => placeOf(host, other) === place);
  if (place === undefined || owner === undefined) return;
  const remedy =
    changed === node.id
      ? `first use ${command('set-address', owner.id, 'ADDRESS')}; if they swap their addresses, force the change`
      : `if ${node.id} takes its place, use ${command('replace', owner.id, node.id, '--address', node.address ?? place)}`;
  throw conflict(`${owner.address} is the address of ${owner.id}`, remedy);
}
