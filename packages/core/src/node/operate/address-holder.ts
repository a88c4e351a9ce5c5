import { type NodeId, type NodeInfo, placeOf } from '../../contracts/index.ts';
import type { NodeParts } from './node-parts.ts';

const has = (nodes: readonly NodeInfo[], id: NodeId): boolean => nodes.some((node) => node.id === id);

/**
 * Returns another node that already has the address of `node`, if there is one. That address may come from the bus or the options instead of the
 * log. `leaving` is the member that `node` replaces.
 */
export function addressHolder({ options, view }: NodeParts, node: NodeInfo, leaving?: NodeId): NodeInfo | undefined {
  const { founding, self, window } = view;
  const { transport } = options;
  if (transport?.addressesOf === undefined) return undefined;
  const members = window.members.map(({ id, address }) => {
    const known = address ?? [self, ...options.members].find((each) => each.id === id)?.address;
    return known === undefined ? { id } : { id, address: known };
  });
  const all = transport.addressesOf([...members.filter(({ id }) => id !== node.id), node]);
  const wanted = [node, ...all].flatMap(({ id, address }) => (id === node.id && address ? placeOf(address) : []));
  // The bus may still list a founder that was removed, but its address is free. Other former members cannot be recognised,
  // because the log forgets them.
  const hasLeft = (id: NodeId): boolean => id === leaving || (has(founding?.members ?? [], id) && !has(members, id));
  return all.find(({ id, address }) => id !== node.id && !hasLeft(id) && address && wanted.includes(placeOf(address)));
}
