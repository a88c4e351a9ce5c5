import type {
  AnyLogEntry,
  AppendFunction,
  AppendOptions,
  ClusterId,
  Commit,
  EventOfType,
  EventsOptions,
  IncarnationId,
  MemberChangeOptions,
  Members,
  NodeId,
  Participation,
  PaxakosEvent,
  PaxakosNode,
  ReadFunction,
  ReadOptions,
  RoundNum,
  Snapshot,
  SnapshotSource,
  Status,
  StorageStatus,
  Versions,
} from '../contracts/index.ts';
import { StoppedError } from '../contracts/index.ts';
import { checkedAppendOptions } from './append-queue.ts';
import type { NodeCore } from './node-core.ts';

/**
 * A running node, as an application or a decoration sees it. `append` and `read` belong to the highest layer below the caller.
 */
export class RunningNode implements PaxakosNode {
  readonly #core: NodeCore;
  readonly #append: AppendFunction;
  readonly #read: ReadFunction;

  constructor(core: NodeCore, append: AppendFunction, read: ReadFunction) {
    this.#core = core;
    this.#append = append;
    this.#read = read;
  }

  get id(): NodeId {
    return this.#core.options.id;
  }

  get incarnation(): IncarnationId {
    return this.#core.replica.view.incarnation;
  }

  get clusterId(): ClusterId | undefined {
    return this.#core.replica.view.clusterId;
  }

  get waitingFor(): readonly NodeId[] {
    return this.#core.replica.waitingFor;
  }

  get status(): Status {
    return this.#core.status;
  }

  get participation(): Participation {
    return this.#core.replica.view.participation;
  }

  get storageStatus(): StorageStatus {
    const { bytes, isSlow } = this.#core.replica.view.writes;
    return { isSlow, waitingBytes: bytes };
  }

  get round(): RoundNum {
    return this.#core.applier.round;
  }

  get committed(): RoundNum {
    return this.#core.replica.view.learner.committed;
  }

  get leader(): NodeId | undefined {
    return this.#core.replica.view.leader;
  }

  get members(): Members {
    return this.#core.members;
  }

  get versions(): Versions {
    return this.#core.versions;
  }

  get failure(): unknown {
    return this.#core.failure;
  }

  append(entry: AnyLogEntry, options: AppendOptions = {}): Promise<Commit<never>> {
    try {
      // The arguments are checked before any decoration runs. Otherwise, a decoration could let another node append an entry that
      // this node cannot apply.
      checkedAppendOptions(options);
      const type = (entry as AnyLogEntry | undefined)?.type;
      this.#core.applier.checkType(type);
      this.#core.versions.check(type);
    } catch (error) {
      return Promise.reject(error);
    }
    return this.#append(entry, options) as Promise<Commit<never>>;
  }

  async read<Result>(fn: (state: never, round: RoundNum) => Result, options: ReadOptions): Promise<Result> {
    return await this.#read(fn as (state: unknown, round: RoundNum) => Result, options);
  }

  events(options?: EventsOptions): AsyncIterableIterator<PaxakosEvent> {
    return this.#core.hub.stream(options);
  }

  on<Type extends PaxakosEvent['type']>(
    type: Type,
    listener: (event: EventOfType<PaxakosEvent, Type>) => void,
  ): () => void {
    return this.#core.hub.on(type, listener as (event: PaxakosEvent) => void);
  }

  takeSnapshot(): Promise<Snapshot> {
    // Deferred, so that no slice of entries is being applied when the snapshot is taken.
    return Promise.resolve().then(() => {
      if (this.#core.status === 'stopped') throw new StoppedError('takeSnapshot');
      return this.#core.snapshots.take();
    });
  }

  installSnapshot(snapshot: SnapshotSource): Promise<void> {
    return Promise.resolve().then(() => this.#core.snapshots.install(snapshot));
  }

  setConcurrency(rounds: number, options?: MemberChangeOptions): Promise<void> {
    return this.#core.members.setConcurrency(rounds, options);
  }

  eject(reason: unknown): Promise<void> {
    if (this.#core.status === 'stopped') return Promise.reject(new StoppedError('eject'));
    return this.#core.eject(reason);
  }

  forceActive(): Promise<void> {
    return Promise.resolve().then(() => this.#core.forceActive());
  }

  stop(): Promise<Snapshot | undefined> {
    return this.#core.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}
