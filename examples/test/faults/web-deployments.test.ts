// Goal: through three deployments and a SIGKILL, each change for which a visitor has got 200 is there, and each answer was counted.
// Method: two processes of a real Express service. The visitors keep sending to a process until it has ended.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { type Terminal, UserFolder } from './user-folder.ts';

interface Service {
  readonly terminal: Terminal;
  readonly url: string;
  signal?: NodeJS.Signals;
  answers: number;
}

class Visitor {
  readonly headers: { visitor: string; cookie: string };
  /** The items for which it has got 200. */
  readonly told: string[] = [];
  readonly problems: string[] = [];
  sent = 0;
  counted = 0;

  constructor(name: string) {
    this.headers = { visitor: name, cookie: '' };
  }

  async add(service: Service): Promise<void> {
    const item = `${this.headers.visitor}-${++this.sent}`;
    const response = await fetch(`${service.url}/items/${item}`, { method: 'POST', headers: this.headers }).catch(
      (error: unknown) => void (service.signal ?? this.problems.push(`${item}: ${String(error)}`)),
    );
    if (response === undefined) return await sleep(20);
    const isWhole = await response.text().then(Boolean, () => false);
    const count = 1e6 - Number(response.headers.get('x-ratelimit-remaining'));
    if (response.status !== 200 || count <= this.counted || count > this.sent)
      this.problems.push(`${item}: status ${response.status}, count ${count} after ${this.counted}`);
    this.counted = count;
    this.headers.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? this.headers.cookie;
    // `express-session` sends the status before it saves.
    if (isWhole || service.signal !== 'SIGKILL') this.told.push(item);
    service.answers += 1;
  }
}

test('a service with sessions, a limiter, a cache and jobs keeps its word through deployments and a SIGKILL', async (t) => {
  const folder = new UserFolder(t);
  folder.write('service.js', readFileSync(new URL('./web-service-program.js', import.meta.url), 'utf8'));
  const services: Service[] = [];
  const visitors = Array.from({ length: 8 }, (_, at) => new Visitor(`v${at}`));
  async function start(): Promise<Service> {
    const terminal = folder.start('service');
    const [, port] = await terminal.prints(/^port (\d+)$/);
    return services[services.push({ terminal, url: `http://127.0.0.1:${port}`, answers: 0 }) - 1] as Service;
  }
  /** Replaces the oldest process, which hosts the data. */
  async function replace(signal: NodeJS.Signals): Promise<void> {
    const [old, next] = [services[0] as Service, await start()];
    await until('traffic at the new process', () => next.answers >= 4);
    old.signal = signal;
    t.is(await old.terminal.end(signal), signal === 'SIGKILL' ? null : 0);
    services.shift();
  }
  await start();
  await start();
  const ending = new AbortController();
  t.teardown(() => ending.abort());
  const traffic = visitors.map(async (visitor, at) => {
    while (!ending.signal.aborted) await visitor.add(services[(at + visitor.sent) % services.length] as Service);
  });
  for (const deployment of [1, 2, 3]) {
    for (const _ of isVerifying ? [1, 2] : [1]) await replace('SIGTERM');
    if (deployment === 1) await replace('SIGKILL');
  }
  ending.abort();
  await Promise.all(traffic);

  const read = async <Answer>(path: string, headers = {}): Promise<Answer> =>
    (await (await fetch(`${services[0]?.url}${path}`, { headers })).json()) as Answer;
  const lacking = (told: readonly string[], found: readonly string[]): string[] =>
    told.filter((item) => !found.includes(item));
  for (const { headers, told, problems } of visitors) {
    const { items, cached } = await read<{ items: string[]; cached: string[] }>('/items', headers);
    t.deepEqual([problems, lacking(told, items), lacking(told, cached)], [[], [], []]);
    t.not(told.length, 0);
  }
  const told = visitors.flatMap((visitor) => visitor.told);
  await until('the job of each item', async () => lacking(told, await read<string[]>('/mails')).length === 0);
});
