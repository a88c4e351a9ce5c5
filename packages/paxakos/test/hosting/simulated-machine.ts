// Processes that share a directory, on a virtual clock. The two state machines and their drivers are the real ones. This file stands in
// for the sockets, the lock of the directory, the thread and the member. Whatever reaches a process goes through its clock, and so waits
// while it is paused.
import { DisorientedError, InvalidError, OutdatedError, StorageError, TransportError } from '@paxakos/core';
import { pause } from '@paxakos/core/plugin-kit';
import { type NodeClock, TestClock } from '@paxakos/testing';
import { groupNameOf, type HeirEvent, type HeirGroup, type HeirStatus } from '../../src/replica/folder/heir-sockets.ts';
import { StandbyDriver } from '../../src/replica/hosting/standby-driver.ts';
import type { StandbyState } from '../../src/replica/hosting/standby-terms.ts';
import { type Attempt, driveTakeover, type TakeoverContext } from '../../src/replica/hosting/takeover-driver.ts';

/** The errors that a process can meet, and the step that they spoil. */
export const obstacles = {
  'missing files': ['load', new InvalidError('member', 'member.js', 'correct the path')],
  'a new port that is taken': ['load', new InvalidError('admin.port', 80, 'pass a free port')],
  'a taken port': ['start', new InvalidError('admin.port', 80, 'pass a free port')],
  'a refused login': ['start', new TransportError('login', { isRefusal: true })],
  'a broker that is down': ['start', new TransportError('down')],
  'a lack of descriptors': ['start', new Error('open', { cause: { code: 'EMFILE' } })],
  'a damaged directory': ['start', new StorageError('PAXAKOS_STORAGE_CORRUPT', 'damaged')],
  'a newer directory': ['start', new StorageError('PAXAKOS_STORAGE_VERSION', 'newer')],
  'an unknown entry': ['start', new OutdatedError('none', 1, 'new')],
  'members without a bus': [
    'start',
    Object.assign(new InvalidError('transport', undefined, 'pass it'), { lacksBus: true }),
  ],
  'a holder that may still run': ['lock', new Error('delete the lock')],
  'a handler that throws beside a new process': ['run', new DisorientedError('none')],
  'a failing disk': ['run', new StorageError('PAXAKOS_STORAGE_POISONED', 'disk')],
} as const satisfies Record<string, readonly [string, Error]>;

export type Obstacle = keyof typeof obstacles;

function textOf(state: StandbyState): string {
  const error = 'error' in state ? state.error : undefined;
  const [cause] = Object.entries(obstacles).find(([, [, each]]) => each === error) ?? [];
  if (cause !== undefined) return `${state.name}, after ${cause}`;
  if (state.name === 'host' && state.isStarting) return 'host, starting';
  return state.name === 'heir' && state.doubt !== undefined ? 'heir, in doubt about the holder' : state.name;
}

export class SimulatedMachine {
  readonly time = new TestClock();
  readonly processes = new Map<string, SimulatedProcess>();
  /** The sockets of the heirs, by their names. */
  readonly places = new Map<string, SimulatedHeirGroup>();
  holder: SimulatedProcess | undefined;
  msOf = (step: 'call' | 'load' | 'start'): number => ({ call: 0, load: 200, start: 100 })[step];
  note = (_text: string): void => {};

  get isServed(): boolean {
    return this.holder?.isServing === true && !this.holder.isPaused;
  }

  /** Without a module, the member runs on the main thread. */
  start(name: string, module: string | undefined): SimulatedProcess {
    const started = new SimulatedProcess(this, name, module);
    this.processes.set(name, started);
    return started;
  }

  wakeAll(): void {
    for (const each of this.processes.values()) each.wake();
  }
}

export class SimulatedProcess {
  readonly machine: SimulatedMachine;
  readonly name: string;
  readonly driver: StandbyDriver;
  obstacle: Obstacle | undefined;
  isPaused = false;
  isServing = false;
  readonly #clock: NodeClock;
  readonly #group: SimulatedHeirGroup | undefined;
  #onWake = (): void => {};

  constructor(machine: SimulatedMachine, name: string, module: string | undefined) {
    this.machine = machine;
    this.name = name;
    this.#clock = machine.time.view();
    this.#group = module === undefined ? undefined : new SimulatedHeirGroup(this, groupNameOf('options', module));
    this.driver = new StandbyDriver({
      clock: this.#clock,
      uptimeMs: 0,
      group: this.#group,
      isVacant: () => this.call(() => machine.holder === undefined),
      load: (context) => this.#load(context),
      onState: (state) => machine.note(`${name}: ${textOf(state)}`),
      onStage: () => this.wake(),
    });
    this.driver.feed({ type: 'start' });
  }

  /** A call to the system, before and after which other processes may run. */
  async call<Result>(work: () => Result): Promise<Result> {
    const turn = () => new Promise<void>((resolve) => this.#clock.after(this.machine.msOf('call'), resolve));
    await turn();
    const result = work();
    await turn();
    return result;
  }

  /** Delivers news in their order. */
  soon(receive: () => void): void {
    this.#clock.after(0, receive);
  }

  wake(): void {
    this.soon(() => {
      this.#onWake();
      const { stage, state } = this.driver;
      if (stage !== 'connecting' || state.name === 'failed' || !this.machine.isServed) return;
      this.machine.note(`${this.name}: startReplica resolves${state.name === 'reserve' ? ', as a reserve' : ''}`);
      this.driver.feed({ type: 'connected' });
    });
  }

  setPaused(isPaused: boolean): void {
    this.isPaused = isPaused;
    this.#clock[isPaused ? 'freeze' : 'thaw']();
    this.machine.wakeAll();
  }

  kill(): void {
    this.#clock.kill();
    this.#group?.leave();
    this.machine.processes.delete(this.name);
    this.#release();
  }

  #release(): void {
    this.isServing = false;
    if (this.machine.holder === this) this.machine.holder = undefined;
    this.machine.wakeAll();
  }

  #errorAt(step: string): Error | undefined {
    return this.obstacle && obstacles[this.obstacle][0] === step ? obstacles[this.obstacle][1] : undefined;
  }

  #woken(): Promise<void> {
    return new Promise((resolve) => {
      this.#onWake = resolve;
    });
  }

  async #load(context: TakeoverContext): Promise<void> {
    context.signal.addEventListener('abort', () => this.wake());
    await pause(this.#clock, this.machine.msOf('load'), context.signal);
    const error = this.#errorAt('load');
    if (error !== undefined) return context.report({ type: 'ended', error });
    await driveTakeover((tell) => this.#attempt(tell, context.signal), context, this.#clock);
  }

  async #attempt(tell: Parameters<Attempt>[0], signal: AbortSignal): Promise<void> {
    const { machine } = this;
    for (let told: string | undefined = 'nothing'; machine.holder !== undefined || this.#errorAt('lock');) {
      const doubt = machine.holder === undefined ? this.#errorAt('lock')?.message : undefined;
      if (doubt !== told) tell({ type: 'refused', doubt });
      told = doubt;
      await this.#woken();
      if (signal.aborted) return;
    }
    machine.holder = this;
    tell({ type: 'locked' });
    await pause(this.#clock, machine.msOf('start'), signal);
    const refusal = this.#errorAt('start');
    if (refusal === undefined) {
      this.isServing = true;
      tell({ type: 'started' });
      machine.wakeAll();
      while (!signal.aborted && this.#errorAt('run') === undefined) await this.#woken();
    }
    this.#release();
    const error = refusal ?? this.#errorAt('run');
    if (error !== undefined) tell({ type: 'failed', error, canRepeat: refusal !== undefined });
  }
}

class SimulatedHeirGroup implements HeirGroup {
  readonly #process: SimulatedProcess;
  readonly #name: string;
  readonly #watched = new Map<string, SimulatedHeirGroup>();
  readonly #watchers = new Set<SimulatedHeirGroup>();
  #onEvent = (_news: HeirEvent): void => {};
  #last = 0;
  #place = '';
  #status: HeirStatus = 'loading';

  constructor(owner: SimulatedProcess, name: string) {
    this.#process = owner;
    this.#name = name;
  }

  survey(onEvent: (event: HeirEvent) => void): Promise<void> {
    this.#onEvent = onEvent;
    return this.#process.call(() => {
      const found = [...this.#process.machine.places].filter(([heir]) => heir.startsWith(this.#name));
      this.#last = Math.max(0, ...found.map(([heir]) => Number(heir.split('-')[1])));
      for (const [heir, group] of found.filter(([name]) => !this.#watched.has(name))) {
        this.#watched.set(heir, group);
        group.#watchers.add(this);
        onEvent({ type: 'heard', heir, status: 'loading' });
        this.ping(heir);
      }
    });
  }

  claim(): Promise<boolean> {
    const { places } = this.#process.machine;
    return this.#process.call(() => {
      const place = `${this.#name}-${this.#last + 1}`;
      if (places.has(place)) return false;
      this.leave();
      places.set(place, this);
      [this.#place, this.#status] = [place, 'loading'];
      return true;
    });
  }

  ping(heir: string): void {
    const group = this.#watched.get(heir);
    if (group !== undefined) group.#process.soon(() => this.#receive({ type: 'heard', heir, status: group.#status }));
  }

  announce(status: HeirStatus): void {
    this.#status = status;
    for (const watcher of this.#watchers) watcher.#receive({ type: 'heard', heir: this.#place, status });
  }

  leave(): void {
    const { places } = this.#process.machine;
    if (places.get(this.#place) === this) places.delete(this.#place);
    for (const watcher of this.#watchers) watcher.#receive({ type: 'gone', heir: this.#place });
    for (const group of this.#watched.values()) group.#watchers.delete(this);
    this.#watchers.clear();
    this.#watched.clear();
  }

  #receive(event: HeirEvent): void {
    this.#process.soon(() => {
      if (!this.#watched.has(event.heir)) return;
      if (event.type === 'gone') this.#watched.delete(event.heir);
      this.#onEvent(event);
    });
  }
}
