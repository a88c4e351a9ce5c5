import type { Starting } from '@paxakos/core';
import { createNode, type PaxakosEvent, type Tuning } from '@paxakos/core';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import type { Logger } from '@paxakos/logging';
import {
  eventTypes,
  Life,
  type Observation,
  ObservedStorage,
  observedCommunicator,
  observedFactory,
} from '@paxakos/simulator/internal/browser';
import { type AppState, appState, digestOf, electionName, lockName } from './counter.ts';
import { type DecoratedNode, decorationsOf } from './decorations.ts';
import { Disk } from './disk.ts';
import { LogWatch } from './log-watch.ts';
import { founders, type NodeId } from './settings.ts';
import type { LockView, NodeView, StateView } from './view.ts';
import { clusterName, type World } from './world.ts';

/** The network is slow enough to watch, and a node keeps so few entries that a snapshot is soon needed. */
const tuning: Partial<Tuning> = {
  retransmitMs: 600,
  attemptMs: 3_000,
  backoffMs: 200,
  challengeMs: 1_000,
  recentBytesMax: 3_072,
};
const snapshotEveryBytes = 4_096;
/** A change of the members takes effect after one window, so a small one keeps that in sight. */
const windowRounds = 8;

/** A process whose node has started. */
export interface Process {
  readonly id: NodeId;
  readonly life: Life;
  readonly node: DecoratedNode;
  readonly host: InternalHost;
  lock?: { readonly view: () => LockView; readonly release: () => void } | undefined;
  check?: NodeView['check'];
}

/** The machine of one node. Its disk stays while processes come and go. */
export class Machine {
  readonly id: NodeId;
  readonly #world: World;
  readonly #onStarted: (process: Process) => void;
  #disk = new Disk();
  #log: LogWatch;
  #phase: Exclude<NodeView['process'], 'paused'> = 'stopped';
  #life: Life | undefined;
  /** True if the last process ended with a corrupted state. */
  #wasCorrupted = false;
  process: Process | undefined;

  constructor(world: World, id: NodeId, onStarted: (process: Process) => void) {
    this.id = id;
    this.#world = world;
    this.#onStarted = onStarted;
    this.#log = this.#newLog();
  }

  #newLog(): LogWatch {
    return new LogWatch((round) => this.#world.committedIn(round));
  }

  get isAlive(): boolean {
    return this.#life?.isAlive === true;
  }

  start(): void {
    if (this.isAlive) return;
    const { id } = this;
    const world = this.#world;
    const life = new Life(world.scheduler, id, (this.#life?.ordinal ?? 0) + 1, { rate: 1, base: 0 });
    [this.#life, this.#phase, this.#log] = [life, 'starting', this.#newLog()];
    const observe = (observation: Observation): void => {
      if (!life.isAlive) return;
      world.observe(observation);
      this.#log.see(observation);
    };
    // The way to start counts only if the disk is empty.
    const as = !founders.includes(id) ? 'join' : world.referee.log.founding === undefined ? 'founder' : 'recover';
    const members = as === 'founder' ? [] : (world.referee.log.model?.members ?? []).map((member) => member.id);
    observe({ type: 'started', life, as });
    let host!: InternalHost;
    const builder = createNode({
      id,
      members: [...new Set([...founders, ...members])].map((each) => ({ id: each })),
      cluster: clusterName,
      concurrency: windowRounds,
      state: observedFactory(appState, life, { digest: (state) => digestOf(state as AppState) }, observe),
      communicator: observedCommunicator(world.network.transport(life), clusterName, life, {
        onMessage: (to, message) => observe({ type: 'sent', life, to, message }),
        onParts: () => {},
      }),
      storage: new ObservedStorage(this.#disk.storage(life), life, observe, () => {}),
      clock: life,
      random: world.random.fork(`${id} ${life.ordinal}`).next,
      starting: { as } as Starting,
      snapshotEveryBytes,
      tuning,
    });
    const observer = defineInternalDecoration()({
      name: 'playground',
      install: (given) => {
        host = given;
        this.#watch(given, life, observe);
        return {};
      },
    });
    [observer, ...decorationsOf(world.settings, { logger: this.#logger(life), wallClock: () => world.scheduler.now })]
      .reduce<typeof builder>((below, decoration) => below.with(decoration as never) as never, builder)
      .start()
      .then(
        (node) => this.#started({ id, life, host, node: node as unknown as DecoratedNode }),
        (error: unknown) => observe({ type: 'refused', life, what: 'start', error }),
      );
  }

  #logger(life: Life): Logger {
    const warn = (_fields: object, text: string): void => {
      if (life.isAlive) this.#world.note('warning', this.id, text);
    };
    return { error: warn, warn };
  }

  /** Reports to the checkers what only a decoration can see. */
  #watch({ aroundRoute, node, onEvent }: InternalHost, life: Life, observe: (seen: Observation) => void): void {
    aroundRoute((next) => ({
      begin(append, listener) {
        if (append.value !== undefined) observe({ type: 'offered', life, entry: append.value });
        return next.begin(append, listener);
      },
    }));
    onEvent('init', () => {
      observe({ type: 'running', life, incarnation: node.incarnation });
      observe({ type: 'event', life, event: { type: 'activate', participation: node.participation } });
    });
    for (const type of eventTypes) {
      onEvent(type, (event: PaxakosEvent) => {
        observe({ type: 'event', life, event });
        const news = life.isAlive ? newsOf(event) : undefined;
        if (news !== undefined) this.#world.note('event', this.id, news);
      });
    }
  }

  #started(process: Process): void {
    const { life, node } = process;
    if (!life.isAlive) return;
    [this.process, this.#phase] = [process, 'up'];
    if (this.#wasCorrupted && !this.#isCorrupted)
      this.#world.note('warning', this.id, 'lost its corruption in the restart, because it was only in memory');
    const touch = (): void => void this.#world.touched.add(this.id);
    touch();
    node.catchUp?.onProgress(touch);
    node.verify?.onCheck(({ type, round }) => {
      process.check = { type, round, at: this.#world.scheduler.now };
      touch();
    });
    this.#onStarted(process);
  }

  kill(): void {
    this.#end('killed');
  }

  /** Stops the node cleanly, and then calls `next`. A paused process stops once it has resumed. */
  stop(next?: () => void): void {
    const { process } = this;
    if (process === undefined) {
      this.#end('stopped');
      return next?.();
    }
    if (this.#phase === 'stopping') return;
    this.#wasCorrupted = this.#isCorrupted;
    this.#phase = 'stopping';
    this.#world.call(process.life, 'node.stop()', async () => {
      await process.node.stop();
      // The call gets its result before its process ends.
      process.life.after(0, () => {
        this.#end('stopped');
        next?.();
      });
      return 'stopped';
    });
  }

  /** Kills the process, and replaces the disk with an empty one. */
  wipe(): void {
    this.kill();
    this.#wasCorrupted = false;
    [this.#disk, this.#log, this.#phase] = [new Disk(), this.#newLog(), 'wiped'];
    this.#world.observe({ type: 'forgot', disk: this.id });
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) this.#life?.pause();
    else this.#life?.resume();
  }

  #end(phase: 'killed' | 'stopped'): void {
    const life = this.#life;
    if (life === undefined || !life.isAlive) return;
    // A node that has stopped cleanly no longer shows its state, so `stop` has looked at it.
    if (this.#phase === 'up') this.#wasCorrupted = this.#isCorrupted;
    life.end();
    [this.process, this.#phase] = [undefined, phase];
    this.#world.observe({ type: 'ended', life, how: phase === 'killed' ? 'crash' : 'stop' });
  }

  get #isCorrupted(): boolean {
    return this.view.state?.isCorrupted === true;
  }

  get view(): NodeView {
    const isPaused = this.isAlive && this.#life?.isPaused === true;
    const [id, process, log] = [this.id, isPaused ? 'paused' : this.#phase, this.#log.view] as const;
    if (this.process === undefined) return { id, process, log };
    const { check, host, lock, node } = this.process;
    const { catchUp, delegation, leader, masterLeases, participation, status } = node;
    const leaseMs = masterLeases?.strictForMs ?? 0;
    return {
      id,
      process,
      log,
      status,
      participation,
      leader,
      check,
      isBidding: host.isBidding(),
      state: this.#stateView(host),
      lock: lock?.view(),
      delegatee: delegation !== undefined && delegation.inFlight > 0 ? delegation.leader : undefined,
      leaseUntil: leaseMs > 0 ? this.#world.scheduler.now + leaseMs : undefined,
      catchUp: catchUp?.isCatchingUp ? (catchUp.progress ?? 'searching') : undefined,
    };
  }

  #stateView({ node }: InternalHost): StateView | undefined {
    if (node.status === 'disoriented' || node.status === 'stopped') return undefined;
    let view: StateView | undefined;
    const look = (given: unknown, round: number): void => {
      const state = given as AppState;
      const claim = state.leases.holderOf(lockName);
      const expected = this.#world.referee.log.model?.round(round)?.digest;
      view = {
        total: state.own.total,
        lock: claim && { holder: claim.holder, token: claim.token ?? 0 },
        elected: state.leases.holderOf(`election/${electionName}`)?.holder,
        isCorrupted: expected !== undefined && expected !== digestOf(state),
      };
    };
    // A stale read calls its function at once.
    node.read(look, { consistency: 'stale' }).catch(() => {});
    return view;
  }
}

function newsOf(event: PaxakosEvent): string | undefined {
  if (event.type === 'statusChange' && event.to === 'leading') return 'leads';
  if (event.type === 'install') return `installed a snapshot of round ${event.round}`;
  if (event.type === 'eject') return `discarded its state after round ${event.round}`;
  return undefined;
}
