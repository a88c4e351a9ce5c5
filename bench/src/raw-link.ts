import { once } from 'node:events';
import { createConnection, createServer } from 'node:net';
import { connect } from '@nats-io/transport-node';
import { memoryNetwork } from '@paxakos/core/memory';
import { Redis } from 'ioredis';
import { Pull, Push } from 'zeromq';
import type { BusName } from './bench-bus.ts';

/** Sends frames with a client library directly, without a transport of this project. The client has its default settings. */
export interface RawSender {
  /** If this returns a promise, the caller must await the promise before the next call. */
  send(frame: Uint8Array): Promise<void> | undefined;
  close(): Promise<void>;
}

const channel = 'bench';

/** The size of each frame, in bytes. */
export const frameBytes = 100;

/** Creates a sender that uses the same client library as the transport for this bus. */
export async function rawSender(bus: Exclude<BusName, 'memory'>, url: string): Promise<RawSender> {
  if (bus === 'nats') {
    const connection = await connect({ servers: url });
    return {
      send(frame) {
        connection.publish(channel, frame);
        return undefined;
      },
      close: () => connection.close(),
    };
  }
  if (bus === 'redis') {
    const redis = new Redis(url);
    return {
      send(frame) {
        redis.publish(channel, frame as Buffer).catch(() => {});
        return undefined;
      },
      close: async () => redis.disconnect(),
    };
  }
  if (bus === 'tcp') {
    const socket = createConnection(url);
    return {
      send(frame) {
        if (socket.writableCorked === 0) {
          socket.cork();
          process.nextTick(() => socket.uncork());
        }
        socket.write(frame);
        return undefined;
      },
      close: async () => void socket.destroy(),
    };
  }
  const push = new Push({ linger: 0 });
  push.connect(url);
  return { send: (frame) => push.send(frame), close: async () => push.close() };
}

/** Receives frames with the same client library until the process ends. Resolves once frames can arrive. */
export async function rawReceiver(bus: Exclude<BusName, 'memory'>, url: string, onFrame: () => void): Promise<void> {
  if (bus === 'nats') {
    const connection = await connect({ servers: url });
    connection.subscribe(channel, { callback: onFrame });
    await connection.flush();
  } else if (bus === 'redis') {
    const redis = new Redis(url);
    redis.on('messageBuffer', onFrame);
    await redis.subscribe(channel);
  } else if (bus === 'tcp') {
    let bytes = 0;
    const count = ({ length }: Buffer): void => {
      for (bytes += length; bytes >= frameBytes; bytes -= frameBytes) onFrame();
    };
    await once(createServer((socket) => socket.on('data', count)).listen(url), 'listening');
  } else {
    const pull = new Pull();
    await pull.bind(url);
    void receiveAll(pull, onFrame);
  }
}

async function receiveAll(pull: Pull, onFrame: () => void): Promise<void> {
  for await (const _frame of pull) onFrame();
}

/** Connects two nodes over the in-memory network. Both are in this process. */
export async function memoryLink(onFrame: () => void): Promise<RawSender> {
  const network = memoryNetwork();
  const [a, b] = [network.transport('a'), network.transport('b')];
  await a.open({ id: 'a' }, () => {}, 'bench');
  await b.open({ id: 'b' }, onFrame, 'bench');
  return {
    send(frame) {
      a.send([{ id: 'b' }], frame);
      return undefined;
    },
    async close() {
      await a.close();
      await b.close();
    },
  };
}
