import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { TransportCapability, TransportFixture } from '@paxakos/conformance/transport';
import type { NodeInfo } from '@paxakos/core/contracts';
import { certificateAuthority, freePort } from '@paxakos/servers';
import { tcpTransport } from '../src/index.ts';

/** The capabilities that this transport declares in the conformance suite. */
export const tcpCapabilities: readonly TransportCapability[] = [
  'ordered',
  'privateFrames',
  'multiCluster',
  'reportsDrops',
  'reportsConnections',
  'resources',
  'memory',
];

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** Returns a DNS name for any id. */
const nameOf = (id: string): string => `n${Buffer.from(id).toString('hex')}`;

/** Returns a fixture whose nodes listen on the loopback interface, or on Unix sockets. With `secure`, they have a key and certificates. */
export async function tcpFixture(kind: 'tcp' | 'unix' | 'secure' = 'tcp'): Promise<TransportFixture> {
  const folder = await mkdtemp(join(tmpdir(), 'pt-'));
  const authority = kind === 'secure' ? await certificateAuthority() : undefined;
  const infos = new Map<string, Promise<NodeInfo>>();
  const children: ChildProcess[] = [];
  const infoOf = (id: string, cluster: string): Promise<NodeInfo> => {
    const name = JSON.stringify([cluster, id]);
    const path = join(folder, `${infos.size}`);
    const create = async () => ({
      id,
      address: kind === 'unix' ? `unix://${path}` : `tcp://127.0.0.1:${await freePort()}`,
    });
    if (!infos.has(name)) infos.set(name, create());
    return infos.get(name) as Promise<NodeInfo>;
  };
  const kill = async (child: ChildProcess): Promise<void> => {
    if (child.kill('SIGKILL')) await once(child, 'exit');
  };
  return {
    async node(id, cluster = 'main') {
      const secrets = authority && { key: 'k'.repeat(32), tls: { ...(await authority.issue(nameOf(id))), nameOf } };
      return { info: await infoOf(id, cluster), transport: tcpTransport(secrets) };
    },
    resources: () => process.getActiveResourcesInfo(),
    memoryBytes() {
      // The first collection frees the objects, and the second one their buffers.
      collectGarbage();
      collectGarbage();
      const { arrayBuffers, heapUsed } = process.memoryUsage();
      return arrayBuffers + heapUsed;
    },
    async remote(id, home) {
      const info = await infoOf(id, 'main');
      const child = fork(new URL('./echo-node.js', import.meta.url), [JSON.stringify([info, home])]);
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
      await rm(folder, { recursive: true, force: true });
    },
  };
}
