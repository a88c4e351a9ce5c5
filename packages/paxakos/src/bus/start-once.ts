// Two nodes with the same bus, cluster name and id get each other's messages. Two shards in one process could so form one log (H116).
import { InvalidError, type Storage, type Transport } from '@paxakos/core';
import { cleanSetting, showText } from '@paxakos/settings';
import { fsStorage } from '@paxakos/storage-fs';
import { isDirectory } from '../preset/node-storage.ts';
import { isAddress } from './connect-transport.ts';

/** The options that say which node starts, and where. */
export interface NodePlace {
  readonly transport?: string | URL | Transport | undefined;
  readonly cluster?: string | undefined;
  readonly id?: string | undefined;
  readonly members?: readonly unknown[] | undefined;
  readonly storage?: string | URL | Storage | false | undefined;
}

interface Running extends AsyncDisposable {
  readonly status: string;
  stop(): Promise<unknown>;
}

interface Start {
  readonly directory: string | undefined;
  started?: Running;
}

/** The starts that have not been stopped, by their bus, cluster name and id. */
const running = new Map<string, Set<Start>>();

/** Matches an address whose port the system chooses, so that it names another bus each time. */
const anyPort = /^(zmq\+)?tcp:.*:[0*]\/?(\?|,|$)/i;

/**
 * Calls `start`, unless this process already runs the same node. Starts on the same directory may overlap, because the lock of the directory lets
 * only one of them run the member. A node counts as running until its `stop` is called, or it fails.
 */
export async function startOnce<Started extends Running>(
  place: NodePlace,
  start: () => Promise<Started>,
): Promise<Started> {
  const { cluster = 'paxakos', id, members, storage, transport } = place;
  const bus = isAddress(transport) ? cleanSetting(String(transport)) : transport?.busName;
  // Tests that run side by side each start a sole member on the nameless bus. Such members send each other nothing.
  const isAlone = bus === 'memory:' && members?.length === 1;
  if (bus === undefined || isAlone || anyPort.test(bus)) return await start();
  const key = JSON.stringify([bus, cluster, id]);
  const own: Start = {
    directory: (isDirectory(storage) ? fsStorage({ directory: storage }) : storage || undefined)?.name,
  };
  const twins = running.getOrInsert(key, new Set());
  const isRival = ({ directory, started }: Start): boolean =>
    started?.status !== 'failed' && (directory === undefined || directory !== own.directory);
  if (twins.values().some(isRival)) {
    const problem = `is ${showText(cluster)}, but this process already runs the node ${showText(String(id))} of that cluster on this bus`;
    throw new InvalidError('cluster', cluster, 'give each cluster its own name, or stop the first node', problem);
  }
  twins.add(own);
  const release = (): void => {
    if (twins.delete(own) && twins.size === 0) running.delete(key);
  };
  const started = await start().catch((error: unknown) => {
    release();
    throw error;
  });
  const stopStarted = started.stop.bind(started);
  const stop = (): Promise<unknown> => {
    release();
    return stopStarted();
  };
  own.started = started;
  return Object.assign(started, { stop, [Symbol.asyncDispose]: stop });
}
