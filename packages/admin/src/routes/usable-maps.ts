import type { ClusterMap } from '@paxakos/coordination';
import { furtherMap, mapOutlineIn } from '@paxakos/coordination/internal';
import { showText } from '@paxakos/core/contracts';
import { Refusal } from '../http/refusal.ts';
import type { Call } from '../http/route.ts';

export const isLibraryMap = (name: string): boolean => name.startsWith('paxakos/');

export const namesOf = ({ node }: Call): readonly string[] =>
  Object.keys(node.use('maps')).filter((name) => name !== 'transaction');

/**
 * True if the routes may also use maps that the node's `maps` option does not declare. That holds if the option declares none, or if `startReplica`
 * runs the node: the programs that share its directory may declare different maps.
 */
export const servesOthers = (call: Call): boolean =>
  namesOf(call).length === 0 || call.node.host.uses.sharedMember !== undefined;

function hasKeys({ node }: Call, name: string): boolean {
  let keyCount = 0;
  const count = (state: unknown): void => {
    keyCount = mapOutlineIn(state, name, 0).keyCount;
  };
  // A stale read calls `count` synchronously, so `keyCount` is set without awaiting the promise.
  node.host.node.read(count, { consistency: 'stale' }).catch(() => {});
  return keyCount > 0;
}

/**
 * Returns a map, or throws if the routes may not use it. Normally, only the maps in the node's options are allowed, so that their schemas check each
 * value. If the options declare no map, any map is allowed. If `startReplica` runs the node, any map that has keys is allowed too.
 */
export function mapNamed(call: Call, name: string): ClusterMap {
  const names = namesOf(call);
  if (names.includes(name)) return Reflect.get(call.node.use('maps'), name) as ClusterMap;
  const isKnown = names.length === 0 || (servesOthers(call) && hasKeys(call, name));
  if (isKnown && !isLibraryMap(name)) return furtherMap(call.node.use('maps'), name);
  const remedy = `add it to the maps option of the node, which has ${names.join(', ') || 'none'}`;
  throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', `this node has no map ${showText(name)}`, remedy, 'none');
}
