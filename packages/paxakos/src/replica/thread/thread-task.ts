// Decides whether the options of a member can be copied to a worker thread.
import type { ClientRecipe } from '@paxakos/coordination/internal';
import { fakeTime, spelledFlags } from '@paxakos/core/internal';
import { addressPartsOf, isAddress } from '../../bus/connect-transport.ts';
import type { DefinedMember } from '../../member/member-definition.ts';
import type { HostTask } from '../hosting/host-member.ts';

/**
 * A `HostTask` without functions, so that it can be copied to a thread. The thread loads the member definition from `moduleUrl`. The schemas of the
 * maps in `checkedMaps` stay on the parent thread, which validates their values on request.
 */
export interface ThreadTask extends HostTask {
  readonly checkedMaps: readonly string[];
}

const intoModule = 'move it to defineMember()';

/** Returns the task for a thread, or the reason why the member must run on the thread of its replica. */
export function threadTask({ directory, member, moduleUrl }: HostTask): ThreadTask | string {
  if (fakeTime.clock() !== undefined) return 'a thread does not follow fake timers';
  const { decorations = [], flags = {}, member: option, maps = {}, ...plain } = member;
  const definition = option as DefinedMember | undefined;
  if (definition !== undefined && moduleUrl === undefined)
    return 'the option member is a definition; pass the URL of its module';
  const isAdded = (recipe: object): boolean => definition?.decorations?.includes(recipe) !== true;
  const recipes = (decorations as readonly object[] as readonly ClientRecipe[]).filter(isAdded);
  const served = recipes.find(({ hasMemberPart }) => hasMemberPart !== false);
  if (served !== undefined)
    return `the recipe ${served.name} has services, metrics or a list, which are functions; ${intoModule}`;
  const [name] = Object.entries(plain).find(([, value]) => hasFunction(value)) ?? [];
  if (name !== undefined) return `the option ${name} contains functions; ${intoModule}`;
  const transport = plain.transport ?? definition?.transport;
  const scheme = isAddress(transport) ? addressPartsOf(transport).scheme : '';
  if (scheme.startsWith('zmq') || scheme === 'memory') return `a ${scheme}: bus does not work on a thread`;
  const names = recipes.map((recipe) => recipe.name);
  const known = Object.entries(spelledFlags(flags, names)).filter(([flag]) => !names.includes(flag));
  const added = Object.entries(maps ?? {}).filter(([map]) => !Object.hasOwn(definition?.maps ?? {}, map));
  const copied = {
    ...plain,
    flags: Object.fromEntries(known),
    maps: Object.fromEntries(added.map(([map]) => [map, true])),
  };
  const checkedMaps = added.filter(([, schema]) => schema !== true).map(([map]) => map);
  return { directory, member: copied, moduleUrl, checkedMaps };
}

/** Returns true if the value contains a function. A class instance counts too, because its copy on the thread would lack the methods. */
function hasFunction(value: unknown, seen = new Set<unknown>()): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'function';
  if (seen.has(value) || ArrayBuffer.isView(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
  seen.add(value);
  return !isPlain || Object.values(value).some((inner) => hasFunction(inner, seen));
}
