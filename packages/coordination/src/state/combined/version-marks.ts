// Before its first switch, a frozen state contains no version, because older code must be able to read it. Instead, the keys of this ordinary map,
// called marks, record what is known about the state's version, such as `since 2` or `before 3`.
import { InvalidError } from '@paxakos/core/contracts';
import type { MapTable } from '../table/map-table.ts';
import type { VersionedState } from './versioned-state.ts';

export const marksMap = 'paxakos/versions';

/** Returns the mark for a state that has never switched: `before N` if it waits for version N, or `since N` if it was created with version N. */
export function markOf({ inForce, isFresh, last, pending: [next] }: VersionedState): string | undefined {
  if (last !== undefined) return undefined;
  if (next !== undefined) return `before ${next.version}`;
  return isFresh ? `since ${inForce.version}` : undefined;
}

/** For each state, the number of marks that were already checked. */
const passed = new WeakMap<VersionedState, number>();

/** Throws if the marks show that a state which has never switched belongs to a different version than the definition assumes. */
export function checkMarks(state: VersionedState, maps: MapTable): void {
  if (state.last !== undefined || state.isFresh || maps.sizeOf(marksMap) === (passed.get(state) ?? 0)) return;
  passed.set(state, maps.sizeOf(marksMap));
  const marks = [...maps.range({ map: marksMap, prefix: '', after: '', limit: Number.MAX_SAFE_INTEGER })];
  const all = (kind: string): number[] =>
    marks.filter(({ key }) => key.startsWith(kind)).map(({ key }) => Number(key.slice(kind.length)));
  const [since, before] = [all('since '), all('before ')];
  // Ignore a version N that has both `since N` and `before N`. Two definitions have then each found the state empty, so the marks do not say which
  // of them wrote the data.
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
