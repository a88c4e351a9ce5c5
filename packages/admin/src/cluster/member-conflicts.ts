// Refuses changes of members that conflict with an existing member. The log itself ignores the addition of a known id, and accepts a duplicate
// address. The operator gets an error in both cases, with a command that helps.

import { cleanSetting, isPaxakosError, type Member, type NodeId, type NodeInfo } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { placeOf } from '@paxakos/core/internal';
import { shellCommand } from '@paxakos/settings/internal';
import type { Problem } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';

type Host = Pick<InternalHost, 'checkedAddress' | 'node'>;

export const command = (verb: string, ...operands: readonly string[]): string =>
  shellCommand(`paxakos members ${verb}`, operands);

const conflict = (problem: string, remedy: string): Refusal => new Refusal('PAXAKOS_MEMBERS', problem, remedy, 'none');

/** Returns the address in the form that the bus uses, or `null` if the bus cannot connect to the node. */
function busAddressOf(host: Host, node: NodeInfo): string | undefined | null {
  try {
    return host.checkedAddress?.(node) ?? node.address;
  } catch {
    return null;
  }
}

/** Normalizes the address of a node, so that all spellings of one address compare equal. */
function normalizedAddress(host: Host, { id, address }: NodeInfo): string | undefined {
  if (typeof address !== 'string') return undefined;
  return placeOf(busAddressOf(host, { id, address: cleanSetting(address) }) ?? address);
}

/** Returns the members that the bus cannot call, because they have no address. */
export function lackingAddress(host: Host): readonly NodeId[] {
  return host.node.members.all
    .filter((each) => each.address === undefined && busAddressOf(host, each) === null)
    .map(({ id }) => id);
}

export const noAddress = (id: NodeId): Problem => ({
  code: 'noAddress',
  message: `the log has no address of ${id}, so the other members may be unable to call it`,
  remedy: `record it with ${command('set-address', id, 'ADDRESS')}`,
});

/** Throws if a member has the same id as `added`, but another address or role. Adding an identical member again is allowed. */
export function refuseOtherMember(host: Host, added: Member): void {
  const { all } = host.node.members;
  const known = all.find(({ id }) => id === added.id) ?? all.find(({ id }) => id === cleanSetting(added.id));
  if (known === undefined) return;
  const { id, address = 'no address' } = known;
  if (typeof added.address === 'string' && normalizedAddress(host, added) !== normalizedAddress(host, known))
    throw conflict(
      `${id} is already a member, at ${address}`,
      `to move it, use ${command('set-address', id, added.address)}`,
    );
  if (known.votes === false && added.votes !== false)
    throw conflict(`${id} is already a learner`, `to give it a vote, use ${command('promote', id)}`);
  if (known.votes !== false && added.votes === false)
    throw conflict(`${id} is already a voter`, `to make it a learner, first use ${command('remove', id)}`);
}

/**
 * Runs `change`, which gives `node` an address. Throws if another node has that address, unless `force` is set. `changed` is the member that moves or
 * is replaced, whose address does not count as taken.
 *
 * Two checks find a taken address. This function compares it with the addresses of the members, and the library checks it again during `change`. Both
 * are needed: only the library knows the addresses in the URL of the bus, but it ignores all addresses if the bus needs none.
 */
export async function unlessTaken(
  host: Host,
  {
    node,
    changed,
    force,
  }: { readonly node: NodeInfo | undefined; readonly changed?: NodeId; readonly force?: boolean | undefined },
  change: () => Promise<void>,
): Promise<void> {
  if (node === undefined || force) return await change();
  const wanted = normalizedAddress(host, node);
  const others = host.node.members.all.filter(({ id }) => ![node.id, cleanSetting(node.id), changed].includes(id));
  const holder = wanted === undefined ? undefined : others.find((other) => normalizedAddress(host, other) === wanted);
  if (holder !== undefined) throw taken(host, holder, node, changed);
  await change().catch((error: unknown) => {
    throw isPaxakosError(error, 'PAXAKOS_MEMBERS') && error.holder ? taken(host, error.holder, node, changed) : error;
  });
}

function taken(host: Host, { id, address = '' }: NodeInfo, node: NodeInfo, changed: NodeId | undefined): Refusal {
  const problem = `${address} is the address of ${id}`;
  if (!host.node.members.all.some((member) => member.id === id))
    return conflict(`${problem} in the address of the bus`, 'choose another address, or force the change');
  return conflict(
    problem,
    changed === node.id
      ? `first use ${command('set-address', id, 'ADDRESS')}; if they swap their addresses, force the change`
      : `if ${node.id} takes its place, use ${shellCommand('paxakos members replace', [id, node.id], ['--address', node.address ?? address])}`,
  );
}
