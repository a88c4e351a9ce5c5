import type { Clock } from '@paxakos/core';
import type { HeirGroup } from '../folder/heir-sockets.ts';
import { never } from './failure-policy.ts';
import { Standby } from './standby.ts';
import type { Stage, StandbyEffect, StandbyInput, StandbyState } from './standby-terms.ts';
import type { TakeoverContext } from './takeover-driver.ts';

/** The dependencies of `StandbyDriver`, which tests replace with a simulation. */
export interface StandbyParts {
  /** The clock for the driver's timers. These timers must keep the process alive while it has not loaded the member. */
  readonly clock: Clock;
  readonly uptimeMs: number;
  /**
   * The other standby processes that have the same options. It is `undefined` if the member runs on the main thread: options cannot be compared
   * then, and leaving the member unloaded would save no thread.
   */
  readonly group: HeirGroup | undefined;
  /** Resolves to true if no process has the directory. */
  isVacant(): Promise<boolean>;
  /** Loads the member, and resolves once it has ended. Rejects only if its stop fails. */
  load(context: TakeoverContext): Promise<void>;
  onState(state: StandbyState): void;
  onStage(stage: Stage): void;
}

/** Does the I/O for the `Standby` state machine: feeds it the events of the heirs, the member and the timer, and executes its effects. */
export class StandbyDriver {
  readonly #parts: StandbyParts;
  readonly #standby: Standby;
  readonly #connected = new AbortController();
  #unloading = new AbortController();
  #loaded: Promise<void> = Promise.resolve();
  /** The `survey` or `claim` in progress. `stop` awaits it, so that no file is created after the stop. */
  #groupCall: Promise<void> = Promise.resolve();
  #cancelTimer = (): void => {};
  #isStopped = false;

  constructor(parts: StandbyParts) {
    this.#parts = parts;
    this.#standby = new Standby(parts.clock.now() - parts.uptimeMs);
  }

  get state(): StandbyState {
    return this.#standby.state;
  }

  get stage(): Stage {
    return this.#standby.stage;
  }

  feed(input: StandbyInput): void {
    if (this.#isStopped) return;
    const { clock } = this.#parts;
    const effects = this.#standby.step(input, clock.now());
    const { dueAt } = this.#standby;
    this.#cancelTimer();
    if (dueAt !== never)
      this.#cancelTimer = clock.after(Math.max(dueAt - clock.now(), 0), () => this.feed({ type: 'time' }));
    for (const effect of effects) this.#carryOut(effect);
  }

  /** Resolves once the member has stopped, and the directory is free. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelTimer();
    this.#parts.group?.leave();
    this.#unloading.abort();
    await this.#groupCall;
    await this.#loaded;
  }

  #carryOut(effect: StandbyEffect): void {
    const { group } = this.#parts;
    switch (effect.type) {
      case 'survey':
        return this.#answer(group?.survey((event) => this.feed(event)).then(() => 'surveyed'));
      case 'claim':
        return this.#answer(group?.claim().then((isClaimed) => (isClaimed ? 'claimed' : 'lostRace')));
      case 'leave':
        return group?.leave();
      case 'ping':
        return group?.ping(effect.heir);
      case 'announce':
        return group?.announce(effect.status);
      case 'poll':
        return void this.#parts.isVacant().then((isVacant) => this.feed({ type: 'polled', isVacant }));
      case 'load':
        return this.#load();
      case 'unload':
        return this.#unloading.abort();
      case 'state':
        return this.#parts.onState(effect.state);
      case 'stage':
        if (effect.stage === 'running') this.#connected.abort();
        return this.#parts.onStage(effect.stage);
    }
  }

  /**
   * Feeds the result of a `survey` or `claim`. Without a group, or if the folder is unusable, the result is `claimed`, so this process
   * loads the member. The storage then reports any problem with the directory.
   */
  #answer(result: Promise<'surveyed' | 'claimed' | 'lostRace'> = Promise.resolve('claimed')): void {
    this.#groupCall = result.catch(() => 'claimed' as const).then((type) => this.feed({ type }));
  }

  #load(): void {
    this.#unloading = new AbortController();
    const { signal } = this.#unloading;
    const report: TakeoverContext['report'] = (state) => {
      if (!signal.aborted) this.feed({ type: 'member', state });
    };
    this.#loaded = this.#parts.load({ signal, connected: this.#connected.signal, report });
    // Prevent an unhandled rejection. The error is not lost, because `stop` awaits this promise.
    this.#loaded.catch(() => {});
  }
}
