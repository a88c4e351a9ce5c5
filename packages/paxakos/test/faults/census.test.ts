// Goal: the log uses only what each possible host of a machine reads, and a process that could not host knows it at its start. Method: real
// directories and threads, and real processes where one is paused or killed.
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeStatus } from '@paxakos/admin';
import { memoryNetwork } from '@paxakos/core/memory';
import { files } from '@paxakos/storage-fs/internal';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { defineMember, type ReplicaOptions, startNode, startReplica } from '../../src/index.ts';
import { Census } from '../../src/replica/census/census.ts';
import { OwnCard } from '../../src/replica/folder/own-card.ts';
import { fee, member, newer, pay } from '../bank.ts';
import { SteeredReplica } from './steered-replica.ts';

const bank = new URL('../bank.js', import.meta.url).href;
const works = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => true,
    () => false,
  );
const cardsIn = (storage: string): string[] =>
  readdirSync(join(storage, 'replicas')).filter((name) => /^card-.*(note|sock)$/.test(name));

async function start(t: ExecutionContext, storage: string, more: Partial<ReplicaOptions> = {}) {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const replica = await startReplica({ storage, logger: { warn: note, error: note }, ...more });
  t.teardown(() => replica.stop());
  return Object.assign(replica, { lines });
}

test('H106: a paused process with an older module holds a new type back, also after a takeover, until it dies', async (t) => {
  const storage = dataFolder(t);
  const host = await start(t, storage, { member: newer });
  await start(t, storage, { member: newer });
  // A caller without a definition does not wait for a reload. Neither script holds anything back.
  const script = await start(t, storage, { canHost: false });
  await start(t, storage, { canHost: false, member });
  const old = await SteeredReplica.start(t, { storage, member: bank });
  const refusal = { code: 'PAXAKOS_UPGRADE', message: new RegExp(`process ${old.child.pid}$`) };
  await t.throwsAsync(script.append(fee('ada')), refusal);
  old.child.kill('SIGSTOP');
  await host.stop();
  await script.append(pay('ada', 5));
  await t.throwsAsync(script.append(fee('ada')), refusal);
  await old.end('SIGKILL');
  await until('the type is admitted', () => works(script.append(fee('ada'))));
  t.is(cardsIn(storage).length, 2);
});

test('H106: a process that lacks a used type says so before it is ready, and leaves the directory alone', async (t) => {
  const storage = dataFolder(t);
  const host = await start(t, storage, { member: newer, admin: { port: 0 } });
  await host.append(fee('ada'));
  for (const older of [bank, member, undefined]) {
    const replica = await start(t, storage, { member: older });
    t.regex(replica.lines.join('\n'), /leaves the member to another one: member lacks the type "fee"/);
    t.like(await replica.health({ waitMs: 60_000 }), { isHealthy: true, canHost: false, details: [{ code: 'unfit' }] });
  }
  t.like(await host.health(), { canHost: true });
  const { processes } = (await (await fetch(`${host.admin.url}/api/status`)).json()) as NodeStatus;
  t.like(processes, [
    { role: 'host', pid: process.pid, version: 1 },
    { role: 'unfit', lacks: 'the type "fee"' },
  ]);
  const heir = await start(t, storage, { member: newer });
  await host.stop();
  await heir.append(pay('ada', 5));
  t.true(heir.isHost);
});

test('H106: a process without a state holds no type back, and learns that it has become unfit', async (t) => {
  const storage = dataFolder(t);
  await start(t, storage, { member });
  const other = await start(t, storage, { member: defineMember({}) });
  t.true((await other.health()).canHost);
  await other.append(pay('ada', 5));
  await until('it knows', () => other.lines.some((line) => line.includes('lacks the type "pay"')));
});

test('H106: a card returns after a cleaner has deleted it, and damaged files hinder no start', async (t) => {
  const storage = dataFolder(t);
  const host = await start(t, storage, { member });
  const cards = cardsIn(storage);
  t.is(cards.length, 2);
  for (const name of cards) rmSync(join(storage, 'replicas', name), { force: true });
  await until('the card is back', () => cardsIn(storage).length === 2);
  await host.stop();
  t.deepEqual(cardsIn(storage), []);
  for (const name of [...cards, 'census.note']) writeFileSync(join(storage, 'replicas', name), '{"unfit":');
  await (await start(t, storage, { member })).append(pay('ada', 5));
});

test('H106: the first keepTtl works although a member has been down since before the others restarted', async (t) => {
  const [folder, network, members] = [dataFolder(t), memoryNetwork(), ['a', 'b', 'c']];
  const run = async (id: string) => {
    const place = { id, members, transport: network.transport(id), storage: join(folder, id) };
    const node = await startNode({ ...place, maps: { m: true }, logger: false });
    t.teardown(async () => void (await node.stop()));
    return node;
  };
  const founders = await Promise.all(members.map(run));
  for (const node of founders) await node.maps.m.set('key', 1, { ttlMs: 600_000 });
  for (const node of founders.reverse()) await node.stop();
  const [a] = await Promise.all([run('a'), run('b')]);
  await t.notThrowsAsync(a.maps.m.set('key', 2, { keepTtl: true }));
});

test.serial('H126: a census misses neither a process nor a change of its card for a lack of descriptors', async (t) => {
  const directory = dataFolder(t);
  let role = 'reserve';
  const equipment = { parts: [], hasMember: false, hasSchemas: false };
  const content = () => ({
    pid: 1,
    hostname: 'h',
    release: '0.9.0',
    role,
    versions: [1],
    formats: {},
    hasOwnState: false,
    equipment,
  });
  const card = new OwnCard(directory, content, () => {});
  const census = new Census(directory, equipment);
  const { readText, writeFile } = files;
  const restore = (): unknown => Object.assign(files, { readText, writeFile });
  t.teardown(() => [restore(), census.end(), card.close()].at(-1) as Promise<void>);
  // A real limit cannot refuse just these calls.
  const refuse = () => Promise.reject(Object.assign(new Error('no descriptor'), { code: 'EMFILE' }));
  let refusedReads = 0;
  const readNoCard: typeof readText = (path) => (path.includes('card-') && ++refusedReads ? refuse() : readText(path));
  const hasRole = async (): Promise<boolean> => census.scan().then(() => census.cards[0]?.role === role);

  await card.refresh();
  Object.assign(files, { readText: readNoCard });
  await t.throwsAsync(census.begin(), { code: 'EMFILE' });
  restore();
  await until('the card', hasRole);

  role = 'heir';
  Object.assign(files, { writeFile: refuse });
  await card.refresh();
  restore();
  await until('the card is written again', hasRole);

  role = 'loading';
  await card.refresh();
  Object.assign(files, { readText: readNoCard });
  const before = refusedReads;
  await until('a failed read', () => census.scan().then(() => refusedReads > before));
  restore();
  await until('the card is read again', hasRole);
});
