import { delegation } from '@paxakos/delegation';
import type { CampaignOptions } from '@paxakos/simulator';
import { trackLeadership } from '@paxakos/track-leadership';
import { decoratedSimulation } from './decorated/decorated-simulation.ts';
import { lists } from './decorated/workloads/lists.ts';
import { ticks } from './decorated/workloads/ticks.ts';
import { transactions } from './decorated/workloads/transactions.ts';

const ofWorkload = async (workload: typeof ticks, seeds: number): Promise<CampaignOptions> => ({
  ...(await decoratedSimulation(workload)),
  nodes: 3,
  seeds,
});

/** Campaigns that each stress one feature. `npm run verify` runs them on the real code, and `npm run mutants` uses them to detect bugs. */
export const variantCampaigns: Readonly<Record<string, () => CampaignOptions | Promise<CampaignOptions>>> = {
  sessions: () => ({ sessions: 'lasting', seeds: 3 }),
  'expiring sessions': () => ({ sessions: 'expiring', nodes: 3, unchecked: ['memory'], from: 2, seeds: 2 }),
  delegation: () => ({ decorate: (builder) => builder.with(trackLeadership()).with(delegation()), seeds: 10 }),
  schedules: () => ofWorkload(ticks, 40),
  transactions: () => ofWorkload(transactions, 10),
  lists: () => ofWorkload(lists, 10),
};
