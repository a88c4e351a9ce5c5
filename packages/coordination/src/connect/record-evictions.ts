import type { ClusterLink } from '@paxakos/link';
import { openerOf } from '../maps/maps.ts';
import { RecordSender } from '../recipe/record-sender.ts';

/** Sends the evictions that a client reports to the metrics of its member. */
export function recordEvictions(link: ClusterLink, maps: object): void {
  openerOf(maps)?.evictionRecorders?.push((map, count) =>
    RecordSender.of(link).add('counter', 'map_evictions_total', count, map),
  );
}
