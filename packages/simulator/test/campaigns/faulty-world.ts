import { type AnyState, jsonCodec } from '@paxakos/core';
import type { EnvironmentParts } from '../../src/cluster/simulated-environment.ts';
import { World } from '../../src/cluster/world.ts';
import type { Fault } from '../../src/faults/fault.ts';
import { Nemesis } from '../../src/faults/nemesis.ts';
import { type Plan, planOf } from '../../src/faults/plan.ts';
import { checkedSimulation } from '../../src/options/simulation-options.ts';

/** Creates a cluster with these faults. No node runs yet. */
export function worldOf(
  faults: readonly Fault[],
  nodes = 3,
  changes: Partial<Plan> = {},
  seed = 1,
): { readonly world: World; readonly counts: () => Record<string, number> } {
  const checked = checkedSimulation({ seed, profile: 'none', nodes });
  const plan = {
    ...planOf(seed, checked.limits),
    spares: ['d'],
    volatile: [],
    snapshotEveryBytes: 1_000_000,
    ...changes,
  };
  const { models } = checked;
  const workload: EnvironmentParts['workload'] = (id, random) => checked.workload(id, random, 1_200);
  const members = plan.founders.map((id) => ({ id }));
  const factory = checked.state(members, plan.window, plan.pages);
  const digest = (state: AnyState): string =>
    checked.digest?.(state) ?? new TextDecoder().decode(jsonCodec.encode(state.freeze()));
  const parts = { seed, plan, factory, codec: undefined, probe: { digest }, workload, models, checked };
  const world = new World({ ...parts, onLine: undefined });
  new Nemesis(world, checked.changes).plan(faults);
  const counts = () =>
    Object.fromEntries([...world.coverage.counts].filter(([name]) => !/^(message|append|read)/.test(name)));
  return { world, counts };
}

/** Starts a cluster with these faults, and lets clients append until `untilMs`. A new node needs more than 2 s to join. */
export async function founded(
  faults: readonly Fault[],
  untilMs = 7_000,
  nodes = 3,
): Promise<ReturnType<typeof worldOf>> {
  const made = worldOf(faults, nodes);
  for (const id of made.world.plan.founders) made.world.host(id).start();
  made.world.clients.begin();
  await made.world.scheduler.runUntil(untilMs);
  return made;
}
