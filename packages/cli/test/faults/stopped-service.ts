// Services that stop or crash, and the requests of a command to their directories.
import { createHash } from 'node:crypto';
import { type BigIntStats, cpSync, lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { fsStorage, startNode } from 'paxakos';
import { AdminClient } from '../../src/cluster/admin-client.ts';
import { DirectoryAccess } from '../../src/cluster/directory-access.ts';

/** Starts a sole member with small files. */
export async function startService(t: ExecutionContext, directory: string, options: object = {}) {
  const node = await startNode({
    id: 'a',
    members: [{ id: 'a', address: 'tcp://10.0.0.1:7000' }],
    transport: memoryNetwork().transport('a'),
    storage: fsStorage({ directory, segmentBytes: 16_384 }),
    maps: { config: true },
    schedules: true,
    logger: false,
    ...(options as Record<never, never>),
  });
  t.teardown(() => node.stop());
  return node;
}

/** After a plain `lstatSync` of a socket, Node.js stops following links in its imports, and would load packages twice. */
export const statsOf = (path: string): BigIntStats => lstatSync(path, { bigint: true });

/** Returns a directory as a kill of its idle service would leave it. */
export function crashedCopy(t: ExecutionContext, directory: string): string {
  const copy = dataFolder(t);
  const filter = (path: string): boolean => !statsOf(path).isSocket();
  for (;;)
    try {
      cpSync(directory, copy, { recursive: true, filter });
      return copy;
    } catch (error) {
      // The service renames its sync mark after each write.
      if (Object(error).code !== 'ENOENT') throw error;
    }
}

/** Returns the name, the time of change and the digest of each file that `names` matches. */
export function filesIn(directory: string, names = /./): readonly string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => names.test(name))
    .sort()
    .map((name) => {
      const stats = statsOf(join(directory, name));
      const bytes = stats.isFile() ? readFileSync(join(directory, name)) : '';
      return `${name} ${stats.mtimeNs} ${createHash('md5').update(bytes).digest('hex')}`;
    });
}

/** Makes the requests of one command with `--stale` in this process. */
export async function asCommand<Result>(
  directory: string,
  requests: (client: AdminClient) => Promise<Result>,
  member?: string,
): Promise<Result> {
  const access = new DirectoryAccess(directory, member, true);
  try {
    return await requests(new AdminClient(access, undefined, 60_000));
  } finally {
    await access.close();
  }
}

export const get = (directory: string, path: string, fields = {}, member?: string): Promise<object> =>
  asCommand(directory, (client) => client.get(path, fields), member);

export const post = (directory: string, path: string, fields = {}, member?: string): Promise<object> =>
  asCommand(directory, (client) => client.post(path, fields), member);

export const backupOf = (directory: string, member?: string): Promise<Buffer> =>
  asCommand(
    directory,
    async (client) => Buffer.concat(await (await client.open('GET', '/api/backup', {})).toArray()),
    member,
  );

/** Writes a module that can import `paxakos`, and returns its path. */
export function moduleWith(t: ExecutionContext, source: string): string {
  const file = join(dataFolder(t), 'module.mjs');
  writeFileSync(file, source.replace("'paxakos'", JSON.stringify(import.meta.resolve('paxakos'))));
  return file;
}
