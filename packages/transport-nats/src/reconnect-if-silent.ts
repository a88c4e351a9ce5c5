import type { Socket } from 'node:net';
import type { NatsConnectionImpl } from '@nats-io/transport-node';

/**
 * Reconnects whenever the server has left `pingsMax` pings unanswered, and has sent nothing else in the meantime. Resolves when
 * the connection is closed permanently.
 *
 * The client has a similar check, but that check would also break the connection of a busy node, and lose frames. This is because
 * the answer to a ping arrives behind all frames that the node has not processed yet.
 */
export async function reconnectIfSilent(connection: NatsConnectionImpl, pingsMax: number): Promise<void> {
  let heard = '';
  let silentPings = 0;
  for await (const status of connection.status()) {
    if (status.type !== 'ping') continue;
    const { socket } = connection.protocol.transport as { readonly socket?: Socket };
    // Received bytes show that the server is alive, even if no message is complete: a large one can take several ping intervals to
    // arrive. Processed messages count too, because the client may have read their bytes long before.
    const now = `${socket?.bytesRead} ${connection.stats().inBytes}`;
    silentPings = status.pendingPings === 1 || now !== heard ? 0 : silentPings + 1;
    heard = now;
    if (silentPings < pingsMax) continue;
    silentPings = 0;
    void connection.reconnect();
    // Without this call, the client would wait until its last bytes are sent, which never happens on a dead connection.
    connection.protocol.transport.discard();
  }
}
