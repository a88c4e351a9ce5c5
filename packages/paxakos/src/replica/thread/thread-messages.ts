import type { LogDetails, LogLevel } from '@paxakos/logging';
import type { TakeoverState } from '../hosting/takeover.ts';
import type { PortableError } from './portable-error.ts';

/** A bundle may find the thread's file of another release. Raise this number with each change of the task or the messages. */
export const threadVersion = 4;

/** A message from the member's thread. The messages to it are `'connected'` and `'stop'`. */
export type ThreadMessage =
  | { readonly type: 'loaded' }
  | { readonly type: 'state'; readonly state: Omit<TakeoverState, 'error'>; readonly error: PortableError | undefined }
  | {
      readonly type: 'log';
      readonly level: LogLevel;
      readonly message: string;
      readonly details: Omit<LogDetails, 'err'>;
      readonly error: PortableError | undefined;
    }
  | { readonly type: 'ended'; readonly error: PortableError | undefined };
