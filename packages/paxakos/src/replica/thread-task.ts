// Decides whether the options of a member can enter a thread.
import type { ClientRecipe } from '@paxakos/coordination';
import { spelledFlags } from '@paxakos/core/plugin-kit';
import { addressPartsOf, isAddress } from '../bus/connect-transport.ts';
import type { HostTask } from './host-member.ts';

/** Returns the task for a thread, or the reason why the member must run on the thread of its replica. */
export function threadTask({ directory, member }: HostTask): HostTask | string {
  const { decorations = [], flags = {}, ...plain } = member;
  const recipes = decorations as readonly object[] as readonly ClientRecipe[];
  const served = recipes.find(({ hasMemberPart }) => hasMemberPart !== false);
  if (served !== undefined) return `the recipe ${served.name} has services, metrics or a list, which are functions`;
  const [name] = Object.entries(plain).find(([, value]) => hasFunction(value)) ?? [];
  if (name !== undefined) return `the option ${name} contains functions`;
  const scheme = isAddress(plain.transport) ? addressPartsOf(plain.transport).scheme : '';
  if (scheme.startsWith('zmq') || scheme === 'memory') return `a ${scheme}: bus does not work on a thread`;
  const names = recipes.map((recipe) => recipe.name);
  const known = Object.entries(spelledFlags(flags, names)).filter(([flag]) => !names.includes(flag));
  return { directory, member: { ...plain, flags: Object.fromEntries(known) } };
}

/** An instance of a class counts too, because a copy lacks its methods. */
function hasFunction(value: unknown, seen = new Set<unknown>()): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'function';
  if (seen.has(value) || ArrayBuffer.isView(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
  seen.add(value);
  return !isPlain || Object.values(value).some((inner) => hasFunction(inner, seen));
}
