import type { Format, Status } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import type { NodeView } from './detector-terms.ts';

/** The times that depend on the options, in milliseconds. */
export interface GivenTimes {
  readonly intervalMs: () => number;
  readonly answerMs: () => number;
}

/** The statuses in which every append fails. */
const unable: ReadonlySet<Status> = new Set(['disoriented', 'outdated', 'failed']);

/**
 * Returns the failure detector's view of this node. Each property is a getter, so that a step of the detector computes only the values that it reads.
 */
export function viewOf(host: InternalHost, format: Format, times: GivenTimes): NodeView {
  const { isBidding, mandate, node, openRounds, pace } = host;
  return {
    id: node.id,
    get intervalMs() {
      return times.intervalMs();
    },
    get answerMs() {
      return times.answerMs();
    },
    get commitMs() {
      return pace.roundMs;
    },
    get leader() {
      return node.leader;
    },
    get committed() {
      return node.committed;
    },
    get hasMandate() {
      return mandate() !== undefined;
    },
    get isLeading() {
      return node.status === 'leading';
    },
    get isBidding() {
      return isBidding();
    },
    get isNew() {
      return host.promised === undefined && node.committed === 0;
    },
    get mayAsk() {
      const isMember = node.participation.type !== 'passive' || node.members.all.some(({ id }) => id === node.id);
      return isMember && node.status !== 'failed';
    },
    get mayAppend() {
      if (node.participation.type === 'passive' || unable.has(node.status)) return false;
      return this.latestVoters.some(({ id }) => id === node.id);
    },
    get voters() {
      return openRounds().clusters.findLast(({ from }) => from <= node.committed + 1)?.members ?? [];
    },
    get latestVoters() {
      return openRounds().clusters.at(-1)?.members ?? [];
    },
    mayLackDecoration: (member) => format.readBy(member) === 1,
  };
}
