import type { NodeId } from '@paxakos/core/contracts';
import type { NodeStatus } from '../answers.ts';

/** Says which members hear each other directly. A member that passes messages on for others may be the next one to stop. */
export class ContactGraph {
  readonly #reports: ReadonlyMap<NodeId, NodeStatus>;
  readonly #lackingAddress: readonly NodeId[];

  constructor(reports: ReadonlyMap<NodeId, NodeStatus>, lackingAddress: readonly NodeId[]) {
    this.#reports = reports;
    this.#lackingAddress = lackingAddress;
  }

  /** Returns those of `others` with which `id` has no contact. */
  apartFrom(id: NodeId, others: readonly NodeId[]): readonly NodeId[] {
    return others.filter((other) => other !== id && this.#areApart(id, other));
  }

  /** Returns the members whose contact with each other is only assumed, because none of them has reported. */
  unchecked(ids: readonly NodeId[]): readonly NodeId[] {
    const unreported = ids.filter((id) => !this.#reports.has(id));
    return unreported.length > 1 ? unreported : [];
  }

  /** Returns the size of a group in which all hear each other. The greedy choice may miss the largest one, which errs on the safe side. */
  groupSize(ids: readonly NodeId[]): number {
    const lacking = ids.map((id) => ({ id, apart: this.apartFrom(id, ids) })).filter(({ apart }) => apart.length > 0);
    const [best] = lacking.sort((a, b) => a.apart.length - b.apart.length);
    return best === undefined ? ids.length : this.groupSize(ids.filter((id) => !best.apart.includes(id)));
  }

  #areApart(a: NodeId, b: NodeId): boolean {
    const [ofA, ofB] = [this.#reports.get(a), this.#reports.get(b)];
    if (ofA === undefined && ofB === undefined) return [a, b].every((id) => this.#lackingAddress.includes(id));
    return misses(ofA, b) || misses(ofB, a);
  }
}

function misses(report: NodeStatus | undefined, id: NodeId): boolean {
  if (report === undefined) return false;
  if (report.hears !== undefined) return !report.hears.includes(id);
  // An older release names the silent voters only in a text.
  return report.problems.some(({ message }) =>
    /no answer from (.*?) for \d/.exec(message)?.[1]?.split(', ').includes(id),
  );
}
