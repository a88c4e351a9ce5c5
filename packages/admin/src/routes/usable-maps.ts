import { type ClusterMap, furtherMap } from '@paxakos/coordination';
import { showText } from '@paxakos/core/contracts';
import { Refusal } from '../http/refusal.ts';
import type { Call } from '../http/route.ts';

export const isLibraryMap = (name: string): boolean => name.startsWith('paxakos/');

export const namesOf = ({ node }: Call): readonly string[] =>
  Object.keys(node.use('maps')).filter((name) => name !== 'transaction');

/** Only the maps of the node's own options can be used, so that their schemas check each value. A node that names none takes any. */
export function mapNamed(call: Call, name: string): ClusterMap {
  const names = namesOf(call);
  if (names.includes(name)) return Reflect.get(call.node.use('maps'), name) as ClusterMap;
  if (names.length === 0 && !isLibraryMap(name)) return furtherMap(call.node.use('maps'), name);
  const remedy = `add it to the maps option of the node, which has ${names.join(', ') || 'none'}`;
  throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', `this node has no map ${showText(name)}`, remedy, 'none');
}
