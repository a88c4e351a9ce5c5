// Translates the options and the states of the early release. See docs/guides/early-release.md.
import type { AnyState, StateFactory } from '@paxakos/core';
import type { ApplyContext, NodeInfo } from '@paxakos/core/contracts';
import { withOverrides } from '../engine/with-overrides.ts';

/** The deprecated part of `SimulationOptions`. */
export interface EarlyOptions {
  /** @deprecated Use `operatorInstallsSnapshots`. */
  readonly rescues?: boolean;
  /** @deprecated Use `requireUnpromptedLeader`. */
  readonly leadsAlone?: boolean;
}

/** Maps the former name of each renamed coverage branch to its current name, so that a campaign's `requires` option accepts both. */
export const renamedBranches: ReadonlyMap<string, string> = new Map([
  ['a snapshot is asked for in need', 'the operator installs a snapshot on a node that needs one'],
  ['a crash takes what was not synced', 'a crash loses unsynced data'],
]);

interface EarlyState extends AnyState {
  cluster(): readonly NodeInfo[];
  concurrency?(): number;
}

/**
 * Supports states of the early release, which declare their members with `cluster()` and their window with `concurrency()`. If `cluster()` returns
 * the founders, returns a factory whose states pass each change of these results to `setMembers` and `setConcurrency`. That is safe here, because all
 * simulated nodes run the same code. Otherwise, returns `factory`.
 */
export function followingCluster(
  factory: StateFactory<AnyState>,
  founders: readonly NodeInfo[],
): StateFactory<AnyState> {
  const { cluster } = factory.create() as Partial<EarlyState>;
  if (typeof cluster !== 'function' || cluster.length > 0) return factory;
  const named = (factory.create() as EarlyState).cluster();
  if (!Array.isArray(named) || named.map((member) => member?.id).join() !== founders.map(({ id }) => id).join())
    return factory;
  return {
    ...factory,
    create: () => following(factory.create() as EarlyState),
    thaw: (frozen) => following(factory.thaw(frozen) as EarlyState),
  };
}

function following(state: EarlyState): AnyState {
  const apply = (entry: never, context: ApplyContext<never>): unknown => {
    const [members, concurrency] = [JSON.stringify(state.cluster()), state.concurrency?.()];
    const outcome = state.apply(entry, context);
    if (JSON.stringify(state.cluster()) !== members) context.setMembers(state.cluster());
    const rounds = state.concurrency?.();
    if (rounds !== undefined && rounds !== concurrency) context.setConcurrency(rounds);
    return outcome;
  };
  const { entryTypes = (state.apply as Pick<AnyState, 'entryTypes'>).entryTypes } = state;
  return withOverrides(state, { apply, entryTypes });
}
