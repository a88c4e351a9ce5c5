// Goal: the examples that start with one command do what their README says. Method: run the command, type into it, and send requests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(2);

function launch(t: ExecutionContext, example: string) {
  const cwd = dataFolder(t);
  const main = fileURLToPath(new URL('../../src/launch/main.js', import.meta.url));
  const env = { ...process.env, PAXAKOS_BUS: `tcp+unix://${cwd}`, PORT: '0' };
  const child = spawn(process.execPath, [main, example], { cwd, env, stdio: ['pipe', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const end = () => (child.kill('SIGTERM') ? closed : undefined);
  t.teardown(end);
  const lines: string[] = [];
  createInterface(child.stdout).on('line', (line) => lines.push(line));
  const matches = (pattern: RegExp) => lines.flatMap((line) => pattern.exec(line)?.[1] ?? []);
  const printed = async (pattern: RegExp, count = 1) => {
    await until(
      () => [...lines, `${count} of ${pattern}`].join(' | '),
      () => matches(pattern).length >= count,
    );
    return matches(pattern);
  };
  const url = async (id: string) => (await printed(new RegExp(`^\\[${id}\\] listens at (.*)`)))[0];
  return { end, printed, url, type: (line: string) => child.stdin.write(`${line}\n`) };
}

/** Repeats a request while the cluster has no majority, as at its start. */
async function request(url: string, init: RequestInit = {}) {
  let answer = { status: 503, body: {} as Record<string, unknown> };
  await until(`another answer than 503 from ${url}`, async () => {
    const response = await fetch(url, init);
    answer = { status: response.status, body: (await response.json()) as Record<string, unknown> };
    return answer.status !== 503;
  });
  return answer;
}

test('chat example: everybody has the same history, also a node that was killed', async (t) => {
  const chat = launch(t, 'chat');
  const history = (id: string, count: number) => chat.printed(new RegExp(`^\\[${id}\\] (#.*)`), count);
  for (const id of ['a', 'b', 'c']) chat.type(`${id}: hello from ${id}`);
  const first = await history('b', 3);
  chat.type('kill b');
  await chat.printed(/^(b) has ended/);
  chat.type('a: \u001b[2J');
  t.regex((await chat.printed(/^\[a\] not sent: (.*)/))[0] ?? '', /control characters/);
  chat.type('c: b is gone');
  const all = [...first, '#4 c: b is gone'];
  t.deepEqual([await history('a', 4), await history('c', 4)], [all, all]);
  chat.type('start b');
  t.deepEqual(await history('b', 7), [...first, ...all]);
  t.deepEqual(await chat.end(), [0, null]);
});

if (isVerifying)
  test('chat example: a line waits for a founder that starts late', async (t) => {
    const chat = launch(t, 'chat');
    chat.type('kill c');
    await chat.printed(/^(c) has ended/);
    // The refusal of this line shows that a has started, and is about to append the next one.
    chat.type('a: \u001b[2J');
    chat.type('a: hello');
    await chat.printed(/^\[a\] not sent: (.*)/);
    await sleep(3_000);
    chat.type('start c');
    t.deepEqual(await chat.printed(/^\[c\] (#.*)/), ['#1 a: hello']);
  });

test('Fastify example: the replicas share settings, and build a report one at a time', async (t) => {
  const service = launch(t, 'fastify');
  const [a, b, c] = await Promise.all(['a', 'b', 'c'].map(service.url));
  const put = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: '{"max":10}' };
  t.is((await request(`${a}/settings/limit`, put)).status, 200);
  t.like(await request(`${b}/settings/limit`), { status: 200, body: { value: { max: 10 } } });
  t.is((await request(`${b}/settings/other`)).status, 404);

  // On a slow machine, one request may end before the other begins.
  const build = (url: string | undefined) => request(`${url}/reports/daily`, { method: 'POST' });
  let statuses: number[];
  do statuses = (await Promise.all([build(a), build(b)])).map(({ status }) => status).sort((x, y) => x - y);
  while (statuses.every((status) => status === 200));
  t.deepEqual(statuses, [200, 409]);

  service.type('kill a');
  service.type('kill b');
  await service.printed(/^(.) has ended/, 2);
  t.is((await fetch(`${c}/ready`)).status, 503);
});

test('NestJS example: one replica writes the report, and another one takes over', async (t) => {
  const service = launch(t, 'nestjs');
  const writers = (count: number) => service.printed(/^\[(.)\] writes the reports/, count);
  const [writer] = await writers(1);
  service.type(`kill ${writer}`);
  const [, next] = await writers(2);
  t.not(next, writer);
  const reader = await service.url(['a', 'b', 'c'].find((id) => id !== writer && id !== next) as string);
  let answer: Awaited<ReturnType<typeof request>>;
  do answer = await request(`${reader}/reports/latest`);
  while (answer.status === 200 && !String(answer.body['report']).startsWith(`written by ${next}`));
  t.is(answer.status, 200);
  t.deepEqual(await service.end(), [0, null]);
});
