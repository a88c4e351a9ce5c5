// Goal: one `restore` command restores one machine, no entrance begins empty beside restored data, and the remedy for a damaged directory
// fits the number of members. Method: real directories and the real command; the tests follow each remedy, and then read the data.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { freePort } from '@paxakos/servers';
import { fsStorage } from '@paxakos/storage-fs';
import { bytesOf, dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode, startReplica } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';

const common = { locks: true, maps: { config: true }, logger: false } as const;

async function start(t: ExecutionContext, folder: string, id: string, members: readonly string[], bus = folder) {
  const troubles: string[] = [];
  const note = (_fields: object, line: string): void => void troubles.push(line);
  const node = await startNode({
    ...common,
    id,
    members,
    transport: `memory:${bus}`,
    storage: join(folder, id),
    logger: { warn: note, error: note },
  });
  t.teardown(() => node.stop());
  return Object.assign(node, { troubles });
}

/** Starts a cluster in `folder`/old, stores a value, and writes a backup. */
async function backedUp(t: ExecutionContext, ids: readonly string[]) {
  const folder = dataFolder(t);
  const old = join(folder, 'old');
  const nodes = await Promise.all(ids.map((id) => start(t, old, id, ids)));
  const first = nodes[0] as (typeof nodes)[number];
  await first.maps.config.set('kept', 7);
  const file = join(folder, 'backup');
  writeFileSync(file, await bytesOf(await first.takeSnapshot({ consistency: 'stale' })));
  const token = await first.locks.using('job', (lock) => lock.token);
  const stop = () => Promise.all(nodes.map((node) => node.stop()));
  const restore = (...args: string[]) => ran(t, ['restore', file, '--yes', ...args]);
  return { folder, old, nodes, first, token, stop, restore };
}

function damage(directory: string): void {
  const path = join(directory, readdirSync(directory).find((name) => name.endsWith('.state')) ?? '');
  writeFileSync(path, readFileSync(path).fill(7, 20, 30));
}

/** Replaces a directory with its copy, as a move to another disk does. */
function move(directory: string): void {
  renameSync(directory, `${directory}.original`);
  cpSync(`${directory}.original`, directory, { recursive: true });
}

test('H116 serve: members that were all moved vote after force-active, and their versions jump', async (t) => {
  const [folder, ids] = [dataFolder(t), ['a', 'b']];
  const env = { PAXAKOS_TOKEN: 'the-token-of-this-test-cluster' };
  const ports: Record<string, number> = { a: await freePort(), b: await freePort() };
  const on = (id: string, ...args: string[]) => ran(t, [...args, '--url', `http://127.0.0.1:${ports[id]}`], { env });
  const serveAll = () =>
    ids.map((id) => {
      const place = ['--id', id, '--members', ids.join(), '--bus', `tcp+unix://${folder}`];
      return new DemoRun(t, ['serve', ...place, '--admin-port', String(ports[id]), '--data', join(folder, id)], {
        env,
      });
    });
  const ready = (id: string) => until(`${id} is ready`, async () => (await on(id, 'ready')).code === 0);
  const before = serveAll();
  for (const id of ids) await ready(id);
  t.like(await on('a', 'map', 'set', 'config', 'kept', 'seven'), { code: 0 });
  for (const run of before) run.process.kill('SIGTERM');
  for (const run of before) await run.ended();
  for (const id of ids) move(join(folder, id));
  for (const run of serveAll()) await run.says(/is a copy .*paxakos force-active/);
  t.not((await on('a', 'ready')).code, 0);
  for (const id of ids) await until('the vote', async () => (await on(id, 'force-active', id, '--yes')).code === 0);
  await ready('a');
  t.regex((await on('b', 'map', 'get', 'config', 'kept')).out, /seven/);
  t.regex((await on('a', 'map', 'set', 'config', 'kept', 'eight', '--json')).out, /"version": ?\d{10}/);
});

const corrupt = { code: 'PAXAKOS_STORAGE_CORRUPT' };

test('a sole member: the remedy for damage is a restore, after which the unchanged replica has its data', async (t) => {
  const { old, token, stop, restore } = await backedUp(t, ['a']);
  await stop();
  const storage = join(old, 'a');
  damage(storage);
  for (const entrance of [() => start(t, old, 'a', ['a']), () => startReplica({ ...common, storage })]) {
    const { message } = await t.throwsAsync(entrance, corrupt);
    t.regex(message, /Delete nothing.*no other voter.*paxakos restore FILE --data/);
    t.notRegex(message, /empty|rejoin/);
  }
  const inspected = await ran(t, ['inspect', storage]);
  t.is(inspected.code, 8);
  t.regex(inspected.err, /Delete nothing.*If this node is the only voter.*restore.*If other voters.*force-active/);
  t.like(await restore('--data', storage), { code: 6 });
  const names = readdirSync(storage);
  mkdirSync(join(storage, '.old'));
  for (const name of names) renameSync(join(storage, name), join(storage, '.old', name));
  t.like(await restore('--data', storage), { code: 0 });
  t.regex((await ran(t, ['inspect', storage])).out, /restored +a backup of/);
  for (const life of [1, 2]) {
    const replica = await startReplica({ ...common, storage });
    t.teardown(() => replica.stop());
    t.is((await replica.maps.config.get('kept'))?.value, 6 + life);
    t.true((await replica.locks.using('job', (lock) => lock.token)) > token + 2 ** 31);
    await replica.maps.config.set('kept', 8);
    await replica.stop();
  }
  t.is(readdirSync(storage).filter((name) => name.endsWith('.state')).length, 1);
});

test('restore --data: three machines restore one by one, and wait for one that was forgotten', async (t) => {
  const ids = ['a', 'b', 'c'];
  const { folder, first, token, stop, restore } = await backedUp(t, ids);
  await stop();
  const data = join(folder, 'new');
  for (const id of ['a', 'b']) t.like(await restore('--data', join(data, id)), { code: 0 });
  const early = await Promise.all(ids.map((id) => start(t, data, id, ids)));
  const hasExplained = () =>
    early[2]?.troubles.some((text) => /a backup of round \d+, and this .* no backup/.test(text));
  await until('the difference is named', () => hasExplained() === true);
  t.true(early.every(({ clusterId }) => clusterId === undefined));
  await Promise.all(early.map((node) => node.stop()));
  renameSync(join(data, 'c'), join(folder, 'empty'));
  t.like(await restore('--data', join(data, 'c')), { code: 0 });
  for (const node of await Promise.all(ids.map((id) => start(t, data, id, ids)))) {
    await until('the cluster is founded', () => node.clusterId !== undefined);
    t.is((await node.maps.config.get('kept'))?.value, 7);
    t.true((await node.locks.using('job', (lock) => lock.token)) > token + 2 ** 31);
    t.not(node.clusterId, first.clusterId);
  }
});

test('one of three members: rejoins after damage, and a restore on its machine rolls nothing back', async (t) => {
  const ids = ['a', 'b', 'c'];
  const { folder, old, nodes, first, restore } = await backedUp(t, ids);
  await first.maps.config.set('kept', 8);
  await nodes[2]?.stop();
  damage(join(old, 'c'));
  await t.throwsAsync(start(t, old, 'c', ids), { ...corrupt, message: /If a majority .* an empty one: it rejoins/ });
  t.like(await restore('--data', join(folder, 'new', 'c')), { code: 0 });
  const c = await start(t, join(folder, 'new'), 'c', ids, old);
  await until('c has found its cluster', () => c.clusterId !== undefined);
  t.is((await c.maps.config.get('kept'))?.value, 8);
  t.regex(c.troubles.join(), /ignores its backup/);
});

if (isVerifying)
  test('one of two members: the remedy for damage includes the forced vote, and loses nothing', async (t) => {
    const ids = ['a', 'b'];
    const { folder, old, nodes, first } = await backedUp(t, ids);
    await nodes[1]?.stop();
    damage(join(old, 'b'));
    await t.throwsAsync(start(t, old, 'b', ids), { ...corrupt, message: /If the other voter runs .*forceActive/ });
    const b = await start(t, join(folder, 'new'), 'b', ids, old);
    await until('b has the log', () => b.round >= first.round);
    t.false((await first.health()).hasQuorum);
    t.regex((await b.health()).details.find(({ code }) => code === 'notVoting')?.remedy ?? '', /forceActive/);
    await b.forceActive();
    await b.maps.config.set('more', 1);
    t.is((await b.maps.config.get('kept'))?.value, 7);
  });

test('no entrance founds a cluster above or below the directory of a node', async (t) => {
  const { folder, stop, restore } = await backedUp(t, ['a']);
  await stop();
  const [above, below] = [join(folder, 'data'), join(folder, 'own', 'a')];
  t.regex((await restore('--to', above)).out, /use --data/);
  t.like(await restore('--data', join(folder, 'own')), { code: 0 });
  t.like(await restore('--data', below), { code: 6 });
  t.like(await restore('--data', above), { code: 6 });
  t.like(await restore('--data', below, '--to', above), { code: 2 });
  const alone = { id: 'a', members: ['a'] };
  const state = {
    create: () => ({ apply() {}, freeze: () => null }),
    thaw: () => ({ apply() {}, freeze: () => null }),
  };
  for (const [storage, message] of [
    [above, /lies below it, in ".*data\/a"/],
    [folder, /lies below it, in ".*own"/],
    [below, /lies in ".*own", which holds/],
  ] as const) {
    const refusal = { code: 'PAXAKOS_INVALID', message };
    await t.throwsAsync(startReplica({ storage }), refusal);
    await t.throwsAsync(startNode({ ...common, ...alone, transport: `memory:${folder}`, storage }), refusal);
    const transport = memoryNetwork().transport('a');
    const node = createNode({ ...alone, state, transport, storage: fsStorage({ directory: storage }) });
    await t.throwsAsync(node.start(), refusal);
  }
  const place = ['--id', 'a', '--members', 'a', '--bus', `tcp+unix://${folder}`, '--admin-port', '0'];
  const served = await ran(t, ['serve', ...place, '--data', above]);
  t.is(served.code, 2);
  t.regex(served.err, /lies below it/);
  t.deepEqual(readdirSync(above), ['a']);
  t.false(existsSync(below));
});

if (isVerifying)
  test('a second node may still begin inside the directory of a running one, with a warning', async (t) => {
    const { old } = await backedUp(t, ['a']);
    const inner = await start(t, join(old, 'a'), 'x', ['x']);
    await inner.maps.config.set('key', 1);
    t.regex(inner.troubles.join(), /lies in ".*a", which holds/);
  });
