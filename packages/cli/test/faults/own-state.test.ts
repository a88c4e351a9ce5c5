// Goal: `paxakos query` and `paxakos log` show a state and its entries, only to an operator. Method: run them beside members of this process.
import { join } from 'node:path';
import type { LogAnswer } from '@paxakos/admin';
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import { applyWith, defineMember, type LogEntry, startNode, startReplica } from 'paxakos';
import { ran } from '../run-command.ts';

type Note = LogEntry<'note', { text: string }>;
const note = (text: string): Note => ({ id: crypto.randomUUID(), type: 'note', text });
const notes = (texts: string[] = []) => ({
  texts,
  apply: applyWith<Note>({ note: ({ text }) => void texts.push(text) }),
  freeze: () => texts,
});
const member = defineMember({
  state: { create: () => notes(), thaw: (texts: string[]) => notes(texts) },
  queries: {
    count: ({ texts }) => texts.length,
    echo: (_, value: unknown) => value,
    failing() {
      throw new Error('no such note');
    },
  },
});
const admin = { port: 0, token: 'secret' };
const textsIn = (out: string) =>
  (JSON.parse(out) as LogAnswer).entries
    .filter(({ type }) => type === 'note')
    .map(({ entry, problem }) => (entry as Note | undefined)?.text ?? problem);

test('query: takes JSON or text, and names each mistake; both commands need the token or the directory', async (t) => {
  const storage = dataFolder(t);
  const replica = await startReplica({ storage, member, admin, logger: false });
  t.teardown(() => replica.stop());
  await replica.append(note('first'));
  const query = (...args: string[]) => ran(t, ['query', ...args, '--data', storage]);
  t.like(await query('count'), { code: 0, out: '1\n' });
  t.like(await query('echo', '{"a":["+&"]}', '--json'), { out: '{"result":{"a":["+&"]},"isStale":false}\n' });
  t.like(await query('echo', '--text', '7', '--json', '--stale'), { out: '{"result":"7","isStale":true}\n' });
  t.like(await query('echo', 'two\nlines'), { code: 0, out: 'two\nlines' });
  t.like(await query('echo', '1.10'), { code: 2, out: '' });
  t.regex((await query('cuont')).err, /its queries are: count, echo, failing/);
  t.regex((await query('echo', 'x'.repeat(5_000))).err, /exceeds 4 KiB/);
  const { code, err } = await query('failing');
  t.deepEqual([code, err.includes('no such note')], [1, true]);
  for (const args of [['query', 'count'], ['log']])
    t.like(await ran(t, [...args, '--url', `${replica.admin.url}`]), { code: 4, out: '' });
});

test('log: joins the pages from the disk and from memory, and shows a large entry only alone', async (t) => {
  const storage = dataFolder(t);
  const start = () => startReplica({ storage, member, logger: false });
  const texts = Array.from({ length: 30 }, (_, at) => `${at}`.padEnd(50_000, 'x'));
  let replica = await start();
  t.teardown(() => replica.stop());
  for (const text of texts) await replica.append(note(text));
  await replica.stop();
  replica = await start();
  const { round } = await replica.append(note('y'.repeat(70_000)));
  await replica.append(note('last'));
  const log = async (...args: string[]) => (await ran(t, ['log', ...args, '--data', storage])).out;
  const tooLarge = 'it exceeds 64 KiB: ask for its round with a limit of 1';
  t.deepEqual(textsIn(await log('--json')), [...texts, tooLarge, 'last']);
  t.is(textsIn(await log('--json', '--from', `${round}`, '--limit', '1'))[0]?.length, 70_000);
  t.regex(await log('--limit', '1'), /^ROUND +TYPE +ENTRY\n\d+ +note +\{"id":".*","text":"last"\}\n$/);
});

test('log: skips the rounds that a snapshot has replaced, and needs no majority', async (t) => {
  const folder = dataFolder(t);
  const common = { members: ['a'], transport: 'memory:log', member, admin, logger: false } as const;
  const a = await startNode({ ...common, id: 'a', tuning: { recentBytesMax: 65_536 } });
  t.teardown(() => a.stop());
  for (let count = 0; count < 20; count += 1) await a.append(note('early'.repeat(4_000)));
  await a.members.add({ id: 'b', votes: false });
  const b = await startNode({ ...common, id: 'b', storage: join(folder, 'b') });
  t.teardown(() => b.stop());
  await b.query('count');
  const { round } = await a.append(note('late'));
  await until('b has the entry', () => b.round >= round);
  await a.stop();
  const { out, err } = await ran(t, ['log', '--from', '1', '--json', '--url', `${b.admin.url}`, '--token', 'secret']);
  t.deepEqual(textsIn(out), ['late']);
  t.regex(err, /no majority.*a snapshot has replaced round 1/s);
});
