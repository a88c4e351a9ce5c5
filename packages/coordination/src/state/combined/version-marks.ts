// Before its first switch, a frozen state names no version, because older code must read it. An ordinary map says what is known about it.
import { InvalidError } from '@paxakos/core/contracts';
import type { MapTable } from '../table/map-table.ts';
import type { VersionedState } from './versioned-state.ts';

export const marksMap = 'paxakos/versions';

/** Returns the key that protects an unswitched state: it waits for a version, or it has begun with one. */
export function markOf({ inForce, isFresh, last, pending: [next] }: VersionedState): string | undefined {
  if (last !== undefined) return undefined;
  if (next !== undefined) return `before ${next.version}`;
  return isFresh ? `since ${inForce.version}` : undefined;
}

/** The number of marks that each state has passed. */
const passed = new WeakMap<VersionedState, number>();

/** Throws if the definition has taken an unswitched state for one of another version. */
export function checkMarks(state: VersionedState, maps: MapTable): void {
  if (state.last !== undefined || state.isFresh || maps.sizeOf(marksMap) === (passed.get(state) ?? 0)) return;
  passed.set(state, maps.sizeOf(marksMap));
  const marks = [...maps.range({ map: marksMap, prefix: '', after: '', limit: Number.MAX_SAFE_INTEGER })];
  const all = (kind: string): number[] =>
    marks.filter(({ key }) => key.startsWith(kind)).map(({ key }) => Number(key.slice(kind.length)));
  const [since, before] = [all('since '), all('before ')];
  // A version that both marks name has found the state fresh twice, so neither says which definition has written it.
  const awaited = before.find((version) => version <= state.inForce.version && !since.includes(version));
  if (awaited !== undefined) {
    const remedy = 'put previous back, and keep it until paxakos status says that it can be deleted';
    throw new InvalidError(
      'member',
      undefined,
      remedy,
      `lacks previous, but the data is older than version ${awaited}`,
    );
  }
  const [next] = state.pending;
  const first = since.find((version) => next !== undefined && version >= next.version && !before.includes(version));
  if (first !== undefined) {
    const problem = `begins with version ${state.inForce.version}, but the data has begun with version ${first}`;
    throw new InvalidError('member', undefined, `remove previous and migrate from version ${first}`, problem);
  }
}
