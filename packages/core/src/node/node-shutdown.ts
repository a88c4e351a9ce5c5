import type {
  AnyLogEntry,
  AppendEffect,
  AppendError,
  Communicator,
  PaxakosEvent,
  Snapshot,
} from '../contracts/index.ts';
import { ShutDownError, StorageError } from '../contracts/index.ts';
import { endWithin } from '../plugin-kit/index.ts';
import type { Protocol } from '../protocol/index.ts';
import type { Appends } from './append/appends.ts';
import type { ReadQueue } from './append/read-queue.ts';
import type { Applier } from './apply/applier.ts';
import { closeAll } from './close-all.ts';
import { failureOf } from './failure-of.ts';
import type { ClusterSurvey } from './founding/cluster-survey.ts';
import type { MissingDecorations } from './health/missing-decorations.ts';
import type { MemberWaits } from './members/member-waits.ts';
import type { MovedNodes } from './members/moved-nodes.ts';
import type { NodeStatus } from './node-status.ts';
import type { Driver } from './runtime/driver.ts';
import type { EventHub } from './runtime/event-hub.ts';
import type { CheckedOptions } from './runtime/node-options.ts';
import type { StopHooks } from './runtime/stop-hooks.ts';
import type { Snapshots } from './snapshots/snapshots.ts';

/** The parts of a node that must end with it. */
export interface NodeShutdownParts {
  readonly options: CheckedOptions;
  readonly communicator: Communicator;
  readonly hub: EventHub<AnyLogEntry>;
  readonly protocol: Protocol;
  readonly driver: Driver;
  readonly applier: Applier;
  readonly appends: Appends;
  readonly readQueue: ReadQueue;
  readonly snapshots: Snapshots;
  readonly missing: MissingDecorations;
  readonly moved: MovedNodes;
  readonly survey: ClusterSurvey;
  readonly memberWaits: MemberWaits;
  readonly stopHooks: StopHooks;
  readonly nodeStatus: NodeStatus;
  emit(event: PaxakosEvent): void;
}

/** Ends a node: by `stop`, by a failure, or because its start has failed. A node that has failed must still be stopped, to close its bus and storage. */
export class NodeShutdown {
  /** The error with which the node has failed; `undefined` if it has not. */
  failure: unknown;
  readonly #core: NodeShutdownParts;
  /** The result of `stop`, which first lets the decorations prepare. */
  #stopping: Promise<Snapshot | undefined> | undefined;
  #stopped: Promise<Snapshot | undefined> | undefined;
  #isHung = false;

  constructor(core: NodeShutdownParts) {
    this.#core = core;
  }

  /** True once the decorations have prepared for the stop, and the node has begun to end. */
  get hasBegun(): boolean {
    return this.#stopped !== undefined;
  }

  stop(): Promise<Snapshot | undefined> {
    // Deferred, because a listener that `#stop` calls may itself call `stop`.
    const stop = (): Promise<Snapshot | undefined> => (this.#stopped ??= Promise.resolve().then(() => this.#stop()));
    const mustPrepare = this.#core.stopHooks.preparations.length > 0 && !this.#core.driver.halted;
    this.#stopping ??= mustPrepare ? this.#core.stopHooks.prepare(this.#core.options.clock).then(stop) : stop();
    return this.#stopping;
  }

  /** Stops the node permanently. It no longer votes or acknowledges anything. */
  fail(cause: unknown): void {
    if (this.failure !== undefined) return;
    const error = failureOf(cause);
    this.failure = error;
    if (this.#stopped !== undefined) return;
    this.#core.driver.halt();
    this.#core.moved.stop();
    this.#core.survey.stop();
    this.#core.missing.stop();
    this.#refuseCalls(error);
    this.#core.applier.failUnlearned(new ShutDownError('unknown', error));
    this.#core.memberWaits.shut((effect) => new ShutDownError(effect, error));
    this.#core.nodeStatus.end('failed');
    this.#core.emit({ type: 'failure', error });
  }

  /** Cleans up after a failed start. Nothing stays open. */
  async abandon(): Promise<void> {
    this.#stopped = Promise.resolve(undefined);
    this.#endDecorations();
    this.#refuseCalls();
    this.#halt();
    await closeAll([this.#core.communicator, this.#core.options.storage]).catch(() => {});
  }

  /** Ends all appends and linearizable reads, and refuses new ones. */
  #refuseCalls(cause?: unknown): void {
    const refusal = (effect: AppendEffect): AppendError => new ShutDownError(effect, cause);
    this.#core.appends.shut(refusal);
    this.#core.readQueue.shut(refusal('none'));
  }

  #endDecorations(): void {
    this.#core.stopHooks.end((error) => this.#core.emit({ type: 'hookError', hook: 'stop', error }));
  }

  async #stop(): Promise<Snapshot | undefined> {
    const failed = this.#core.nodeStatus.current === 'failed';
    this.#endDecorations();
    this.#core.snapshots.hurry();
    try {
      if (!failed) this.#core.driver.feed({ type: 'stop' });
      this.#refuseCalls();
      return failed ? undefined : await this.#finish();
    } finally {
      this.#halt();
      const closed = closeAll([this.#core.communicator, this.#core.options.storage]);
      await (this.#isHung ? this.#core.communicator.close() : closed);
    }
  }

  #halt(): void {
    this.#core.driver.halt();
    this.#core.moved.stop();
    this.#core.survey.stop();
    this.#core.missing.stop();
    this.#core.snapshots.abandon();
    this.#core.applier.drop(new ShutDownError('unknown'));
    this.#core.memberWaits.shut((effect) => new ShutDownError(effect));
    this.#core.nodeStatus.end('stopped');
    this.#core.hub.close();
  }

  /** Applies the committed entries, and takes a final snapshot once everything is durable. */
  async #finish(): Promise<Snapshot | undefined> {
    await this.#written();
    this.#core.applier.drain();
    await this.#written();
    if (this.failure !== undefined) throw this.failure;
    if (this.#core.applier.state === undefined || this.#core.protocol.view.isMember === undefined) return undefined;
    return await this.#core.snapshots.storeFinal();
  }

  /** Waits for the last write to the storage. Throws a `StorageError` if it takes longer than `persistMsMax` (H47). */
  async #written(): Promise<void> {
    const { clock, tuning } = this.#core.options;
    const { written } = this.#core.driver;
    if (await endWithin(clock, tuning.persistMsMax, written)) return written;
    this.#isHung = true;
    throw new StorageError('PAXAKOS_STORAGE_FAILED', `the storage did not respond within ${tuning.persistMsMax} ms`);
  }
}
