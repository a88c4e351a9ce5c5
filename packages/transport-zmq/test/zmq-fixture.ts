import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { RemoteNode, TransportCapability, TransportFixture } from '@paxakos/conformance/transport';
import type { NodeInfo } from '@paxakos/core/contracts';
import { freePort } from '@paxakos/servers';
import { type CurveKeyPair, curveKeyPair, zmqTransport } from '../src/index.ts';

/** The capabilities that this transport declares in the conformance suite. */
export const zmqCapabilities: readonly TransportCapability[] = [
  'ordered',
  'privateFrames',
  'multiCluster',
  'reportsDrops',
  'reportsConnections',
  'resources',
  'memory',
];

/** The longest time that a test waits for an expected event, in ms. */
export const livenessMs = 60_000;

/** Makes a folder with a short path, because the path of a socket must be short. */
export function temporaryFolder(): Promise<string> {
  return mkdtemp(join(tmpdir(), 'pz-'));
}

/**
 * Returns the resident memory of the process after a garbage collection, without the unused part of the JavaScript heap, in bytes.
 * It includes the queues of libzmq.
 */
export function memoryBytes(): number {
  setFlagsFromString('--expose-gc');
  const collect: unknown = runInNewContext('gc');
  if (typeof collect === 'function') collect();
  const { rss, heapTotal, heapUsed } = process.memoryUsage();
  return rss - heapTotal + heapUsed;
}

const echoScript = fileURLToPath(new URL('./echo-process.js', import.meta.url));

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const gone = once(child, 'exit');
  child.kill('SIGKILL');
  await gone;
}

/** Returns a fixture whose nodes listen on the loopback interface, or on Unix sockets in a folder. */
export async function zmqFixture({ kind = 'tcp', curve = false }): Promise<TransportFixture> {
  const folder = kind === 'ipc' ? await temporaryFolder() : undefined;
  const infos = new Map<string, NodeInfo>();
  const keys = new Map<string, CurveKeyPair>();
  const children: ChildProcess[] = [];
  const peers: Record<string, Record<string, string>> = {};

  async function infoOf(id: string, cluster: string): Promise<NodeInfo> {
    const name = JSON.stringify([cluster, id]);
    const known = infos.get(name);
    if (known !== undefined) return known;
    const address =
      folder === undefined ? `tcp://127.0.0.1:${await freePort()}` : `ipc://${join(folder, `${infos.size}`)}`;
    const info = { id, address };
    infos.set(name, info);
    const pair = curveKeyPair();
    keys.set(name, pair);
    peers[cluster] = Object.assign(peers[cluster] ?? {}, { [id]: pair.publicKey });
    return info;
  }

  return {
    async node(id, cluster = 'main') {
      const info = await infoOf(id, cluster);
      const pair = keys.get(JSON.stringify([cluster, id]));
      const secured = curve && pair !== undefined ? { curve: { ...pair, peers: peers[cluster] ?? {} } } : {};
      return { info, transport: zmqTransport(secured) };
    },
    resources: () => process.getActiveResourcesInfo(),
    memoryBytes,
    async remote(id, home): Promise<RemoteNode> {
      const info = await infoOf(id, 'main');
      const child = fork(echoScript, [JSON.stringify(info), JSON.stringify(home)]);
      children.push(child);
      await once(child, 'message');
      return {
        info,
        pause: () => void child.kill('SIGSTOP'),
        resume: () => void child.kill('SIGCONT'),
        kill: () => kill(child),
      };
    },
    async [Symbol.asyncDispose]() {
      await Promise.all(children.map(kill));
      if (folder !== undefined) await rm(folder, { recursive: true, force: true });
    },
  };
}
