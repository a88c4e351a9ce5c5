import { realTime, whenAborted } from '@paxakos/core/plugin-kit';
import type { StreamLine } from '../answers.ts';
import type { Call } from '../http/route.ts';

const aliveMs = 1_000;

/** Begins a stream, and sends a heartbeat line each second, so that the client can distinguish an idle stream from a dead or cut-off node. */
export function keepAlive({ node, reply, signal }: Call): void {
  let isWriting = false;
  const send = async (): Promise<void> => {
    if (isWriting) return;
    isWriting = true;
    const { status } = node.host.node;
    const line: StreamLine = { type: 'alive', isStale: status !== 'leading' && status !== 'following' };
    await reply.line(line);
    isWriting = false;
  };
  signal.throwIfAborted();
  void send();
  const timer = realTime.setInterval(() => void send(), aliveMs);
  whenAborted(signal, () => realTime.clearInterval(timer));
}
