import type { NodeId } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { showText } from '@paxakos/settings';
import type { Hello } from './hello.ts';

/** The maximum number of peers whose hellos are remembered, because a stranger can invent ids. */
const peersMax = 256;
/**
 * The interval at which the wrong settings of connected peers are reported again, in milliseconds. `TroubleReporter` considers such a problem solved
 * if the report does not recur.
 */
const renewMs = 5_000;
/**
 * If a peer's hello names another port than this node dials, and the peer stays unreachable for this many milliseconds, its address is reported as
 * wrong.
 */
const wrongPortMs = 2_000;

const addressRemedy = 'give each node its own address, and the same one on all nodes';

/** The node whose peers are reported. */
export interface PeerReportsParts {
  readonly self: NodeId;
  readonly cluster: string;
  readonly trouble: TroubleReporter;
  readonly isUp: (peer: NodeId) => boolean;
  /** Sends another hello to a peer, if this node is connected to it. */
  greetAgain(peer: NodeId): void;
}

/** Records that a node was expected at another node's address. The record expires, because the address may be corrected while all nodes run. */
interface MixUp {
  readonly id: NodeId;
  readonly at: number;
}

interface PeerProblems {
  /** The name of the peer's cluster, if it differs. */
  cluster?: string | undefined;
  /** The node that listens at the address of the peer. */
  occupant?: MixUp;
  /** The node that the peer expects at the endpoint of this node. */
  expects?: MixUp;
  /** The endpoint that the peer named in its last hello, and when that hello arrived. Set only if this node could not reach the peer at that time. */
  unreached?: { readonly endpoint: string; readonly at: number } | undefined;
}

/**
 * Reports the problems of each peer, from the events of its connection and from hellos. ZeroMQ connects to any process that listens, so only hellos
 * reveal a wrong node or cluster.
 */
export class PeerReports {
  readonly #parts: PeerReportsParts;
  readonly #problems = new Map<NodeId, PeerProblems>();
  readonly #renewal = setInterval(() => this.#renew(), renewMs).unref();

  constructor(parts: PeerReportsParts) {
    this.#parts = parts;
  }

  /**
   * If `peer` has recently connected to this node but expected another node here, returns the id of that node. Otherwise, returns an empty string.
   */
  mistakenBy(peer: NodeId): NodeId {
    return recent(this.#problems.get(peer)?.expects) ?? '';
  }

  noteHello({ cluster, from, to, endpoint, mistakenFor }: Hello): void {
    const { self, isUp, trouble } = this.#parts;
    const problems = this.#problemsOf(from);
    const at = performance.now();
    problems.unreached = isUp(from) ? undefined : { endpoint, at };
    problems.cluster = cluster === this.#parts.cluster ? undefined : cluster;
    if (to !== self) {
      // Limit the rate of replies. Otherwise, two nodes with wrong addresses for each other would exchange hellos forever.
      const isDue = recent(problems.expects, renewMs / 2) === undefined;
      problems.expects = { id: to, at };
      if (isDue) this.#parts.greetAgain(from);
    }
    if (mistakenFor !== '') {
      this.#problemsOf(mistakenFor).occupant = { id: from, at };
      this.#report(mistakenFor);
    }
    if (!this.#report(from) && isUp(from)) trouble.reconnected(from);
  }

  noteUp(peer: NodeId): void {
    const problems = this.#problems.get(peer);
    if (problems !== undefined) problems.unreached = undefined;
    if (!this.#report(peer)) this.#parts.trouble.reconnected(peer);
  }

  /** Forgets the hellos of a peer that has stopped or moved. */
  forget(peer: NodeId): void {
    this.#problems.delete(peer);
  }

  /** Reports that a peer cannot be reached at `dialled`. */
  noteDown(peer: NodeId, dialled: string, reason: string, isRefusal: boolean): void {
    const { endpoint = dialled, at = 0 } = this.#problems.get(peer)?.unreached ?? {};
    const isWrongPort = !isRefusal && performance.now() - at >= wrongPortMs && portOf(endpoint) !== portOf(dialled);
    const wrongPort = `${showText(peer)} listens at ${showText(endpoint)}, but this node expects it at ${showText(dialled)}: ${addressRemedy}`;
    this.#parts.trouble.disconnected(peer, isWrongPort ? wrongPort : reason, { isRefusal: isRefusal || isWrongPort });
  }

  close(): void {
    clearInterval(this.#renewal);
  }

  #problemsOf(peer: NodeId): PeerProblems {
    const problems = this.#problems.getOrInsert(peer, {});
    if (this.#problems.size > peersMax) this.#problems.delete(this.#problems.keys().next().value as NodeId);
    return problems;
  }

  /** Reports what is wrong with a peer. Returns false if nothing is. */
  #report(peer: NodeId): boolean {
    const problems = this.#problems.get(peer) ?? {};
    const [expected, occupant] = [recent(problems.expects), recent(problems.occupant)];
    const reasons: string[] = [];
    if (problems.cluster !== undefined) {
      const names = `${showText(peer)} has ${showText(problems.cluster)}, and this node has ${showText(this.#parts.cluster)}`;
      reasons.push(
        `the two nodes belong to clusters with different names (${names}): give all nodes the same cluster option`,
      );
    }
    if (expected !== undefined)
      reasons.push(`${showText(peer)} expects ${showText(expected)} at the address of this node: ${addressRemedy}`);
    if (occupant !== undefined) reasons.push(`its address belongs to ${showText(occupant)}: ${addressRemedy}`);
    for (const reason of reasons) this.#parts.trouble.refused(peer, reason);
    return reasons.length > 0;
  }

  #renew(): void {
    for (const [peer, { occupant }] of this.#problems) {
      if (!this.#parts.isUp(peer)) continue;
      this.#report(peer);
      // Another node was found at this peer's address. Send another hello: if that node still listens there, its reply keeps `occupant` from
      // expiring.
      if (recent(occupant) !== undefined) this.#parts.greetAgain(peer);
    }
  }
}

function recent(mixUp: MixUp | undefined, ageMsMax = 2 * renewMs): NodeId | undefined {
  return mixUp !== undefined && performance.now() - mixUp.at < ageMsMax ? mixUp.id : undefined;
}

function portOf(endpoint: string): string | undefined {
  return /^tcp:.*:(\d+)$/.exec(endpoint)?.[1];
}
