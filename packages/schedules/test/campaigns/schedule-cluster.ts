import { autofill } from '@paxakos/autofill';
import { type ClusterMaps, type CoordinatedState, coordinated, type Locks, locks, maps } from '@paxakos/coordination';
import { connectCoordinated } from '@paxakos/coordination/internal';
import { type Clock, createNode, type NodeOptions } from '@paxakos/core';
import type { CommunicatorTrouble } from '@paxakos/core/contracts';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { type ClientsOptions, clients } from '@paxakos/link';
import { type NodeClock, RunningCluster, TestDisk } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import { type ScheduledRun, type ScheduleOptions, type Schedules, schedules } from '../../src/index.ts';

type State = CoordinatedState<undefined>;
type Given = Partial<NodeOptions<State>> & { readonly without?: 'schedules' };

/** The processes that run the schedules. */
export type Kind = 'members' | 'clients';
export const kinds: readonly Kind[] = ['members', 'clients'];

const durationMs = 3_000;
/** The time of the world at the start of a cluster. Tests count seconds from here. */
const epochMs = Date.parse('2027-01-01T00:00:00Z');

/** Returns the date that lies this many seconds after the start of a cluster. */
export const dateAt = (seconds: number): Date => new Date(epochMs + seconds * 1_000);

/** A call of a job. `tick`, `startedAt` and `endedAt` are seconds since `epochMs`. */
export interface Call extends ScheduledRun {
  readonly id: string;
  readonly tick: number;
  readonly startedAt: number;
  endedAt?: number;
}

export interface Plan extends ScheduleOptions {
  readonly name?: string;
  readonly expression?: string | number | Date;
  /** The duration of the job. It ignores its signal, unless `obeys` is true. */
  readonly jobMs?: number;
  readonly obeys?: boolean;
  readonly job?: (call: Call) => unknown;
}

interface Worker {
  readonly schedules: Schedules;
  readonly locks: Locks;
  readonly maps: ClusterMaps<{ holds: unknown }>;
  readonly clock: NodeClock;
  stop(this: void): Promise<unknown>;
  kill(): void;
}

export const range = (first: number, last: number, step = 1): number[] =>
  Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, at) => first + at * step);

/** Three members with disks, and three workers: these members, or clients. */
export class ScheduleCluster extends RunningCluster<State, { schedules: Schedules; locks: Locks }, Given> {
  readonly workers: readonly [string, string, string];
  readonly calls: Call[] = [];
  readonly warnings: string[] = [];
  /** The errors in `trouble` events. */
  readonly errors: unknown[] = [];
  /** The errors of the wall clocks, by process. */
  readonly skews = new Map<string, number>();
  /** The time that the handlers of each process have computed. Its monotonic clock is that far ahead. */
  readonly computedMs = new Map<string, number>();
  /** The time of the world when the virtual clock was 0. */
  originMs = epochMs;
  clientsOptions: ClientsOptions = {};
  readonly clients = new Map<string, Pick<ReturnType<ScheduleCluster['node']>, 'on'>>();
  readonly #disks = new Map<string, TestDisk>();
  readonly #processes = new Map<string, Worker>();

  constructor(kind: Kind, seed = 7, ids = ['a', 'b', 'c']) {
    super({ ids, seed });
    this.workers = kind === 'members' ? ['a', 'b', 'c'] : ['x', 'y', 'z'];
  }

  get seconds(): number {
    return (this.originMs + this.clock.now - epochMs) / 1_000;
  }

  get ticks(): number[] {
    return this.calls.map(({ tick }) => tick);
  }

  get lastCall(): Call {
    return this.calls.at(-1) as Call;
  }

  worker(id: string): Worker {
    return this.#processes.get(id) as Worker;
  }

  #clockOf(id: string, view: NodeClock): Clock {
    return {
      now: () => view.now() + (this.computedMs.get(id) ?? 0),
      // No test waits for a day, and each timer slows the virtual clock down.
      after: (ms, callback) => (ms > 86_400_000 ? () => {} : view.after(ms, callback)),
      wallNow: () => this.originMs + this.clock.now + (this.skews.get(id) ?? 0),
    };
  }

  readonly #onTrouble = ({ trouble }: { readonly trouble: CommunicatorTrouble }): void => {
    if ('error' in trouble) this.errors.push(trouble.error);
    if (/schedule|jobs|the job/i.test(trouble.reason ?? '')) this.warnings.push(trouble.reason as string);
  };

  override async start(id: string, { without, ...options }: Given = {}) {
    const [view, transport, disk] = [
      this.clock.view(),
      this.network.transport(id),
      this.#disks.get(id) ?? new TestDisk(),
    ];
    this.#disks.set(id, disk);
    const parts = { transport, storage: disk.storage(), clock: this.#clockOf(id, view), random: this.random };
    const lower = createNode({ id, members: this.founders, state: coordinated(), ...parts, ...options })
      .with(trackLeadership())
      .with(heartbeats())
      .with(autofill())
      .with(ensureLeadership())
      .with(delegation())
      .with(clients(this.clientsOptions))
      .with(locks({ durationMs }))
      .with(maps({ holds: true }));
    const all = lower.with(schedules());
    const builder = without === undefined ? all : (lower as unknown as typeof all);
    const node = await this.clock.run(builder.start());
    node.on('trouble', this.#onTrouble);
    this.lives.set(id, { node, clock: view, transport, events: [] });
    const kill = (): void => {
      this.kill(id);
      disk.crash();
    };
    this.#processes.set(id, {
      schedules: node.schedules,
      locks: node.locks,
      maps: node.maps,
      clock: view,
      stop: () => node.stop(),
      kill,
    });
    return node;
  }

  /** Stops a member, and starts it with other options. */
  async restartAs(id: string, given: Given): Promise<void> {
    await this.clock.run(this.worker(id).stop());
    await this.start(id, given);
    await this.clock.pass(2_000);
  }

  /** Starts a member or a client. */
  async boot(id: string): Promise<Worker> {
    if (this.ids.includes(id)) await this.start(id);
    else {
      const [view, transport] = [this.clock.view(), this.network.transport(id)];
      const parts = { transport, clock: this.#clockOf(id, view), random: this.random };
      const options = { id, members: this.founders, locks: { durationMs }, maps: { holds: true } as const, ...parts };
      const client = await this.clock.run(connectCoordinated(options, [schedules()]));
      client.on('trouble', this.#onTrouble);
      this.clients.set(id, client as never);
      const kill = (): void => {
        view.kill();
        void transport.close();
      };
      this.#processes.set(id, {
        schedules: client.schedules,
        locks: client.locks,
        maps: client.maps,
        clock: view,
        stop: () => client.stop(),
        kill,
      });
    }
    return this.worker(id);
  }

  /** Lets a process take part in a schedule, by default with one tick a second. */
  join(id: string, plan: Plan = {}): Promise<void> {
    const { name = 'report', expression = '* * * * * *', jobMs, obeys, job, ...options } = plan;
    const { schedules, clock } = this.worker(id);
    const work = async (run: ScheduledRun): Promise<void> => {
      const call: Call = Object.assign(run, {
        id,
        tick: (Number(run.scheduledAt) - epochMs) / 1_000,
        startedAt: this.seconds,
      });
      this.calls.push(call);
      if (jobMs !== undefined)
        await new Promise<void>((resolve, reject) => {
          const cancel = clock.after(jobMs, resolve);
          if (!obeys) return;
          run.signal.addEventListener('abort', () => {
            cancel();
            reject(run.signal.reason);
          });
        });
      call.endedAt = this.seconds;
      await job?.(call);
    };
    return schedules.run(name, expression, work, options);
  }

  joinAll(plan?: Plan): void {
    for (const id of this.workers) void this.join(id, plan);
  }

  /** Changes all wall clocks at once. */
  step(ms: number): void {
    this.originMs += ms;
  }

  /** Advances the time of the world to this second. */
  passTo(seconds: number): Promise<void> {
    return this.clock.pass(Math.round((seconds - this.seconds) * 1_000));
  }

  list(id = this.workers[0]): ReturnType<Schedules['list']> {
    return this.clock.run(this.worker(id).schedules.list());
  }

  history(id = this.workers[0]): ReturnType<Schedules['history']> {
    return this.clock.run(this.worker(id).schedules.history('report'));
  }

  /** The tick and the attempt of each call, such as `10#1 10#2`. */
  get attempts(): string {
    return this.calls.map(({ tick, attempt }) => `${tick}#${attempt}`).join(' ');
  }

  async restart(id: string, plan: Plan): Promise<void> {
    await this.clock.run(this.worker(id).stop());
    await this.boot(id);
    void this.join(id, plan);
  }

  pause(id: string): void {
    this.worker(id).clock.freeze();
    this.network.pause(id);
  }

  resume(id: string): void {
    this.worker(id).clock.thaw();
    this.network.resume(id);
  }

  /** Starts the members and the workers. Afterwards, the time of the world is half a second after `seconds`. */
  async begin(seconds = 0, given?: Given): Promise<this> {
    this.originMs = epochMs + seconds * 1_000;
    await this.startAll(given);
    for (const id of this.workers) if (!this.ids.includes(id)) await this.boot(id);
    await this.clock.until(() => this.nodes.some(({ status }) => status === 'leading'));
    this.originMs = epochMs + seconds * 1_000 + 500 - this.clock.now;
    return this;
  }
}

export const scheduleCluster = (kind: Kind): Promise<ScheduleCluster> => new ScheduleCluster(kind).begin();
