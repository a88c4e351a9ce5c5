import type { HeirWord } from '../folder/heir-line.ts';
import {
  heirsMin,
  loadingLooksMax,
  lookMs,
  missesMax,
  never,
  restMs,
  successorMs,
  verdictOn,
  yieldMs,
} from './failure-policy.ts';
import type { Stage, StandbyEffect, StandbyInput, StandbyState } from './standby-terms.ts';
import type { TakeoverState } from './takeover.ts';

interface Heir {
  readonly word: HeirWord;
  /** The questions that it has not answered. */
  misses: number;
}

/**
 * Decides whether a process loads the member, and what it does if that member ends. It is pure: it takes an input and returns effects.
 * Safety does not depend on it, because only the lock of the directory makes a host.
 */
export class Standby {
  state: StandbyState = { name: 'reserve' };
  stage: Stage = 'checking';
  /** The time at which the machine needs the input `time`. */
  dueAt: number = never;
  readonly #bornAt: number;
  /** The heirs that a reserve has a connection to. */
  readonly #heirs = new Map<string, Heir>();
  /** What a reserve does: it counts the heirs and may claim a place, it watches them, or it lets others go first. */
  #duty: 'counting' | 'watching' | 'yielding' = 'counting';
  #isVacant = false;
  #looks = 0;
  /** The time at which an unfit process last saw a host, or became unfit. */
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
      case 'outrun':
        return this.#count();
      case 'heard':
        this.#heirs.set(input.heir, { word: input.word, misses: 0 });
        // That heir has loaded the member with the same options, so this process need not check them.
        return input.word === 'ready' ? this.#letConnect() : undefined;
      case 'gone':
        this.#heirs.delete(input.heir);
        return this.#duty === 'watching' ? this.#wait('yielding', yieldMs(this.#now - this.#bornAt)) : undefined;
      case 'surveyed':
        return this.#ableHeirs < heirsMin ? this.#emit({ type: 'claim' }) : this.#wait('watching', lookMs);
      case 'placed':
        this.state = { name: 'loading' };
        return this.#emit({ type: 'load' });
      case 'time':
        if (this.#duty === 'yielding') return this.#count();
        if (++this.#looks === loadingLooksMax) this.#letConnect();
        return this.#emit({ type: 'look' });
      case 'looked':
        if (this.#duty !== 'watching') return;
        return input.isVacant ? this.#doubtHeirs() : this.#wait('watching', lookMs);
    }
  }

  /** While a process hosts, every heir counts. Otherwise, one long pause of an event loop would give each reserve a thread. */
  get #ableHeirs(): number {
    const isAble = ({ word, misses }: Heir): boolean => word !== 'stuck' && misses <= missesMax;
    return this.#isVacant ? [...this.#heirs.values()].filter(isAble).length : this.#heirs.size;
  }

  #count(): void {
    this.#duty = 'counting';
    this.dueAt = never;
    this.#emit({ type: 'survey' });
  }

  #wait(duty: 'watching' | 'yielding', ms: number): void {
    this.#duty = duty;
    this.#isVacant = false;
    this.dueAt = this.#now + ms;
  }

  #doubtHeirs(): void {
    this.#isVacant = true;
    for (const [heir, known] of this.#heirs) if (++known.misses <= missesMax) this.#emit({ type: 'ask', heir });
    this.#count();
  }

  #asLoaded(member: TakeoverState): void {
    switch (member.type) {
      case 'waiting':
        this.state = { name: 'heir', doubt: member.doubt };
        this.#emit({ type: 'tell', word: member.doubt === undefined ? 'ready' : 'stuck' });
        return this.#letConnect();
      case 'retrying':
        this.state = { name: 'heir', error: member.error };
        this.#emit({ type: 'tell', word: 'stuck' });
        return this.#letConnect();
      case 'starting':
        // It keeps its place, so that no reserve loads the member while the calls of the machine wait.
        this.state = { name: 'host', isStarting: true };
        return;
      case 'hosting':
        this.state = { name: 'host', isStarting: false };
        this.#emit({ type: 'leave' });
        return this.#letConnect();
      case 'ended': {
        const isLate = this.state.name === 'loading' && this.stage !== 'checking';
        const names = { retry: 'resting', leave: 'unfit', fail: 'failed' } as const;
        return this.#withdraw(names[verdictOn(member.error, isLate ? 'load' : 'otherwise')], member.error);
      }
    }
  }

  #withdraw(name: 'resting' | 'unfit' | 'failed', error: Error): void {
    this.state = { name, error };
    this.dueAt = this.#now + { resting: restMs, unfit: lookMs, failed: never }[name];
    this.#hostedAt = this.#now;
    this.#emit({ type: 'leave' });
    this.#emit({ type: 'unload' });
    if (name !== 'failed') this.#letConnect();
  }

  #asResting(input: StandbyInput): void {
    if (input.type !== 'time') return;
    this.state = { name: 'reserve' };
    this.#heirs.clear();
    this.#isVacant = false;
    this.#count();
  }

  #asUnfit(input: StandbyInput, error: Error): void {
    if (input.type === 'time') return this.#emit({ type: 'look' });
    if (input.type !== 'looked') return;
    if (!input.isVacant) this.#hostedAt = this.#now;
    const msMax = successorMs[this.stage === 'running' ? 'running' : 'starting'];
    if (this.#now - this.#hostedAt >= msMax) this.#withdraw('failed', error);
    else this.dueAt = this.#now + lookMs;
  }

  #letConnect(): void {
    if (this.stage === 'checking') this.stage = 'connecting';
  }

  #emit(effect: StandbyEffect): void {
    this.#effects.push(effect);
  }
}
