// Goal: `restore`, `inspect` and `backup` accept only intact data, and change nothing else. Method: take a backup of a real node, damage
// copies of it and of its directory, and compare all files before and after each command.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { bytesOf, dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode } from 'paxakos';
import { ran } from '../run-command.ts';

/** A program that knows nothing of backups. */
const start = (folder: string) =>
  startNode({
    id: 'a',
    members: ['a'],
    cluster: 'shop\u001b[2J!',
    transport: `memory:${folder}`,
    storage: join(folder, 'a'),
    locks: true,
    maps: { config: true },
    tuning: { foundingDelayMs: 1 },
    logger: false,
  });

async function backedUp(t: ExecutionContext) {
  const folder = dataFolder(t);
  const node = await start(join(folder, 'old'));
  t.teardown(() => node.stop());
  await node.members.add('never-started');
  // The state has several parts, and the file several chunks.
  for (const key of ['x', 'y', 'z']) await node.maps.config.set(key, key.repeat(500_000));
  const bytes = await bytesOf(await node.takeSnapshot({ consistency: 'stale' }));
  writeFileSync(join(folder, 'backup'), bytes);
  return { folder, node, bytes, file: join(folder, 'backup') };
}

function filesIn(folder: string): readonly unknown[] {
  return ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()].map((name) => {
    const stats = statSync(join(folder, name));
    return [
      name,
      stats.mtimeMs,
      stats.isFile() &&
        createHash('sha1')
          .update(readFileSync(join(folder, name)))
          .digest('hex'),
    ];
  });
}

test('restore: the unchanged program continues from the backup, with higher tokens and versions', async (t) => {
  const { folder, node, file } = await backedUp(t);
  const { version } = await node.maps.config.set('late', 1);
  const token = await node.locks.using('job', (lock) => lock.token);
  const to = join(folder, 'new');
  const unconfirmed = await ran(t, ['restore', file, '--to', to]);
  t.is(unconfirmed.code, 2);
  t.regex(unconfirmed.err, /"shop\\u001b\[2J!".*are lost.*--yes/s);
  t.deepEqual(readdirSync(folder), ['backup', 'old']);
  t.like(await ran(t, ['restore', '--yes', file, '--to', to]), { code: 0 });
  t.deepEqual(readdirSync(to), ['a']);
  const before = filesIn(to);
  t.like(await ran(t, ['restore', '--yes', file, '--to', to]), { code: 6 });
  t.deepEqual(filesIn(to), before);

  const restored = await start(to);
  t.teardown(() => restored.stop());
  t.is((await restored.maps.config.get('z'))?.value, 'z'.repeat(500_000));
  t.is(await restored.maps.config.get('late'), undefined);
  t.true((await restored.maps.config.set('x', 1)).version > version + 2 ** 31);
  t.true((await restored.locks.using('job', (lock) => lock.token)) > token + 2 ** 31);
  t.not(restored.clusterId, node.clusterId);
});

test('restore, inspect and backup: refuse a truncated or damaged backup, and leave nothing behind', async (t) => {
  const { folder, bytes } = await backedUp(t);
  const flipped = bytes.map((byte, at) => (at === bytes.length - 100 ? byte ^ 1 : byte));
  writeFileSync(join(folder, 'cut'), bytes.subarray(0, -1));
  writeFileSync(join(folder, 'flipped'), flipped);
  const out = join(folder, 'out');
  mkdirSync(out);
  const server = createServer((_request, response) => response.end(flipped)).listen(0, '127.0.0.1');
  t.teardown(() => server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  for (const args of [
    ['restore', join(folder, 'cut'), '--to', join(out, 'data'), '--yes'],
    ['inspect', join(folder, 'flipped')],
    ['backup', join(out, 'backup'), '--url', url],
  ])
    t.like(await ran(t, args), { code: 8, out: '' }, args[0]);
  t.deepEqual(readdirSync(out), []);
});

test('inspect: reports a running node, a torn write and damage, and changes nothing', async (t) => {
  const { folder, node } = await backedUp(t);
  const directory = join(folder, 'old', 'a');
  t.regex((await ran(t, ['inspect', directory])).err, /in use by a running node/);
  await node.stop();
  const change = (ending: string, at: number): void => {
    const path = join(directory, readdirSync(directory).find((name) => name.endsWith(ending)) ?? '');
    writeFileSync(path, readFileSync(path).fill(7, at, at + 10));
  };
  change('.seg', 4_000_000);
  const before = filesIn(directory);
  const { code, out } = await ran(t, ['inspect', '--json', directory]);
  t.is(code, 0);
  const report = JSON.parse(out) as { tornBytes: number };
  t.like(report, { node: 'a', cluster: 'shop\u001b[2J!', clusterId: node.clusterId, committed: node.round });
  t.true(report.tornBytes > 0);
  t.deepEqual(filesIn(directory), before);
  change('.state', 1_000_000);
  t.like(await ran(t, ['inspect', directory]), { code: 8 });
});
