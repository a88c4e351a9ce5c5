// What the two ends of an invalidation feed share. Both use the descriptor of their Unix socket directly, because the streams of Node.js
// would defer a read or a write to the event loop.
import type { Socket } from 'node:net';
import type { ClaimIdentity } from '@paxakos/storage-fs/internal';

/** The first bytes that the host sends, as JSON. */
export interface FeedGreeting {
  readonly id: number;
  readonly claim: ClaimIdentity;
}

/**
 * True if the feed is safe on this platform. Bun and Deno may read a socket on another thread, so a synchronous read could miss an invalidation.
 */
export const hasSyncSockets: boolean =
  ['linux', 'darwin'].includes(process.platform) && !('bun' in process.versions || 'deno' in process.versions);

/** Returns the file descriptor of a socket, or -1 once it is closed. Do not cache the result, because the system reuses descriptors. */
export const descriptorOf = (socket: Socket): number =>
  (socket as { readonly _handle?: { readonly fd?: number } | null })._handle?.fd ?? -1;
