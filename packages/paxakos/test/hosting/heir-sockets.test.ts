// Goal: the sockets of the heirs behave as the simulated machine assumes. Method: real sockets in one process.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { HeirSockets } from '../../src/replica/folder/heir-sockets.ts';

async function surveyed(t: ExecutionContext, directory: string, moduleUrl?: string) {
  const group = new HeirSockets(directory, 'options', moduleUrl);
  t.teardown(() => group.leave());
  const events: string[] = [];
  await group.survey((each) => events.push(each.type === 'heard' ? each.status : each.type));
  return Object.assign(group, { events });
}

test('HeirSockets: only one of five that claim at once becomes an heir', async (t) => {
  const directory = dataFolder(t);
  const groups = await Promise.all(Array.from({ length: 5 }, () => surveyed(t, directory)));
  t.deepEqual((await Promise.all(groups.map((group) => group.claim()))).filter(Boolean), [true]);
});

test('HeirSockets: a reserve hears each status of an heir, and its end', async (t) => {
  const directory = dataFolder(t);
  const heir = await surveyed(t, directory);
  await heir.claim();
  const { events } = await surveyed(t, directory);
  for (const status of ['ready', 'stuck'] as const) {
    heir.announce(status);
    await until(status, () => events.includes(status));
  }
  heir.leave();
  await until('the end', () => events.includes('gone'));
  t.deepEqual([...new Set(events)], ['loading', 'ready', 'stuck', 'gone']);
});

test('HeirSockets: a process that leaves during its claim keeps no socket', async (t) => {
  const directory = dataFolder(t);
  const group = await surveyed(t, directory);
  await Promise.all([group.claim(), Promise.resolve(group.leave())]);
  t.deepEqual((await surveyed(t, directory)).events, []);
});

test('H100 HeirSockets: an edit of the member module begins another group', async (t) => {
  const directory = dataFolder(t);
  const url = pathToFileURL(join(directory, 'member.js'));
  writeFileSync(url, 'old');
  await (await surveyed(t, directory, url.href)).claim();
  t.true((await surveyed(t, directory, url.href)).events.includes('loading'));
  writeFileSync(url, 'newer');
  t.deepEqual((await surveyed(t, directory, url.href)).events, []);
});
