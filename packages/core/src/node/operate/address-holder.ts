import { type NodeId, type NodeInfo, placeOf } from '../../contracts/index.ts';
import type { NodeParts } from './node-parts.ts';

const has = (nodes: readonly NodeInfo[], id: NodeId): boolean => nodes.some((node) => node.id === id);

/**
 * Returns the other node at whose address `node` would be called, if there is one. The log may have no address of that node, because the bus
 * or the options name it. `leaving` is the member that `node` replaces.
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
  // The bus may still list a founder that was removed. Its address is free. The log forgets other former members.
  const hasLeft = (id: NodeId): boolean => id === leaving || (has(founding?.members ?? [], id) && !has(members, id));
  return all.find(({ id, address }) => id !== node.id && !hasLeft(id) && address && wanted.includes(placeOf(address)));
}
