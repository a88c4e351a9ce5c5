import type { HeirStatus } from '../folder/heir-sockets.ts';
import {
  actionOn,
  heirsMin,
  loadingPollsMax,
  missesMax,
  never,
  pollMs,
  restMs,
  successorMs,
  yieldMs,
} from './failure-policy.ts';
import type { Stage, StandbyEffect, StandbyInput, StandbyState } from './standby-terms.ts';
import type { TakeoverState } from './takeover.ts';

interface Heir {
  readonly status: HeirStatus;
  /** The number of pings that this heir has not answered. */
  misses: number;
}

/**
 * The state machine that decides whether a process loads the member, and what the process does if that member ends.
 *
 * A loaded member costs a thread, so only two processes (the heirs) load it and wait for the directory. The others (the reserves) watch
 * the heirs, and replace one that exits or becomes the host. The usual path is `reserve`, `loading`, `heir`, `host`. An error leads to
 * `resting`, `unfit` or `failed`.
 *
 * The class is pure. Call `step` with `start`, then with each event, and with `time` at `dueAt`, and execute the returned effects. Safety
 * does not depend on this class, because only the lock of the directory makes a process the host.
 */
export class Standby {
  state: StandbyState = { name: 'reserve' };
  stage: Stage = 'checking';
  /** The time at which `step` must be called with the input `time`. */
  dueAt: number = never;
  readonly #bornAt: number;
  /** The heirs that a reserve has a connection to. */
  readonly #heirs = new Map<string, Heir>();
  /** What a reserve is doing: counting the heirs to see if one is missing, watching them, or waiting so that newer processes can claim first. */
  #activity: 'counting' | 'watching' | 'yielding' = 'counting';
  #isVacant = false;
  #polls = 0;
  /** For a process that cannot read the log (state `unfit`): the time at which it last saw another process host the member, or became unfit. */
  #hostedAt = 0;
  #now = 0;
  #effects: StandbyEffect[] = [];

  /** `bornAt` is the time at which the process began. */
  constructor(bornAt: number) {
    this.#bornAt = bornAt;
  }

  step(input: StandbyInput, now: number): readonly StandbyEffect[] {
    const { state, stage } = this;
    this.#now = now;
    this.#effects = [];
    if (input.type === 'time') this.dueAt = never;
    this.#take(input);
    if (this.state !== state) this.#emit({ type: 'state', state: this.state });
    if (this.stage !== stage) this.#emit({ type: 'stage', stage: this.stage });
    return this.#effects;
  }

  #take(input: StandbyInput): void {
    const { state } = this;
    if (input.type === 'connected') this.stage = 'running';
    else if (state.name === 'failed') return;
    else if (state.name === 'unfit') this.#asUnfit(input, state.error);
    else if (input.type === 'unfit' && state.name !== 'host') this.#withdraw('unfit', input.error);
    else if (state.name === 'reserve') this.#asReserve(input);
    else if (state.name === 'resting') this.#asResting(input);
    else if (input.type === 'member') this.#asLoaded(input.state);
  }

  #asReserve(input: StandbyInput): void {
    switch (input.type) {
      case 'start':
      case 'lostRace':
        return this.#count();
      case 'heard':
        this.#heirs.set(input.heir, { status: input.status, misses: 0 });
        // A ready heir has loaded the member with the same options, which proves them valid. So this process may connect without loading the member.
        return input.status === 'ready' ? this.#allowConnect() : undefined;
      case 'gone':
        this.#heirs.delete(input.heir);
        return this.#activity === 'watching' ? this.#wait('yielding', yieldMs(this.#now - this.#bornAt)) : undefined;
      case 'surveyed':
        return this.#ableHeirs < heirsMin ? this.#emit({ type: 'claim' }) : this.#wait('watching', pollMs);
      case 'claimed':
        this.state = { name: 'loading' };
        return this.#emit({ type: 'load' });
      case 'time':
        if (this.#activity === 'yielding') return this.#count();
        if (++this.#polls === loadingPollsMax) this.#allowConnect();
        return this.#emit({ type: 'poll' });
      case 'polled':
        if (this.#activity !== 'watching') return;
        return input.isVacant ? this.#pingHeirs() : this.#wait('watching', pollMs);
    }
  }

  /**
   * The number of heirs that could take over. Heirs that are stuck or do not answer pings are excluded only while there is no host. Otherwise, one
   * long pause of their event loops would make every other process load the member on a new thread.
   */
  get #ableHeirs(): number {
    const isAble = ({ status, misses }: Heir): boolean => status !== 'stuck' && misses <= missesMax;
    return this.#isVacant ? [...this.#heirs.values()].filter(isAble).length : this.#heirs.size;
  }

  #count(): void {
    this.#activity = 'counting';
    this.dueAt = never;
    this.#emit({ type: 'survey' });
  }

  #wait(activity: 'watching' | 'yielding', ms: number): void {
    this.#activity = activity;
    this.#isVacant = false;
    this.dueAt = this.#now + ms;
  }

  #pingHeirs(): void {
    this.#isVacant = true;
    for (const [heir, known] of this.#heirs) if (++known.misses <= missesMax) this.#emit({ type: 'ping', heir });
    this.#count();
  }

  #asLoaded(member: TakeoverState): void {
    switch (member.type) {
      case 'waiting':
        this.state = { name: 'heir', doubt: member.doubt };
        this.#emit({ type: 'announce', status: member.doubt === undefined ? 'ready' : 'stuck' });
        return this.#allowConnect();
      case 'retrying':
        this.state = { name: 'heir', error: member.error };
        this.#emit({ type: 'announce', status: 'stuck' });
        return this.#allowConnect();
      case 'starting':
        // Keep the heir socket open until the member has started. Closing it would make another process load the member, just while all
        // calls on this machine wait for this start.
        this.state = { name: 'host', isStarting: true };
        return;
      case 'hosting':
        this.state = { name: 'host', isStarting: false };
        this.#emit({ type: 'leave' });
        return this.#allowConnect();
      case 'ended': {
        const isLate = this.state.name === 'loading' && this.stage !== 'checking';
        const names = { retry: 'resting', leave: 'unfit', fail: 'failed' } as const;
        return this.#withdraw(names[actionOn(member.error, isLate ? 'load' : 'otherwise')], member.error);
      }
    }
  }

  #withdraw(name: 'resting' | 'unfit' | 'failed', error: Error): void {
    this.state = { name, error };
    this.dueAt = this.#now + { resting: restMs, unfit: pollMs, failed: never }[name];
    this.#hostedAt = this.#now;
    this.#emit({ type: 'leave' });
    this.#emit({ type: 'unload' });
    if (name !== 'failed') this.#allowConnect();
  }

  #asResting(input: StandbyInput): void {
    if (input.type !== 'time') return;
    this.state = { name: 'reserve' };
    this.#heirs.clear();
    this.#isVacant = false;
    this.#count();
  }

  #asUnfit(input: StandbyInput, error: Error): void {
    if (input.type === 'time') return this.#emit({ type: 'poll' });
    if (input.type !== 'polled') return;
    if (!input.isVacant) this.#hostedAt = this.#now;
    const msMax = successorMs[this.stage === 'running' ? 'running' : 'starting'];
    if (this.#now - this.#hostedAt >= msMax) this.#withdraw('failed', error);
    else this.dueAt = this.#now + pollMs;
  }

  #allowConnect(): void {
    if (this.stage === 'checking') this.stage = 'connecting';
  }

  #emit(effect: StandbyEffect): void {
    this.#effects.push(effect);
  }
}
