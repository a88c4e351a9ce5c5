// Goal: no list, range or watch shows an item that `authorize` denies. Method: a client of members on a virtual clock.
import type { Authorize } from '@paxakos/link';
import test from 'ava';
import { ClientCluster, collect } from './client-cluster.ts';

const noSecrets: Authorize = async ({ name, key = name }) => !key.startsWith('secret');
const keysOf = (items: readonly { readonly key: string }[]): string[] => items.map(({ key }) => key);
const namesOf = (items: readonly { readonly name: string }[]): string[] => items.map(({ name }) => name);

async function guarded(authorize: Authorize) {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize };
  await cluster.startAll();
  const run = <Result>(work: Promise<Result>): Promise<Result> => cluster.clock.run(work);
  return { cluster, run, member: cluster.node('a'), client: await cluster.connect('w') };
}

test('P14 entries and watch leave out a denied key, even if such keys fill whole pages', async (t) => {
  const { cluster, run, member, client } = await guarded(noSecrets);
  for (const key of ['secret/1', 'secret/2', 'secret/3']) await run(member.maps.config.set(key, 'x'.repeat(530_000)));
  for (const key of ['a', 'y', 'z']) await run(member.maps.config.set(key, 'open'));
  const { config } = client.maps;
  t.deepEqual(keysOf(await run(config.entries())).sort(), ['a', 'y', 'z']);
  t.deepEqual(keysOf(await run(config.entries({ limit: 2 }))), ['a', 'y']);
  t.deepEqual(keysOf(await run(config.entries({ after: 'a', limit: 1 }))), ['y']);
  t.deepEqual(await run(config.entries({ prefix: 's' })), []);
  const watch = collect(config.watch({ prefix: '' }));
  await cluster.clock.until(() => watch.items.length >= 3);
  await run(member.maps.config.delete('secret/1'));
  for (const key of ['secret/4', 'b']) await run(member.maps.config.set(key, 'new'));
  await cluster.clock.until(() => watch.items.at(-1)?.key === 'b');
  t.deepEqual(keysOf(watch.items), ['a', 'y', 'z', 'b']);
});

test('P14 a list of locks leaves out a denied lock, election or schedule', async (t) => {
  const { run, member, client } = await guarded(
    (request) => !(request.operation === 'readLock' && request.name === 'private') && noSecrets(request),
  );
  const open = ['election/job', 'paxakos/schedule/0/job', 'y', 'z'];
  const denied = ['election/secret', 'paxakos/schedule/0/secret', 'private', 'secret'];
  await run(Promise.all([...open, ...denied].map((name) => member.locks.take(name))));
  t.deepEqual(namesOf(await run(client.locks.list())), open);
  t.deepEqual(namesOf(await run(client.locks.list({ after: 'paxakos/schedule/0/job', limit: 1 }))), ['y']);
  t.deepEqual(await run(client.locks.list({ prefix: 'election/secret' })), []);
  await t.throwsAsync(run(client.locks.holdersOf('paxakos/schedule/0/secret')), { code: 'PAXAKOS_FORBIDDEN' });
});

test('P14 a function that confines a client to a prefix can deny a key below it', async (t) => {
  const { run, member, client } = await guarded(({ key = '' }) => key.startsWith('own/') && key !== 'own/secret');
  for (const key of ['own/a', 'own/secret']) await run(member.maps.config.set(key, 'x'));
  t.deepEqual(keysOf(await run(client.maps.config.entries({ prefix: 'own/' }))), ['own/a']);
});

test('authorize: a function that allows exactly one listing still shows all of it', async (t) => {
  const allowed = ['listLocks ', 'read own/'];
  const { run, member, client } = await guarded(({ operation, name, key = name }) =>
    allowed.includes(`${operation} ${key}`),
  );
  await run(
    Promise.all([member.maps.config.set('own/a', 'x'), member.locks.take('election/a'), member.locks.take('x')]),
  );
  t.deepEqual(keysOf(await run(client.maps.config.entries({ prefix: 'own/' }))), ['own/a']);
  t.deepEqual(namesOf(await run(client.locks.list())), ['election/a', 'x']);
});

test('P14 a watch shows nothing if authorize begins to refuse all while it waits', async (t) => {
  let isUp = true;
  const { cluster, run, member, client } = await guarded((request) => isUp && noSecrets(request));
  const watch = collect(client.maps.config.watch({ prefix: '' }));
  await cluster.clock.pass(100);
  isUp = false;
  await run(member.maps.config.set('secret', 'x'));
  t.like(await run(watch.end), { code: 'PAXAKOS_FORBIDDEN' });
  t.deepEqual(watch.items, []);
});

test('authorize: the error of the client has the reason, also for one of several reads', async (t) => {
  const { run, client } = await guarded(({ name, key = name }, explain) => {
    explain?.(`${key} is\nprivate`);
    return key === 'a';
  });
  const { config } = client.maps;
  const messages = [config.get('a'), config.get('b'), config.set('c', 'x'), client.locks.take('d')].map((call) =>
    call.then(String, ({ message }: Error) => message.split(': ').at(-1)),
  );
  t.deepEqual(await run(Promise.all(messages)), ['undefined', 'b is\\nprivate', 'c is\\nprivate', 'd is\\nprivate']);
});
