// The states, inputs and effects of `Standby`. "If the host ends" in docs/architecture.md explains them.
import type { HeirEvent, HeirStatus } from '../folder/heir-sockets.ts';
import type { TakeoverState } from './takeover.ts';

export type StandbyState =
  /** A reserve has not loaded the member, because enough other processes have. */
  | { readonly name: 'reserve' | 'loading' }
  /** Waits for the directory. With `doubt` it cannot prove the end of the holder, and with `error` its last attempt has failed. */
  | { readonly name: 'heir'; readonly doubt?: string | undefined; readonly error?: Error }
  | { readonly name: 'host'; readonly isStarting: boolean }
  /** `resting` will load the member again. `unfit` leaves it to other processes. `failed` is final, and ends the replicas. */
  | { readonly name: 'resting' | 'unfit' | 'failed'; readonly error: Error };

/** How far the application has come. `connecting`: the options of the member have proved valid. `running`: `startReplica` has resolved. */
export type Stage = 'checking' | 'connecting' | 'running';

export type StandbyInput =
  | { readonly type: 'start' | 'time' | 'connected' }
  | HeirEvent
  /** The answers to `survey` and `claim`. `placed` also means that there is no line, so that every process must load the member. */
  | { readonly type: 'surveyed' | 'claimed' | 'lostRace' }
  | { readonly type: 'polled'; readonly isVacant: boolean }
  | { readonly type: 'member'; readonly state: TakeoverState }
  /** The process has learned without an attempt that it could not host. A host finds that out for itself. */
  | { readonly type: 'unfit'; readonly error: Error };

export type StandbyEffect =
  /** Connect to the heirs that are new; take the place after theirs; give up that place and these connections. */
  | { readonly type: 'survey' | 'claim' | 'leave' }
  | { readonly type: 'ping'; readonly heir: string }
  | { readonly type: 'announce'; readonly status: HeirStatus }
  /** Find out whether a process has the directory. */
  | { readonly type: 'poll' }
  | { readonly type: 'load' | 'unload' }
  /** Tell the replicas of the process about a change. */
  | { readonly type: 'state'; readonly state: StandbyState }
  | { readonly type: 'stage'; readonly stage: Stage };
