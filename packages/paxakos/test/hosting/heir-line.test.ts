// Goal: the sockets of the heirs behave as the simulated machine assumes. Method: real sockets in one process.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { HeirLine } from '../../src/replica/folder/heir-line.ts';

async function surveyed(t: ExecutionContext, directory: string, moduleUrl?: string) {
  const line = new HeirLine(directory, 'options', moduleUrl);
  t.teardown(() => line.leave());
  const news: string[] = [];
  await line.survey((each) => news.push(each.type === 'heard' ? each.word : each.type));
  return Object.assign(line, { news });
}

test('HeirLine: only one of five that claim at once gets the place', async (t) => {
  const directory = dataFolder(t);
  const lines = await Promise.all(Array.from({ length: 5 }, () => surveyed(t, directory)));
  t.deepEqual((await Promise.all(lines.map((line) => line.claim()))).filter(Boolean), [true]);
});

test('HeirLine: a reserve hears each word of an heir, and its end', async (t) => {
  const directory = dataFolder(t);
  const heir = await surveyed(t, directory);
  await heir.claim();
  const { news } = await surveyed(t, directory);
  for (const word of ['ready', 'stuck'] as const) {
    heir.tell(word);
    await until(word, () => news.includes(word));
  }
  heir.leave();
  await until('the end', () => news.includes('gone'));
  t.deepEqual([...new Set(news)], ['loading', 'ready', 'stuck', 'gone']);
});

test('HeirLine: a process that leaves during its claim keeps no place', async (t) => {
  const directory = dataFolder(t);
  const line = await surveyed(t, directory);
  await Promise.all([line.claim(), Promise.resolve(line.leave())]);
  t.deepEqual((await surveyed(t, directory)).news, []);
});

test('H100 HeirLine: an edit of the member module begins another line', async (t) => {
  const directory = dataFolder(t);
  const url = pathToFileURL(join(directory, 'member.js'));
  writeFileSync(url, 'old');
  await (await surveyed(t, directory, url.href)).claim();
  t.true((await surveyed(t, directory, url.href)).news.includes('loading'));
  writeFileSync(url, 'newer');
  t.deepEqual((await surveyed(t, directory, url.href)).news, []);
});
