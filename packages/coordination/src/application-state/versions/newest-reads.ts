import { type ReadFunction, UpgradeError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { pause } from '@paxakos/core/plugin-kit';
import { CombinedState } from '../../state/combined/combined-state.ts';
import { replacing } from '../../state/combined/restore-gate.ts';
import { type VersionedState, versionedIn } from '../../state/combined/versioned-state.ts';
import { WorkTimes } from '../work-times.ts';

/**
 * If migrating a copy of the state for a read has taken a millisecond or more, further reads pause for this many times that duration, so that the
 * member has time for other work.
 */
const restFactor = 4;

/**
 * Wraps `node.read`. The application's read functions expect the newest version of the state. Until that version is in force, they get a migrated
 * copy.
 */
export function newestReads({ clock, node, signal }: InternalHost, next: ReadFunction): ReadFunction {
  let restsUntil = Number.NEGATIVE_INFINITY;
  const workTimes = new WorkTimes();
  const copyOf = (state: VersionedState): unknown => {
    const begunAt = clock.now();
    try {
      return state.successor(state.pending.length);
    } catch (cause) {
      const { version } = state.inForce;
      const message = `read() needs version ${node.versions.own} of the state, but migrate fails: correct it, or use a query, which version ${version} answers`;
      throw Object.assign(new UpgradeError('read', node.versions.own, new Map([[node.id, version]])), {
        message,
        cause,
      });
    } finally {
      restsUntil = Math.max(
        restsUntil,
        clock.now() + Math.floor(workTimes.counted(clock.now() - begunAt)) * restFactor,
      );
    }
  };
  const newest = (state: unknown): unknown => {
    const versioned = versionedIn(state);
    if (!versioned?.pending.length) return state;
    if (!(state instanceof CombinedState)) return copyOf(versioned);
    // Migrate only when `own` is accessed. The library itself reads the other parts, such as the maps, four times a second. These reads must
    // neither wait for `migrate` nor fail with it.
    return new Proxy(replacing(state, 'own', undefined), {
      get: (parts, name): unknown => (name === 'own' ? copyOf(versioned) : Reflect.get(parts, name)),
    });
  };
  return async (fn, options) => {
    if (clock.now() < restsUntil) await pause(clock, restsUntil - clock.now(), signal);
    return await next((state, ...rest) => fn(newest(state), ...rest), options);
  };
}
