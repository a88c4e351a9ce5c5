import type { NodeId } from '@paxakos/core/contracts';
import type { Weather } from '../engine/simulated-network.ts';
import { isMajority, type Voters } from '../observe/membership-model.ts';
import type { Host } from './host.ts';
import type { SimulatedEnvironment } from './simulated-environment.ts';

/** A link or a disk must transfer at least this many bytes per ms to count as healthy. In most runs, clients write far less. */
const healthyBytesPerMs = 100;

/** The parts of the world that this class uses. */
interface SurveyedWorld extends SimulatedEnvironment {
  readonly hosts: readonly Host[];
  readonly duplicates: { readonly processes: readonly Host[] };
}

/**
 * Determines how long nodes and the links between them have been healthy, and whether the healthy nodes are a majority. `look`
 * must be called often, because a fault that begins and ends between two calls goes unnoticed.
 */
export class HealthyMajority {
  readonly #world: SurveyedWorld;
  /** The time at which each healthy node, and each healthy link between two nodes, became healthy. */
  #since: ReadonlyMap<string, number> = new Map();
  #healthy: readonly Host[] = [];

  constructor(world: SurveyedWorld) {
    this.#world = world;
  }

  look(): void {
    const { duplicates, hosts, network, scheduler } = this.#world;
    const healthy = hosts.filter((host) => isHealthy(host) && !duplicates.processes.some(({ id }) => id === host.id));
    const since = new Map<string, number>();
    const note = (name: string): void => void since.set(name, this.#since.get(name) ?? scheduler.now);
    const isLinked = (from: Host, to: Host): boolean => network.carries(from.id, to.id, healthyBytesPerMs);
    healthy.forEach((host, index) => {
      note(nameOf(host));
      if (!isFair(network.weather)) return;
      for (const other of healthy.slice(0, index))
        if (isLinked(host, other) && isLinked(other, host)) note(pairOf(host, other));
    });
    this.#healthy = healthy;
    this.#since = since;
  }

  /**
   * Returns the ids of nodes that have been healthy and connected to each other for at least `forMs`, and that form a majority of every
   * cluster that governs the next rounds. Returns `undefined` if there are no such nodes.
   */
  find(forMs: number): readonly NodeId[] | undefined {
    const clusters = this.#clusters();
    if (clusters.length === 0) return undefined;
    const from = this.#world.scheduler.now - forMs;
    const isSteady = (name: string): boolean => (this.#since.get(name) ?? Number.POSITIVE_INFINITY) <= from;
    const extend = (chosen: readonly Host[], rest: readonly Host[]): readonly Host[] | undefined => {
      const canLead = chosen.some((host) => this.#canLead(host) && clusters.some((voters) => voters.has(host.id)));
      if (canLead && clusters.every((voters) => isMajority(votesOf(chosen, voters), voters))) return chosen;
      for (const [index, host] of rest.entries()) {
        const linked = rest.slice(index + 1).filter((other) => isSteady(pairOf(other, host)));
        const found = extend([...chosen, host], linked);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const steady = this.#healthy.filter((host) => isSteady(nameOf(host)));
    return extend([], steady)?.map(({ id }) => id);
  }

  /** A node that needs a snapshot still votes, but cannot lead. Without a decoration that fetches one, it gets one only after the faults. */
  #canLead({ isStranded }: Host): boolean {
    return !isStranded || !this.#world.checked.operatorInstallsSnapshots;
  }

  /** Returns the voters of every cluster that governs the next rounds. */
  #clusters(): readonly Voters[] {
    const { model } = this.#world.log;
    if (model === undefined) return [];
    const clusters = new Set([model.nextVoters]);
    for (let round = model.applied + 1; round <= model.reach; round += 1) clusters.add(model.votersOf(round) as Voters);
    return [...clusters];
  }
}

function nameOf({ id, life }: Host): string {
  return `${id} ${life?.ordinal}`;
}

/** Returns a name for the link between two nodes. `later` must come after `earlier` in the list of all nodes. */
function pairOf(later: Host, earlier: Host): string {
  return `${nameOf(earlier)} and ${nameOf(later)}`;
}

function votesOf(hosts: readonly Host[], voters: Voters): number {
  return hosts.filter(({ id, incarnation }) => incarnation !== undefined && voters.get(id) === incarnation).length;
}

/** Returns true if a node is running with its data and state intact, and its clock, disk and voter hook all work. */
function isHealthy({ disk, isContested, life, node, voter }: Host): boolean {
  if (life === undefined || node === undefined || life.isPaused || life.entryMs > 1 || isContested) return false;
  const { bytesPerMs = Number.POSITIVE_INFINITY, fails, isFull, isHung, slowness } = disk.faults;
  const isDiskHealthy = !isFull && !isHung && fails === undefined && slowness <= 10 && bytesPerMs >= healthyBytesPerMs;
  const isClockHealthy = life.rate > 0.7 && life.rate < 1.4;
  const isAgreeing = voter.dissent === 0 && !voter.refusesAll;
  const hasState = ['leading', 'following', 'lagging', 'cutOff'].includes(node.status);
  return isDiskHealthy && isClockHealthy && isAgreeing && hasState && node.participation.type === 'active';
}

/** Returns true if the network is fast and loses nothing. This is realistic: a real bus loses nothing while its connections stay up. */
function isFair({ jitterMs, latencyMs, loss }: Weather): boolean {
  return latencyMs + jitterMs <= 100 && loss === 0;
}
