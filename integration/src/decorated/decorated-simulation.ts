import type { NodeBuilder } from '@paxakos/core';
import {
  type CampaignOptions,
  counterModel,
  registerModel,
  setModel,
  testbedChanges,
  testbedEntry,
  testbedRead,
  type WorkloadRandom,
} from '@paxakos/simulator';
import { loadFeatures } from 'paxakos';
import { decoratedBranches } from './decorated-branches.ts';
import { decoratedFeatures, leaseDecorations } from './decorated-features.ts';
import { DecoratedRun } from './decorated-run.ts';
import { type DecoratedState, decoratedFactory } from './decorated-state.ts';
import type { FullyDecoratedNode } from './decoration-watch.ts';

/**
 * Resolves to the options of a simulation in which each node has all decorations, in the same order as in the package
 * `paxakos`. The nodes take leases, and additional checkers watch them. Only one run may be in progress at a time.
 */
export async function decoratedSimulation(): Promise<CampaignOptions> {
  let run = new DecoratedRun();
  const load = async (measuresDrift: boolean) => {
    const features = decoratedFeatures({
      worldMs: () => run.worldMs(),
      nextId: () => run.nextId(),
      measuresDrift,
      appendsHeartbeats: !measuresDrift,
    });
    return [...(await loadFeatures(features)), ...leaseDecorations];
  };
  const [trusting, measuring] = [await load(false), await load(true)];
  return {
    state(founders, window) {
      run = new DecoratedRun();
      return decoratedFactory(founders, window) as never;
    },
    workload: testbedEntry as (id: string, random: WorkloadRandom) => never,
    changes: testbedChanges,
    models: [registerModel, counterModel, setModel],
    reads(id, random) {
      const { entry, read } = testbedRead(id, random);
      return { entry, read: (state) => read((state as unknown as DecoratedState).testbed) };
    },
    consistencies: ['linearizable', 'lease', 'laxLease'],
    sessions: 'lasting',
    operatorInstallsSnapshots: false,
    requireUnpromptedLeader: true,
    decorate(builder, { random, worldMs }) {
      run.worldMs = worldMs;
      const decorations = random.chance(0.5) ? measuring : trusting;
      return decorations.reduce<NodeBuilder<never, object>>(
        (below, decoration) => below.with(decoration as never) as never,
        builder as never,
      ) as never;
    },
    drive: (node, context) => run.begin({ node: node as unknown as FullyDecoratedNode, context }),
    unmetCondition: () => run.unmetCondition(),
    requires: decoratedBranches,
  };
}
