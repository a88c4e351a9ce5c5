import type { CoordNum, IdentityErrorCode, NodeId } from '@paxakos/core/contracts';
import { compareCoordNums } from '@paxakos/core/internal/protocol';
import { Host, type HostWorld } from '../cluster/host.ts';
import type { DuplicateKind } from './fault.ts';

interface Duplicate {
  readonly kind: DuplicateKind;
  readonly process: Host;
}

/**
 * For each kind of duplicate, the error codes that a process may end with. If a clone is running, a process may mistake the other process's
 * vote for one that its own disk has lost. It then reports a rolled-back disk.
 */
const codesOf: Readonly<Record<DuplicateKind, readonly string[]>> = {
  clone: ['PAXAKOS_CLONED', 'PAXAKOS_ROLLED_BACK'],
  second: ['PAXAKOS_OCCUPIED'],
};

/** The time that the duplicates of all founders (see `beginSet`) get to start and to hear from the running cluster, in simulated milliseconds. */
const answerMs = 500;

/** The parts of the world that duplicates of its nodes use. */
interface DuplicateWorld extends HostWorld {
  readonly hosts: readonly Host[];
  readonly incarnations: { mayLose(host: Host): boolean };
  host(id: NodeId): Host;
  replace(host: Host, by: Host): void;
}

/**
 * Duplicate processes, each using the id of a running node. The library must stop either the original or the duplicate, after which an
 * operator cleans up.
 */
export class DuplicateProcesses {
  readonly #world: DuplicateWorld;
  readonly #duplicates = new Map<NodeId, Duplicate>();
  #count = 0;
  /** The time by which the running cluster must have answered the processes that `beginSet` has started. Until then, no other fault begins. */
  #answeredAt = 0;

  constructor(world: DuplicateWorld) {
    this.#world = world;
  }

  /** The additional processes that are currently running. */
  get processes(): readonly Host[] {
    return [...this.#duplicates.values()].map(({ process }) => process);
  }

  /**
   * True while no other fault may happen. The members can detect a clone only if they can reach both processes. And the empty duplicates of all
   * founders (see `beginSet`) form their own cluster unless the running cluster answers them.
   */
  get needQuiet(): boolean {
    return (
      this.#world.scheduler.now < this.#answeredAt ||
      [...this.#duplicates.values()].some(({ kind }) => kind === 'clone')
    );
  }

  /** Starts another process with an empty disk for every founder. Returns false if that is not possible now. */
  beginSet(): boolean {
    const { log, plan, scheduler } = this.#world;
    const founders = plan.founders.map((id) => this.#world.host(id));
    const isReady = ({ id, node }: Host): boolean =>
      log.model?.isMember(id) === true && node?.participation.type === 'active' && !this.#duplicates.has(id);
    if (!founders.every(isReady) || !founders.every((host) => this.begin(host, 'second'))) return false;
    this.#answeredAt = scheduler.now + answerMs;
    return true;
  }

  /** Starts another process under the id of a node. Returns false if that is not possible now. */
  begin(host: Host, kind: DuplicateKind): boolean {
    const world = this.#world;
    if (this.#duplicates.has(host.id) || host.processStatus !== 'up') return false;
    if (kind === 'clone' && (host.isVolatile || host.isFlipped || !world.incarnations.mayLose(host))) return false;
    // With only one founder, there is no peer to tell the duplicate that the cluster already exists. And if two processes with the same id
    // take part in founding the cluster, they may bind the other founders to different foundings. Only an operator can resolve that.
    const { founders } = world.plan;
    if (kind === 'second' && (founders.length === 1 || !world.log.isFoundedIn(founders))) return false;
    this.#count += 1;
    const process = new Host(world, host.id, `${host.id}, ${kind} ${this.#count}`);
    this.#duplicates.set(host.id, { kind, process });
    world.observe({ type: 'conflicting', node: host.id, codes: codesOf[kind] });
    if (kind === 'clone') {
      process.disk.restore(host.disk.copy());
      host.isContested = true;
    }
    process.start();
    return true;
  }

  /**
   * Copies the disk of a node now, and restarts the node with this copy after `backMs`. Returns false if that is not possible.
   */
  rollBack(host: Host, backMs: number): boolean {
    const world = this.#world;
    if (host.processStatus !== 'up' || host.isVolatile || host.isFlipped) return false;
    const { vote } = host;
    const copy = host.disk.copy();
    world.scheduler.after(backMs, () => {
      if (world.isHealed || host.isFlipped || host.isContested || !this.#isSeen(host, vote)) return;
      world.observe({ type: 'conflicting', node: host.id, codes: ['PAXAKOS_ROLLED_BACK'] });
      world.note(`the disk of ${host.id} is rolled back by ${backMs} ms`);
      host.rollBack(copy);
    });
    return true;
  }

  /**
   * Returns true if a running peer has seen `host` cast a vote later than `before`. Only such a peer can tell `host`, after the restart,
   * that a vote is missing from its disk.
   */
  #isSeen(host: Host, before: CoordNum | undefined): boolean {
    const { vote } = host;
    if (vote === undefined || host.processStatus !== 'up' || !this.#world.incarnations.mayLose(host)) return false;
    const isNew = before === undefined || compareCoordNums(vote, before) > 0;
    const leader = this.#world.hosts.find(({ life }) => life?.isAlive === true && life.id === vote.life);
    return isNew && leader !== undefined && leader !== host && leader.processStatus === 'up';
  }

  /**
   * Handles a process that stopped with an `IdentityError`. Either its disk was rolled back and lost votes, or another process has the same
   * id. Afterwards, at most one disk per id remains in use.
   */
  cleanUpAfter(ended: Host, code: IdentityErrorCode): void {
    const world = this.#world;
    const host = world.host(ended.id);
    const duplicate = this.#duplicates.get(ended.id);
    if (duplicate === undefined) {
      if (code !== 'PAXAKOS_ROLLED_BACK') return this.#restart(host);
      world.count('fault: rollBack');
      return this.#reinstall(host);
    }
    world.count(`fault: ${duplicate.kind}`);
    if (duplicate.kind === 'clone') return this.#endClone(host, duplicate.process);
    this.#duplicates.delete(ended.id);
    ended.crash(false);
    // If the library has stopped the original process, the duplicate's machine becomes the machine of this node.
    if (ended === host) world.replace(host, duplicate.process);
  }

  #endClone(host: Host, clone: Host): void {
    this.#duplicates.delete(host.id);
    clone.crash(false);
    if (clone.hasVoted) return this.#reinstall(host);
    host.isContested = false;
    if (host.node?.status === 'failed') this.#restart(host);
  }

  #restart(host: Host): void {
    host.crash(false);
    host.start();
  }

  /** Restarts a node with an empty disk, because its old disk may be missing votes that its incarnation cast. */
  #reinstall(host: Host): void {
    host.forget();
    host.start();
  }

  /** Kills any clones that the library has not detected by the time the faults end, as an operator would. */
  endClones(): void {
    for (const [id, { kind, process }] of this.#duplicates)
      if (kind === 'clone') this.#endClone(this.#world.host(id), process);
  }
}
