import { elections, locks, maps } from '@paxakos/coordination';
import type { CampaignOptions } from '@paxakos/simulator';
import { loadFeatures } from 'paxakos';
import { allWorkloads, workloadMaps } from './all-workloads.ts';
import { decoratedBranches } from './decorated-branches.ts';
import { decoratedFeatures, lockOptions } from './decorated-features.ts';
import { DecoratedRun } from './decorated-run.ts';
import { type DecoratedState, decoratedFactory } from './decorated-state.ts';
import { decoratedTestbed, withDecorations } from './decorated-testbed.ts';
import type { FullyDecoratedNode } from './decoration-watch.ts';
import type { Workload } from './workload.ts';
import { wallClocks } from './workloads/wall-clocks.ts';

/**
 * Resolves to the options of a simulation in which each node has all decorations, in the same order as in the package
 * `paxakos`. The nodes and two clients run the workloads, and additional checkers watch them. Only one run may be in progress at a time.
 * With `chosen`, the runs are short: they have these workloads, and few other appends.
 */
export async function decoratedSimulation(chosen?: Workload | readonly Workload[]): Promise<CampaignOptions> {
  const only = chosen && [chosen].flat();
  let run = new DecoratedRun();
  const load = async (measuresDrift: boolean) => {
    const features = decoratedFeatures({
      worldMs: () => run.worldMs(),
      nextId: () => run.nextId(),
      measuresDrift,
      appendsHeartbeats: !measuresDrift,
    });
    const ofWorkloads = allWorkloads.flatMap(({ decorations = [] }) => decorations);
    return [...(await loadFeatures(features)), locks(lockOptions), elections(), maps(workloadMaps), ...ofWorkloads];
  };
  const [trusting, measuring] = [await load(false), await load(true)];
  return {
    ...decoratedTestbed,
    state(founders, window) {
      run = new DecoratedRun();
      wallClocks.msOf = () => run.worldMs();
      wallClocks.isReplaced = false;
      wallClocks.hasRetries = false;
      return decoratedFactory(founders, window) as never;
    },
    invariant: (state) => run.checkState(state as DecoratedState),
    consistencies: ['linearizable', 'lease', 'laxLease'],
    ...(only === undefined ? { sessions: 'lasting' } : { appendsPerSecond: 2 }),
    decorate(builder, { random, worldMs }) {
      run.worldMs = worldMs;
      run.prepare(random, only);
      return withDecorations(builder, random.chance(0.5) ? measuring : trusting);
    },
    drive: (node, context) => run.begin({ node: node as unknown as FullyDecoratedNode, context }),
    driveClient: (context) => run.beginClient(context),
    unmetCondition: () => run.unmetCondition(),
    requires: only?.flatMap(({ branches }) => branches) ?? decoratedBranches,
  };
}
