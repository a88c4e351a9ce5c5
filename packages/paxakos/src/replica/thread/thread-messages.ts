import type { LogDetails, LogLevel } from '@paxakos/logging/internal';
import type { TakeoverState } from '../hosting/takeover.ts';
import type { PortableError } from './portable-error.ts';

/**
 * The version of the protocol with the thread, whose code may come from another release in a bundle. Raise it if the task or the messages change.
 */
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
