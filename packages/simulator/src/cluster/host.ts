import type { Starting } from '@paxakos/core';
import { type AnyState, createNode, IdentityError, isPaxakosError } from '@paxakos/core';
import {
  type CoordNum,
  defineDecoration,
  type IdentityErrorCode,
  type PaxakosEvent,
  type PaxakosNode,
  type RoundNum,
  type Storage,
} from '@paxakos/core/contracts';
import { decodeImage } from '@paxakos/core/internal/formats';
import { volatileStorage } from '@paxakos/core/memory';
import { fsStorageOver } from '@paxakos/storage-fs/internal/file-system';
import type { Harm } from '../checkers/is-caused-by.ts';
import { Life } from '../engine/life.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import { type DiskCopy, SimulatedDisk, simulatedDirectory } from '../engine/simulated-disk.ts';
import { eventTypes } from '../observe/event-types.ts';
import type { Observation } from '../observe/observation.ts';
import { observedFactory } from '../observe/observed-factory.ts';
import { ObservedStorage } from '../observe/observed-storage.ts';
import { watchedFiles } from '../observe/watched-files.ts';
import { bytesOf } from './backup.ts';
import type { SimulatedEnvironment } from './simulated-environment.ts';
import { SimulatedVoter } from './simulated-voter.ts';
import { SnapshotArchive } from './snapshot-archive.ts';
import { StoredCommits } from './stored-commits.ts';

type ProcessStatus = 'down' | 'starting' | 'up' | 'stopping';

/** The delay before a failed node is restarted, in ms. */
const restartAfterMs = 400;

/** The parts of the world that its hosts use. */
export interface HostWorld extends SimulatedEnvironment {
  readonly clients: { ended(life: Life): void };
  readonly duplicates: { cleanUpAfter(ended: Host, code: IdentityErrorCode): void };
}

/** The machine that a node runs on. Its disk persists as processes come and go. */
export class Host {
  readonly id: string;
  readonly disk: SimulatedDisk;
  readonly isVolatile: boolean;
  readonly #world: HostWorld;
  readonly #diskName: string;
  readonly #random: SeededRandom;
  processStatus: ProcessStatus = 'down';
  life: Life | undefined;
  node: PaxakosNode | undefined;
  rate: number;
  /** The incarnation that the node would have after a restart. */
  incarnation: string | undefined;
  #isMemoryAtRisk = false;
  #isFlipped = false;
  /**
   * True if bits were flipped while the node was starting. The node may have read the data before the flip, so a successful start does not
   * prove that its disk is intact.
   */
  #isFlippedDuringStart = false;
  /** True if another process has voted, or may vote, under the same incarnation. The disk of this node may lack these votes. */
  isContested = false;
  /** The coordination number of the last vote that the disk has stored. */
  vote: CoordNum | undefined;
  /** True if the current life has voted. */
  hasVoted = false;
  readonly voter: SimulatedVoter;
  /** True if the node starts with code that does not handle every type of entry. */
  hasOldCode = false;
  /** True if the machine does not start any more. */
  isDead = false;
  /** The round that the node needed, but no peer retained, when the node was last stranded. */
  #lacks: RoundNum | undefined;
  #lives = 0;
  /** True if the node has ever lost its stored data. */
  hasForgotten = false;
  /** True if the node has not started since it lost its stored data. */
  #isEmpty = false;
  /** The final snapshot, taken at shutdown if the node has no durable storage. The node needs this snapshot to restart. */
  #final: Uint8Array | undefined;
  readonly #commits = new StoredCommits();
  readonly #archive: SnapshotArchive;

  constructor(world: HostWorld, id: string, diskName: string = id) {
    this.#world = world;
    this.id = id;
    this.#diskName = diskName;
    this.#random = world.random.fork(`node ${diskName}`);
    this.voter = new SimulatedVoter(this.#random);
    this.#archive = new SnapshotArchive(this.#random.fork('backups'));
    this.disk = new SimulatedDisk(world.scheduler, world.random.fork(`disk ${diskName}`));
    this.isVolatile = world.plan.volatile.includes(id);
    this.rate = world.plan.clockRates.get(id) ?? 1;
  }

  get hasStarted(): boolean {
    return this.#lives > 0;
  }

  /** True if bits of the disk have been flipped. They stay flipped until the disk is wiped. */
  get isFlipped(): boolean {
    return this.#isFlipped;
  }

  /** True if the disk is damaged, so that the node may lose its data at the next start. */
  get isMemoryAtRisk(): boolean {
    return this.#isMemoryAtRisk;
  }

  set isMemoryAtRisk(isMemoryAtRisk: boolean) {
    this.#isMemoryAtRisk = isMemoryAtRisk;
    if (!isMemoryAtRisk) return;
    this.#isFlipped = true;
    this.#isFlippedDuringStart = this.processStatus === 'starting';
    if (this.life !== undefined) this.#harmed(this.life, 'flip');
  }

  /**
   * True if no peer retains the entries that the node lacks. This is derived from `#lacks`, because a node emits `stranded` only once for each round.
   */
  get isStranded(): boolean {
    return this.#lacks !== undefined && (this.node?.round ?? 0) < this.#lacks;
  }

  /** Every round up to this one is committed, and the node will still know that after a restart. */
  get safelyCommitted(): RoundNum {
    return this.isMemoryAtRisk ? 0 : this.#commits.through;
  }

  /** Tracks what reaches the storage of the node, and passes each observation on to the world. */
  readonly #observe = (observation: Observation): void => {
    if ('life' in observation && observation.life.isAlive) this.#see(observation);
    this.#world.observe(observation);
  };

  #see(observation: Observation): void {
    this.#commits.see(observation);
    if (observation.type !== 'durable' && observation.type !== 'recovered') return;
    for (const record of observation.records) {
      if (record.type !== 'promise' && record.type !== 'accept') continue;
      this.vote = record.number;
      this.hasVoted ||= observation.type === 'durable';
    }
  }

  start(): void {
    const world = this.#world;
    if (this.processStatus !== 'down' || this.isDead || world.isOver) return;
    this.#lives += 1;
    const base = this.#random.below(1_000_000);
    const clock = { rate: this.rate, base, wallNow: world.wallClockOf(this.id) };
    const life = new Life(world.scheduler, this.id, this.#lives, clock, this.#diskName);
    if (this.hasOldCode) life.unknownType = world.newType;
    const starting = this.#starting();
    // If there is another cluster, a node with an empty disk needs the cluster id to find its own cluster.
    const clusterId = world.plan.namesCluster ? world.clusterId : undefined;
    this.life = life;
    this.processStatus = 'starting';
    this.#isFlippedDuringStart = false;
    this.hasVoted = false;
    this.#lacks = undefined;
    this.#observe({ type: 'started', life, as: starting.as });
    if (this.#isFlipped) this.#harmed(life, 'flip');
    if (starting.as === 'resume')
      this.#observe({ type: 'restored', life, image: decodeImage(starting.snapshot as Uint8Array) });
    if (starting.as === 'recover' && starting.snapshot !== undefined)
      this.#observe({ type: 'backupGiven', life, round: decodeImage(starting.snapshot as Uint8Array).round });
    const random = this.#random.fork(`application ${life.ordinal}`);
    const { application } = world.checked;
    const context = { id: this.id, random, worldMs: () => world.scheduler.now };
    const formatVersionMax = application.formatVersionMax?.(context);
    const release = application.release?.(context);
    if (release?.runsMs !== undefined) this.#redeploy(life, release.runsMs);
    const builder = createNode<AnyState>({
      id: this.id,
      members: this.#membersFor(starting),
      concurrency: world.plan.window,
      cluster: world.cluster,
      state: observedFactory(release?.state ?? world.factory, life, world.probe, this.#observe),
      communicator: world.communicator(life),
      storage: new ObservedStorage(this.#storage(life), life, this.#observe, this.#archive.add),
      clock: life,
      random: this.#random.fork(`life ${life.ordinal}`).next,
      starting,
      voter: this.voter,
      snapshotEveryBytes: world.plan.snapshotEveryBytes,
      tuning: { ...world.plan.tuning, ...world.checked.tuning },
      ...(release === undefined ? world.codeOf(this.hasOldCode) : { version: release.version }),
      ...(world.codec && { codec: world.codec }),
      ...(clusterId && { clusterId }),
      ...(formatVersionMax !== undefined && { formatVersionMax }),
    }).with(this.#observer(life));
    const decorated = application.decorate?.(builder as never, context) ?? builder;
    decorated.start().then(
      (node) => this.#started(life, node, random),
      (error: unknown) => this.#failedToStart(life, error),
    );
  }

  #redeploy(life: Life, afterMs: number): void {
    this.#world.scheduler.after(afterMs, () => {
      if (!life.isAlive || this.#world.isOver) return;
      // Postpone the restart of a node without a disk until the cluster is founded. Such a node restarts from the snapshot that `stop()` returns.
      // Before the founding, there is no such snapshot, so the node would lose its data. The planned faults follow the same rule.
      const wouldForget = this.isVolatile && !this.#world.log.isFoundedIn(this.#world.plan.founders);
      if (this.processStatus === 'starting' || wouldForget) this.#redeploy(life, restartAfterMs);
      else this.stop(0);
    });
  }

  #storage(life: Life): Storage {
    const { retain, segmentBytes } = this.#world.plan;
    if (this.isVolatile) return volatileStorage({ retain: retain.entries });
    const files = watchedFiles(this.disk.files(life), (code) => {
      if (code === 'EIO' || code === 'ENOSPC') this.#harmed(life, code);
    });
    return fsStorageOver(files, { directory: simulatedDirectory, segmentBytes, retain });
  }

  #harmed(life: Life, by: Harm): void {
    this.#world.observe({ type: 'harmed', life, by });
  }

  #starting(): Starting {
    const isFounder = this.#world.members.includes(this.id);
    const snapshot = this.#final;
    this.#final = undefined;
    const { backup } = this.#world;
    if (backup !== undefined) return { as: 'founder', snapshot: backup.bytes };
    if (snapshot !== undefined) return { as: 'resume', snapshot };
    const old = this.#isEmpty ? this.#archive.pick() : undefined;
    this.#isEmpty = false;
    if (old !== undefined) return { as: 'recover', snapshot: old };
    if (!isFounder) return { as: this.#random.chance(0.5) ? 'join' : 'recover' };
    // A sole founder has no peer to tell it that the cluster already exists. If it started as `founder`, it would found a second cluster.
    const isAlone = this.#world.plan.founders.length === 1;
    return { as: this.hasForgotten && (isAlone || this.#random.chance(0.7)) ? 'recover' : 'founder' };
  }

  /**
   * Returns the `members` option to start the node with. If the node is not founding the cluster, the option includes the current members,
   * because all founders may have left.
   */
  #membersFor({ as }: Starting): readonly { readonly id: string }[] {
    const { log, members } = this.#world;
    const present = as === 'founder' ? [] : (log.model?.members ?? []);
    return [...new Set([...members, ...present.map(({ id }) => id)])].map((id) => ({ id }));
  }

  #observer(life: Life) {
    const { observe } = this.#world;
    return defineDecoration()({
      name: 'simulation',
      install: ({ aroundRoute, node, onEvent }) => {
        aroundRoute((next) => ({
          begin(append, listener) {
            if (life.isAlive && append.value !== undefined) observe({ type: 'offered', life, entry: append.value });
            return next.begin(append, listener);
          },
        }));
        onEvent('init', () => {
          this.incarnation = node.incarnation;
          observe({ type: 'running', life, incarnation: node.incarnation });
          observe({ type: 'event', life, event: { type: 'activate', participation: node.participation } });
        });
        for (const type of eventTypes) {
          onEvent(type, (event: PaxakosEvent) => {
            if (!life.isAlive) return;
            observe({ type: 'event', life, event });
            if (event.type === 'stranded') this.#lacks = event.round;
            if (event.type === 'failure') this.#restartLater(life, event.error);
          });
        }
        return {};
      },
    });
  }

  #started(life: Life, node: PaxakosNode, random: SeededRandom): void {
    if (!life.isAlive) return;
    this.node = node;
    this.processStatus = 'up';
    if (!this.#isFlippedDuringStart) this.isMemoryAtRisk = false;
    this.#drive(life, node, random);
  }

  #drive(life: Life, node: PaxakosNode, random: SeededRandom): void {
    const context = this.#world.driveContext(life, random);
    try {
      this.#world.checked.application.drive?.(node as never, context);
    } catch (error) {
      context.reportViolation(String(error));
    }
  }

  #failedToStart(life: Life, error: unknown): void {
    if (!life.isAlive) return;
    const isDamaged =
      isPaxakosError(error, 'PAXAKOS_STORAGE_CORRUPT') || isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION');
    this.#world.note(`${this.id} cannot start: ${String(error)}`);
    this.#world.observe({ type: 'refused', life, what: 'start', error });
    if (isDamaged && !this.isMemoryAtRisk)
      this.#world.reportViolation('start', `${this.id} refuses its disk without a disk fault: ${String(error)}`);
    this.crash(false);
    if (isDamaged) {
      this.#world.count('a damaged disk is refused');
      this.forget();
    }
    this.#world.scheduler.after(restartAfterMs, () => this.start());
  }

  /** Restarts a failed node after a while, as an operator would. */
  #restartLater(life: Life, error: unknown): void {
    this.#world.scheduler.after(restartAfterMs, () => {
      if (this.life !== life || !life.isAlive) return;
      if (error instanceof IdentityError) return this.#world.duplicates.cleanUpAfter(this, error.code);
      this.crash(false);
      this.start();
    });
  }

  /** Ends the process immediately. With a power cut, data that was not synced may be lost. */
  crash(isPowerCut: boolean): void {
    const { life } = this;
    if (life === undefined || this.processStatus === 'down') return;
    this.#end('crash');
    this.disk.crash(isPowerCut);
    if (this.isVolatile) this.forget();
  }

  #end(how: 'crash' | 'stop'): void {
    const life = this.life as Life;
    life.end();
    this.node = undefined;
    this.processStatus = 'down';
    this.#world.observe({ type: 'ended', life, how });
    this.#world.clients.ended(life);
  }

  /** Deletes everything that the node has stored. */
  forget(): void {
    if (this.processStatus !== 'down') this.crash(true);
    this.disk.wipe();
    this.incarnation = undefined;
    this.isMemoryAtRisk = false;
    this.isContested = false;
    this.#isFlipped = false;
    this.#final = undefined;
    this.#commits.clear();
    this.hasForgotten = this.hasStarted;
    this.#isEmpty = true;
    this.#world.observe({ type: 'forgot', disk: this.#diskName });
  }

  /** Restarts the node with an earlier copy of its disk. */
  rollBack(copy: DiskCopy): void {
    this.crash(false);
    this.disk.restore(copy);
    this.#isEmpty = false;
    this.isContested = true;
    this.#commits.clear();
    this.#world.observe({ type: 'forgot', disk: this.#diskName });
    this.start();
  }

  /** Stops the node cleanly, and starts it again after `downMs`. */
  stop(downMs: number): void {
    const { life, node } = this;
    if (node === undefined || life === undefined || this.processStatus !== 'up') return;
    this.processStatus = 'stopping';
    const ended = (snapshot: Uint8Array | undefined): void => {
      if (!life.isAlive) return;
      const { incarnation } = this;
      this.#end('stop');
      this.disk.crash(false);
      if (this.isVolatile && snapshot === undefined) this.forget();
      else if (this.isVolatile) {
        this.#final = snapshot;
        this.incarnation = incarnation;
      }
      this.#world.scheduler.after(downMs, () => this.start());
    };
    const stopped = async (): Promise<Uint8Array | undefined> => {
      const snapshot = await node.stop();
      return this.isVolatile && snapshot !== undefined ? await bytesOf(snapshot) : undefined;
    };
    stopped().then(ended, (error: unknown) => {
      this.#cannotStop(life, error);
      ended(undefined);
    });
  }

  /**
   * Reports that the node could not stop. The storage may have answered too late, because its disk hung or was slow, or because the node's
   * clock was out of step with the disk's.
   */
  #cannotStop(life: Life, error: unknown): void {
    const { bytesPerMs, isHung, slowness, syncMs } = this.disk.faults;
    if (isHung || slowness > 1 || syncMs > 0 || bytesPerMs !== undefined || life.isDisturbed)
      this.#harmed(life, 'hang');
    this.#world.observe({ type: 'refused', life, what: 'stop', error });
  }
}
