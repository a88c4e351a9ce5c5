// What the two ends of an invalidation feed share. Both use the descriptor of their Unix socket directly, because the streams of Node.js
// would defer a read or a write to the event loop.
import type { Socket } from 'node:net';
import type { ClaimIdentity } from '@paxakos/storage-fs/shared';

/** The first bytes that the host sends, as JSON. */
export interface FeedGreeting {
  readonly id: number;
  readonly claim: ClaimIdentity;
}

/** Another runtime may read a socket on another thread. An invalidation could then be neither in the socket nor delivered. */
export const hasSyncSockets: boolean =
  ['linux', 'darwin'].includes(process.platform) && !('bun' in process.versions || 'deno' in process.versions);

/** Returns -1 once the socket is closed. The result must not be kept, because another file may then get this number. */
export const descriptorOf = (socket: Socket): number =>
  (socket as { readonly _handle?: { readonly fd?: number } | null })._handle?.fd ?? -1;
