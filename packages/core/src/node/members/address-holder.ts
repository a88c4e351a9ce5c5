import type { NodeId, NodeInfo } from '../../contracts/index.ts';
import { placeOf } from '../../contracts/place-of.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

const has = (nodes: readonly NodeInfo[], id: NodeId): boolean => nodes.some((node) => node.id === id);

/**
 * Returns another node that already has the address of `node`, if there is one. Besides the addresses in the log, it checks those that the transport
 * or the options know. `leaving` is the member that `node` replaces.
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
  // Ignores a founder that was removed: the transport may still list it, but its address is free. Other former members cannot be ignored in this way,
  // because the log does not remember that they were members.
  const hasLeft = (id: NodeId): boolean => id === leaving || (has(founding?.members ?? [], id) && !has(members, id));
  return all.find(({ id, address }) => id !== node.id && !hasLeft(id) && address && wanted.includes(placeOf(address)));
}
