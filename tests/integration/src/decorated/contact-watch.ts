// Contact: if a node has just heard from a majority, it does not report that it is cut off. After the faults, no member reports
// that it is cut off.
import type { DecorationWatch, WatchedNode } from './decoration-watch.ts';

/**
 * A node may report that it is cut off only after this time without an answer from a majority, in ms. It is just under half of
 * the interval of `heartbeats`.
 */
const searchMs = 149;

/** Checks the reports of the `heartbeats` decoration. */
export class ContactWatch implements DecorationWatch {
  begin({ node, context: { clock, count, id, reportViolation } }: WatchedNode): void {
    node.heartbeats.onChange((isCutOff) => {
      if (!isCutOff) return;
      count('a node finds itself cut off');
      const forMs = clock.now() - (node.heartbeats.lastAliveAt ?? Number.NEGATIVE_INFINITY);
      if (forMs < searchMs)
        reportViolation(`contact: ${id} reports that it is cut off, but a majority answered ${forMs} ms ago`);
    });
    node.on('apply', ({ entry }) => {
      if (entry?.type === 'beat') count('a heartbeat');
    });
  }

  unmetCondition(_: WatchedNode, members: readonly WatchedNode[]): string | undefined {
    const lost = members.find(({ node }) => node.heartbeats.isCutOff);
    return lost && `${lost.context.id} reports that it is cut off`;
  }
}
