import type { NodeId } from '@paxakos/core/contracts';
import { heardMs } from './detector-times.ts';
import { type Probe, probesCounted } from './probe-message.ts';

interface Peer {
  /** The last probe, and the time at which it arrived. */
  readonly probe: Probe;
  readonly at: number;
  /** Bit `n` is set if the probe with the number `probe.number - n` has not arrived. */
  readonly gaps: number;
}

/** How the links of a node compare with those of the others. A *loss* is the number of lost probes of a link, in both directions together. */
export interface Comparison {
  /**
   * This node's loss on the way to a majority: the worst loss among the best links that are enough to reach one. `undefined` if no other voter sends
   * probes.
   */
  readonly own: number | undefined;
  /** Like `own`, but a link over which no probe arrives counts as losing all probes. In `own`, it counts like the worst measured link. */
  readonly ownMax: number;
  /** The other voter that reaches a majority with the least loss; `undefined` if no other voter is known to reach a majority. */
  readonly best: { readonly id: NodeId; readonly loss: number } | undefined;
  /** The loss of the best link between any two voters; `undefined` if no link is measured. */
  readonly least: number | undefined;
}

function bitsIn(value: number): number {
  let count = 0;
  for (let rest = value; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/** Counts the probes that this node has missed, and keeps what the other voters have counted. */
export class LinkLosses {
  readonly #peers = new Map<NodeId, Peer>();

  note(from: NodeId, probe: Probe, at: number): void {
    const known = this.#peers.get(from);
    // A much lower number means that the sender has restarted, so its history is discarded.
    const peer = known !== undefined && probe.number > known.probe.number - probesCounted ? known : undefined;
    const ahead = probe.number - (peer?.probe.number ?? 0);
    if (ahead > 0) {
      const gaps = ahead < probesCounted ? ((peer?.gaps ?? 0) << ahead) | ((1 << ahead) - 2) : ~1;
      this.#peers.set(from, { probe, at, gaps });
    } else if (peer !== undefined) this.#peers.set(from, { ...peer, gaps: peer.gaps & ~(1 << -ahead) });
  }

  has(id: NodeId): boolean {
    return this.#peers.has(id);
  }

  /** Returns, for each voter that was heard recently, how many of its last probes have not arrived. Also forgets the nodes that no longer vote. */
  count(voters: readonly NodeId[], now: number): ReadonlyMap<NodeId, number> {
    const lost = new Map<NodeId, number>();
    for (const [id, { at, gaps }] of this.#peers) {
      if (!voters.includes(id)) this.#peers.delete(id);
      else if (now <= at + heardMs) lost.set(id, bitsIn(gaps));
    }
    return lost;
  }

  /** Compares this node's links with those of the other voters. `lost` is the result of `count`. */
  compare(self: NodeId, voters: readonly NodeId[], lost: ReadonlyMap<NodeId, number>): Comparison {
    const lostAt = (to: NodeId, from: NodeId): number | undefined =>
      to === self ? lost.get(from) : lost.has(to) ? this.#peers.get(to)?.probe.lost.get(from) : undefined;
    const linksOf = (id: NodeId, unknown: number): number[] =>
      voters
        .filter((other) => other !== id)
        .map((other) => (lostAt(id, other) ?? Number.NaN) + (lostAt(other, id) ?? Number.NaN))
        .map((loss) => (Number.isNaN(loss) ? unknown : loss))
        .sort((a, b) => a - b);
    const needed = Math.floor(voters.length / 2) - 1;
    // Silence is no proof of loss, because probes can wait behind a large entry. So a silent link counts as the worst measured one.
    const worst = Math.max(...[...lost].map(([id, count]) => count + (lostAt(id, self) ?? 0)));
    const unknown = probesCounted * 2;
    const [best] = [...lost.keys()]
      .map((id) => ({ id, loss: linksOf(id, unknown)[needed] ?? unknown }))
      .filter(({ loss }) => loss < unknown)
      .sort((a, b) => a.loss - b.loss);
    const least = Math.min(...voters.flatMap((id) => linksOf(id, unknown)));
    const own = lost.size === 0 ? undefined : linksOf(self, worst)[needed];
    return { own, ownMax: linksOf(self, unknown)[needed] ?? 0, best, least: least < unknown ? least : undefined };
  }
}
