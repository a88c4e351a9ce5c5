import type { JobsOptions, LocksOptions, MapsOptions } from '@paxakos/coordination';
import type { PaxakosNode } from '@paxakos/core';
import { type AnyState, DecorationError, InvalidError, type StateFactory } from '@paxakos/core';
import type { FeatureDecoration } from './load-features.ts';

/** The options of `startNode` that need `@paxakos/coordination`, and the state that they extend. */
export interface CoordinationOptions {
  readonly state: StateFactory<AnyState, never> | undefined;
  readonly locks: boolean | LocksOptions | undefined;
  readonly elections: boolean | undefined;
  readonly schedules: boolean | undefined;
  readonly jobs: JobsOptions | undefined;
  readonly presence: boolean | undefined;
  /** The decorations and recipes from the option `decorations`. */
  readonly added: readonly ({ readonly name: string; readonly needs: object } | undefined)[];
  readonly maps: MapsOptions<object> | undefined;
}

/**
 * Resolves to the decorations that the options select, and to the state that these decorations need. If none is selected, does not
 * load the package, and returns the given state.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid.
 */
export async function loadCoordination({
  state,
  locks,
  elections = false,
  jobs,
  schedules = jobs !== undefined,
  presence = false,
  maps,
  added,
}: CoordinationOptions): Promise<{
  readonly state: unknown;
  readonly decorations: readonly FeatureDecoration[];
  readonly equipped?: (node: PaxakosNode) => PaxakosNode;
}> {
  if (typeof elections !== 'boolean') throw new InvalidError('elections', elections, 'pass true or false');
  if (elections && locks === false)
    throw new InvalidError('locks', locks, 'elections need locks; leave this option out, or disable elections too');
  if (typeof schedules !== 'boolean') throw new InvalidError('schedules', schedules, 'pass true or false');
  if (jobs !== undefined && !schedules)
    throw new InvalidError('schedules', schedules, 'the option jobs needs schedules; leave this option out');
  if (schedules && locks === false)
    throw new InvalidError('locks', locks, 'schedules need locks; leave this option out, or disable schedules too');
  if (typeof presence !== 'boolean') throw new InvalidError('presence', presence, 'pass true or false');
  if (presence && locks === false)
    throw new InvalidError('locks', locks, 'presence needs locks; leave this option out, or disable presence too');
  const lockOptions = locks === undefined ? elections || schedules || presence : locks;
  const recipeThatNeeds = (need: string): string | undefined =>
    added.some((each) => each?.name === need)
      ? undefined
      : added.find((each) => 'onClient' in Object(each) && need in Object(each?.needs))?.name;
  const lacking = recipeThatNeeds('locks') ?? (maps === undefined ? recipeThatNeeds('maps') : undefined);
  if (lockOptions === false && lacking !== undefined)
    throw new DecorationError('PAXAKOS_DECORATION_MISSING', `the recipe "${lacking}" needs the option locks: true`);
  if (lockOptions === false && maps === undefined) return { state, decorations: [] };
  const coordination = await import('@paxakos/coordination');
  const { outsideTransactions } = await import('@paxakos/coordination/internal');
  const decorations: object[] = [];
  if (lockOptions !== false) decorations.push(coordination.locks(lockOptions === true ? {} : lockOptions));
  if (elections) decorations.push(coordination.elections());
  if (maps !== undefined || schedules || recipeThatNeeds('maps'))
    decorations.push(coordination.maps(maps === undefined ? {} : maps));
  if (schedules) decorations.push((await import('@paxakos/schedules')).schedules({ jobs }));
  if (presence) decorations.push(coordination.presence());
  // An invalid factory must stay unwrapped, so that `createNode` can reject it.
  const isInvalid = state !== undefined && (typeof state?.create !== 'function' || typeof state.thaw !== 'function');
  return {
    state: isInvalid ? state : coordination.coordinated(state as never),
    decorations: decorations as FeatureDecoration[],
    equipped: (target) => outsideTransactions('', target, ['append']),
  };
}
