import type { DrillView } from './drill-node.ts';

/** Returns the leader if all these nodes name the same one, and if that node is among them and leads. */
export function agreedLeader(views: readonly DrillView[]): string | undefined {
  const leading = views.find(({ status }) => status === 'leading')?.id;
  return views.every(({ leader }) => leader === leading) ? leading : undefined;
}
