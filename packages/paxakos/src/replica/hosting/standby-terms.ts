// The states, inputs and effects of `Standby`. "If the host ends" in docs/architecture.md explains them.
import type { HeirEvent, HeirStatus } from '../folder/heir-sockets.ts';
import type { TakeoverState } from './takeover.ts';

export type StandbyState =
  /** A `reserve` has not loaded the member, because enough other processes have. A `loading` process is loading it, to become an heir. */
  | { readonly name: 'reserve' | 'loading' }
  /**
   * An heir has loaded the member, and waits for the lock of the directory. `doubt` is set if the storage cannot prove that the last holder has
   * exited. `error` is set if the last takeover failed.
   */
  | { readonly name: 'heir'; readonly doubt?: string | undefined; readonly error?: Error }
  | { readonly name: 'host'; readonly isStarting: boolean }
  /** A `resting` process will load the member again later. An `unfit` one leaves hosting to others. `failed` is final, and fails the replicas. */
  | { readonly name: 'resting' | 'unfit' | 'failed'; readonly error: Error };

/**
 * The progress of `startReplica`. `connecting` begins once the member's options are known to be valid, and `running` once the call has resolved.
 */
export type Stage = 'checking' | 'connecting' | 'running';

export type StandbyInput =
  | { readonly type: 'start' | 'time' | 'connected' }
  | HeirEvent
  /** The results of `survey` and `claim`. `claimed` is also the result if there is no heir group, in which case every process loads the member. */
  | { readonly type: 'surveyed' | 'claimed' | 'lostRace' }
  | { readonly type: 'polled'; readonly isVacant: boolean }
  | { readonly type: 'member'; readonly state: TakeoverState }
  /**
   * The host has found that this process cannot read the log. If this process is the host, it ignores this input,
   * because its member detects that itself.
   */
  | { readonly type: 'unfit'; readonly error: Error };

export type StandbyEffect =
  /** `survey`: connect to new heirs. `claim`: try to become an heir. `leave`: close this process's heir socket and its connections to heirs. */
  | { readonly type: 'survey' | 'claim' | 'leave' }
  | { readonly type: 'ping'; readonly heir: string }
  | { readonly type: 'announce'; readonly status: HeirStatus }
  /** Find out whether a process has the directory. */
  | { readonly type: 'poll' }
  | { readonly type: 'load' | 'unload' }
  /** Tell the replicas of the process about a change. */
  | { readonly type: 'state'; readonly state: StandbyState }
  | { readonly type: 'stage'; readonly stage: Stage };
