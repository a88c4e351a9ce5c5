import type { WorkloadRandom } from '@paxakos/simulator';
import type { Workload } from './workload.ts';
import { appendOrder } from './workloads/append-order.ts';
import { clientAppends } from './workloads/client-appends.ts';
import { counters } from './workloads/counters.ts';
import { gaps } from './workloads/gaps.ts';
import { graces } from './workloads/graces.ts';
import { jobGroups } from './workloads/job-groups.ts';
import { jobs } from './workloads/jobs.ts';
import { keyExpiry } from './workloads/key-expiry.ts';
import { leases } from './workloads/leases.ts';
import { lists } from './workloads/lists.ts';
import { mapChanges } from './workloads/map-changes.ts';
import { mapLimits } from './workloads/map-limits.ts';
import { mapWatches } from './workloads/map-watches.ts';
import { presenceGroups } from './workloads/presence-groups.ts';
import { queries } from './workloads/queries.ts';
import { ranges } from './workloads/ranges.ts';
import { revocations } from './workloads/revocations.ts';
import { terms } from './workloads/terms.ts';
import { ticks } from './workloads/ticks.ts';
import { transactions } from './workloads/transactions.ts';

/** All workloads. Several of them run at once, so about one call a second for each participant is enough. */
export const allWorkloads: readonly Workload[] = [
  gaps,
  leases,
  terms,
  revocations,
  ticks,
  mapChanges,
  transactions,
  keyExpiry,
  mapWatches,
  clientAppends,
  presenceGroups,
  counters,
  ranges,
  graces,
  mapLimits,
  queries,
  jobs,
  lists,
  appendOrder,
  jobGroups,
];

/** Returns the workloads of one run. In a crowd, they disturb one another. A few alone leave the quiet in which timers and gaps show. */
export function someWorkloads(random: WorkloadRandom): readonly Workload[] {
  const share = random.pick([0.2, 0.2, 0.3, 0.5, 1]);
  const certain = random.pick(allWorkloads);
  return allWorkloads.filter((workload) => workload === certain || random.chance(share));
}

/** The `maps` option of members and clients. */
export const workloadMaps: Readonly<Record<string, true>> = Object.fromEntries(
  allWorkloads.flatMap(({ maps = [] }) => maps.map((name) => [name, true])),
);
