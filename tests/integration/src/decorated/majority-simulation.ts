import { elections, locks, maps } from '@paxakos/coordination';
import type { CampaignOptions } from '@paxakos/simulator';
import { loadFeatures } from 'paxakos';
import { decoratedTestbed, withDecorations } from './decorated-testbed.ts';
import type { FullyDecoratedNode } from './decoration-watch.ts';
import { StateWatch } from './state-watch.ts';

/** Returns the `decorate` option for the features of `startNode`. */
export async function decorateWith(features: {
  readonly masterLeases?: true;
}): Promise<NonNullable<CampaignOptions['decorate']>> {
  const decorations = [...(await loadFeatures(features)), locks({ label: 'simulated' }), elections(), maps({})];
  return (builder) => withDecorations(builder, decorations);
}

/**
 * The export that `paxakos simulate --majority --state` reads. The nodes have the defaults of `startNode`. The short time limits of
 * `decoratedFeatures` would not follow a slow cluster, and most watches and workloads rely on them.
 */
export const simulation: CampaignOptions = {
  ...decoratedTestbed,
  decorate: await decorateWith({}),
  drive: (node, context) => new StateWatch().begin({ node: node as unknown as FullyDecoratedNode, context }),
  requires: [
    'slow syncs',
    'slow round trips',
    'the majority restarts',
    'one link of the leader is cut',
    'another node is dead',
    'another node flaps',
    'another node hears nobody',
    'another node reaches nobody',
    'another node has cut links',
    'another node has lossy links',
    'the leader has lossy links',
    'all links are lossy',
  ].map((branch) => `majority: ${branch}`),
};
