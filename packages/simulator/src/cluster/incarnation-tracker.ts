import type { NodeId, RoundNum } from '@paxakos/core/contracts';
import { isMajority, type Voters } from '../observe/membership-model.ts';
import type { Host } from './host.ts';
import type { SimulatedEnvironment } from './simulated-environment.ts';

/** The parts of the world that the tracker uses. */
interface TrackedWorld extends SimulatedEnvironment {
  readonly hosts: readonly Host[];
  readonly duplicates: { readonly processes: readonly Host[] };
  host(id: NodeId): Host;
}

/**
 * Determines whether enough voters are intact. A voter is intact if it still has the data of the incarnation recorded for it in the log. A
 * cluster cannot continue without a majority of intact voters, so faults must spare a majority.
 */
export class IncarnationTracker {
  readonly #world: TrackedWorld;
  /** The nodes that are being removed, or whose removal may have succeeded. */
  readonly #leaving: NodeId[] = [];
  /** The learners that an entry of the application may turn into voters. Unlike `promote`, such an entry does not check that they still run. */
  readonly #admitted = new Set<NodeId>();

  constructor(world: TrackedWorld) {
    this.#world = world;
  }

  /** Returns whether a node may lose its data now. */
  mayLose(host: Host): boolean {
    const { hosts, log, plan } = this.#world;
    if (!host.hasStarted) return false;
    // If a founder loses its data while the founders agree on the initial configuration, they may never agree. The cluster could then never be
    // founded.
    if (!log.isFoundedIn(plan.founders)) return false;
    let safe = 0;
    for (const other of hosts) if (other !== host) safe = Math.max(safe, other.safelyCommitted);
    return this.#isIntact(safe, host) && this.#hasFuture(host);
  }

  /**
   * Records that nodes are about to be removed. Returns `undefined` if they must stay for now. Otherwise, returns a function that the
   * caller must invoke after removing the nodes or deciding not to try.
   */
  beginRemoval(ids: readonly NodeId[]): (() => void) | undefined {
    const isNeeded = this.#intactAmong(this.#nextVoters, undefined).some((id) => ids.includes(id));
    this.#leaving.push(...ids);
    const end = (): void => {
      for (const id of ids) this.#leaving.splice(this.#leaving.indexOf(id), 1);
    };
    if (!isNeeded || this.#hasFuture(undefined)) return end;
    end();
    return undefined;
  }

  /**
   * Records that the application is about to make a node a voter. Returns false if the node is a learner that has lost its data, and the cluster
   * would then lack an intact majority.
   */
  beginAdmission(id: NodeId): boolean {
    const isLearner = this.#world.log.model?.members.some((member) => member.id === id && member.votes === false);
    if (isLearner !== true || this.#admitted.has(id)) return true;
    const hadFuture = this.#hasFuture(undefined);
    this.#admitted.add(id);
    if (!hadFuture || this.#hasFuture(undefined)) return true;
    this.#admitted.delete(id);
    return false;
  }

  /** True if the cluster can continue. */
  get isHealable(): boolean {
    let known = 0;
    for (const { node, safelyCommitted } of this.#world.hosts)
      known = Math.max(known, node?.committed ?? 0, safelyCommitted);
    return this.#isIntact(known, undefined);
  }

  /**
   * Returns true if these nodes can commit on their own: they are a majority of intact voters in each round that none of them has stored as
   * committed.
   */
  canCommit(hosts: readonly Host[]): boolean {
    const ids = hosts.map(({ id }) => id);
    if (!this.#world.log.isFoundedIn(this.#world.plan.founders)) return false;
    return this.#votersAfter(Math.max(0, ...hosts.map(({ safelyCommitted }) => safelyCommitted))).every((voters) =>
      isMajority(this.#intactAmong(voters, undefined).filter((id) => ids.includes(id)).length, voters),
    );
  }

  get #nextVoters(): Voters {
    return this.#world.log.model?.nextVoters ?? new Map();
  }

  /** Returns true if each round after `safe` would still have a majority of intact voters if the node `without` lost its data. */
  #isIntact(safe: RoundNum, without: Host | undefined): boolean {
    return this.#votersAfter(safe).every((voters) => isMajority(this.#intactAmong(voters, without).length, voters));
  }

  #votersAfter(safe: RoundNum): readonly Voters[] {
    const { model } = this.#world.log;
    if (model === undefined) return [];
    const clusters = new Set([model.nextVoters]);
    for (let round = safe + 1; round <= model.reach; round += 1) clusters.add(model.votersOf(round) as Voters);
    return [...clusters];
  }

  /**
   * Returns true if the cluster can continue, regardless of which pending membership changes succeed. The intact voters that
   * remain members must outnumber the present and future voters that have lost their data. A node that is being removed does not
   * count as remaining.
   */
  #hasFuture(without: Host | undefined): boolean {
    const next = this.#nextVoters;
    const intact = this.#intactAmong(next, without);
    const named = (this.#world.log.model?.members ?? []).filter(
      ({ id, votes }) => votes !== false || this.#admitted.has(id),
    );
    const lost = named.filter(({ id }) => {
      const host = this.#world.host(id);
      return !next.has(id) && (host === without || host.isMemoryAtRisk || host.isContested || host.hasForgotten);
    });
    // Count only current members. A removed member may still vote, but it stops once the log has recorded the incarnations of a majority of the
    // current voting members.
    const staying = intact.filter((voter) => named.some(({ id }) => id === voter) && !this.#leaving.includes(voter));
    const dead = next.size - intact.length + lost.length;
    // A count of 0 on both sides means that all voters are intact, but are being removed. That is safe, because the last voter cannot leave the
    // cluster.
    return staying.length > dead || staying.length + dead === 0;
  }

  /** Returns the voters that still have the incarnation recorded in the log, and whose data is not at risk. */
  #intactAmong(voters: Voters, without: Host | undefined): readonly NodeId[] {
    return [...voters].flatMap(([id, incarnation]) => {
      const { duplicates, hosts } = this.#world;
      const owner = [...hosts, ...duplicates.processes].find(
        (host) => host.id === id && host.incarnation === incarnation,
      );
      const isIntact = owner !== undefined && owner !== without && !owner.isMemoryAtRisk && !owner.isContested;
      return isIntact ? [id] : [];
    });
  }
}
