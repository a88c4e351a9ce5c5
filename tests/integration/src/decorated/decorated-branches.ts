import { branches } from '@paxakos/simulator';
import { allWorkloads } from './all-workloads.ts';

/** Branches of the coverage that these campaigns do not reach. They need a simulated operator, or the plain testbed. */
const others: readonly string[] = [
  'the operator installs a snapshot on a node that needs one',
  'a snapshot of megabytes is stored',
];

/** Branches that the decorations add to the coverage. A campaign with all decorations must reach each of them. */
const ofDecorations: readonly string[] = [
  'read: lease',
  'read: laxLease',
  'a lease read is served',
  'a lease read is refused',
  'catchUp installs a fetched snapshot',
  'an append is delegated',
  'a node handles an append for another node',
  'a heartbeat',
  'message: lead',
  'message: support',
  'a node finds itself cut off',
  'ensureLeadership makes a node the leader',
  'states are compared',
  'the leadership is transferred',
  'a transfer fails',
  'a repeated append succeeds',
  'skipped: a repeated ticket',
];

/** All branches and faults that a campaign with all decorations must reach. */
export const decoratedBranches: readonly string[] = [
  ...branches.filter((branch) => !others.includes(branch)),
  ...ofDecorations,
  ...allWorkloads.flatMap((workload) => workload.branches),
];
