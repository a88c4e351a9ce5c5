import type { ClusterMap } from '@paxakos/coordination';
import { furtherMap, mapOutlineIn, operatedMap } from '@paxakos/coordination/internal';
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
  const reason = servesOthers(call) && !isLibraryMap(name) ? 'empty' : undefined;
  const problem = `this node has no map ${showText(name)}${reason ? ' in its options, and no key of that map' : ''}`;
  throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', problem, remedy, 'none', reason);
}

/** Returns true if this node has the schema of a map, or knows that the map has none. */
export function canCheck(call: Call, name: string): boolean {
  const isDeclared = namesOf(call).includes(name);
  if (isDeclared && operatedMap(mapNamed(call, name)).hasSchema) return true;
  return call.node.host.uses.sharedMember?.takesAnyValue?.(name) ?? isDeclared;
}

/** A node that is not shared and declares no map, such as `paxakos serve`, can check no value at all. So it demands no `force` of scripts. */
export const needsForce = (call: Call, name: string): boolean =>
  call.node.host.uses.sharedMember !== undefined && !canCheck(call, name);

/** Returns the map into which a request writes values. Throws if nothing would check them, unless the request has `force`. */
export function writtenMap(call: Call): ClusterMap {
  const name = call.fields.text('map');
  const map = mapNamed(call, name);
  if (call.fields.flag('force') || !needsForce(call, name)) return map;
  const problem = `this node does not know the schema of the map ${showText(name)}, so it cannot check the value`;
  const remedy = 'declare the map in each process that can host, or pass force to store the value unchecked';
  throw new Refusal('PAXAKOS_ADMIN_UNSAFE', problem, remedy, 'none');
}
