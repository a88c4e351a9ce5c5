// Goal: the seats survive each step of the guide to changing a state. Method: real processes with its modules share a directory.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { commandsOf } from '../stock-folder.ts';
import { type Terminal, UserFolder } from './user-folder.ts';

const guide = 'docs/guides/change-a-state.md';
const page = readFileSync(`../${guide}`, 'utf8');

/** Books what each line of its input says. */
const desk = `import { createInterface } from 'node:readline';
import { connect, startReplica } from 'paxakos';
const [member, place = 'seat-data'] = process.argv.slice(2);
const starting = place.startsWith('tcp:')
  ? connect({ transport: place.replace('//', '//a@'), members: ['a'], member, stopOnSignals: true })
  : startReplica({ storage: place, member, stopOnSignals: true });
const seats = await starting.catch((error) => (console.log(error.message), process.exit(1)));
console.log('ready');
for await (const line of createInterface(process.stdin)) {
  const fields = JSON.parse(line);
  const commit = await seats.append({ id: crypto.randomUUID(), type: 'book', ...fields });
  console.log(await commit.applied(), String(await seats.query(fields.name ? 'waiting' : 'free')));
}`;

async function folderOf(t: ExecutionContext): Promise<UserFolder> {
  const folder = await new UserFolder(t).save('shop/seats', 'seats/seats-2', 'seats/seats-3');
  const textOf = (name: string): string => readFileSync(join(folder.path, name), 'utf8');
  folder.write('seats-1.js', textOf('seats.js'));
  const rollback = /## Roll back.*?```js\n(.*?)```/s.exec(page)?.[1] ?? '';
  folder.write('seats-4.js', textOf('seats-2.js').replace('seats-1', 'seats-3').replace('version: 2,', rollback));
  for (const version of [2, 3])
    folder.write(`alone-${version}.js`, textOf(`seats-${version}.js`).replaceAll(/^.*(previous|migrate).*$/gm, ''));
  folder.write('desk.js', desk);
  return folder;
}

async function open(folder: UserFolder, ...args: string[]): Promise<Terminal> {
  const terminal = folder.start('desk', ...args);
  await terminal.prints(/^ready/);
  return terminal;
}

async function book(terminal: Terminal, count: number, name?: string): Promise<unknown> {
  const from = terminal.lines.length;
  terminal.type(JSON.stringify({ count, name }));
  return (await terminal.prints(/.+/, from))[0];
}

async function statusSays(t: ExecutionContext, folder: UserFolder, text: string): Promise<void> {
  const [status] = (await commandsOf(guide, 'Change a rule')).filter(({ kind }) => kind === 'sh');
  t.true(page.includes(text.replaceAll('3', '2')));
  await folder.shell(`until ${status?.line.replace('npx ', '')} | grep '${text}'; do sleep 0.2; done`);
}

test.serial('H109 guide: a changed rule, a new field, rollbacks, and a restore', async (t) => {
  const folder = await folderOf(t);
  const refuses = async (text: RegExp, ...args: string[]): Promise<void> => {
    const terminal = folder.start('desk', ...args);
    t.is(await terminal.end(), 1);
    t.regex(terminal.lines.join(), text);
  };
  const first = await open(folder, 'seats-1.js');
  t.is(await book(first, 60), 'true 40');
  await first.end('SIGKILL');
  const second = await open(folder, 'seats-2.js');
  t.is(await book(second, 20), 'false 40');
  await statusSays(t, folder, 'version 2 is in force; previous can be deleted');

  const third = await open(folder, 'seats-3.js');
  t.is(await book(third, 5), 'true 35');
  const named = book(third, 20, 'ada');
  t.is(await book(second, 5), 'true 30');
  await second.end('SIGKILL');
  t.is(await named, 'false ada');
  await statusSays(t, folder, 'version 3 is in force; previous can be deleted');
  await folder.shell('npx paxakos backup seats.backup --data seat-data');
  await third.end('SIGKILL');

  await refuses(/version 3/, 'seats-2.js');
  t.is(await book(await open(folder, 'seats-4.js'), 5), 'true 25');

  await folder.shell('npx paxakos restore seats.backup --data restored --yes');
  await folder.shell('npx paxakos restore seats.backup --to new --yes && mv new/* founded');
  for (const directory of ['restored', 'founded']) {
    await refuses(/version 3/, 'seats-2.js', directory);
    t.is(await book(await open(folder, 'alone-3.js', directory), 20, 'bob'), 'false ada,bob');
  }
});

if (isVerifying)
  test.serial('H109 guide: an old process holds the switch back, and can take over again', async (t) => {
    const folder = await folderOf(t);
    const first = await open(folder, 'seats-1.js');
    t.is(await book(first, 60), 'true 40');
    const [young, old] = [await open(folder, 'seats-2.js'), await open(folder, 'seats-1.js')];
    old.signal('SIGSTOP');
    await first.end('SIGKILL');
    t.is(await book(young, 11), 'true 29');
    old.signal('SIGCONT');
    await statusSays(t, folder, 'version 1 is in force; version 2 is held back');
    await young.end('SIGKILL');
    t.is(await book(old, 11), 'true 18');
    await old.end('SIGKILL');
    const hasty = folder.start('desk', 'alone-2.js');
    t.is(await hasty.end(), 1);
    t.regex(hasty.lines.join(), /previous/);
    t.is(await book(await open(folder, 'seats-2.js'), 11), 'false 18');
  });

if (isVerifying)
  test.serial('H109 guide: paxakos serve switches, and its old client goes on', async (t) => {
    const folder = await folderOf(t);
    const [address = '', port = ''] = (await folder.withFreePorts('tcp://127.0.0.1:7101 7102')).split(' ');
    const flags = ['--id', 'a', '--members', `a=${address}`, '--data', 'served', '--admin-port', port, '--member'];
    const serve = (member: string): Terminal =>
      folder.start('node_modules/@paxakos/cli/bin/paxakos', 'serve', ...flags, member);
    const server = serve('seats-1.js');
    const client = await open(folder, 'seats-1.js', address);
    t.is(await book(client, 60), 'true 40');
    await server.end('SIGKILL');
    serve('seats-3.js');
    t.is(await book(client, 20), 'false 40');
  });
