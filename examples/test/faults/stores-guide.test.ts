// Goal: each store works under its real library in several processes, through a reload, a SIGKILL and a downtime.

import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { UserFolder, withPatientStores } from './user-folder.ts';

async function folderWith(t: ExecutionContext, sample: string, edit = (text: string) => text): Promise<UserFolder> {
  const folder = await new UserFolder(t).save(`stores/${sample}`);
  return folder.edit(`${sample}.js`, (text) => edit(withPatientStores(text)));
}

async function serve(folder: UserFolder, sample: string) {
  const port = await freePort();
  const terminal = folder.start(sample, `${port}`);
  await terminal.prints(/^listens$/);
  async function get(cookie = '') {
    const response = await fetch(`http://127.0.0.1:${port}/`, { headers: { cookie } });
    const { status, headers } = response;
    const next = headers.get('set-cookie')?.split(';')[0] ?? cookie;
    return { status, text: await response.text(), cookie: next, reset: headers.get('x-ratelimit-reset') };
  }
  return { terminal, get };
}

for (const sample of ['express-app', 'fastify-app']) {
  test.serial(`${sample}: a session outlasts the SIGKILL and the reload of its hosts`, async (t) => {
    const folder = await folderWith(t, sample);
    let old = await serve(folder, sample);
    const { cookie } = await old.get();
    let visits = 1;
    for (const signal of ['SIGKILL', 'SIGINT'] as const) {
      const next = await serve(folder, sample);
      for (const each of [next, old]) t.is((await each.get(cookie)).text, `visit ${++visits}\n`);
      const [{ text }] = await Promise.all([next.get(cookie), old.terminal.end(signal)]);
      t.is(text, `visit ${++visits}\n`);
      old = next;
    }
    await old.terminal.end('SIGKILL');
    t.is((await (await serve(folder, sample)).get(cookie)).text, `visit ${++visits}\n`);
  });

  if (isVerifying)
    test.serial(`${sample}: a session and a window that end during a downtime are over afterwards`, async (t) => {
      const folder = await folderWith(t, sample, (text) =>
        text.replace(/3_600_000|900_000/g, '4_000').replace('limit: 100', 'limit: 1'),
      );
      const old = await serve(folder, sample);
      const { cookie } = await old.get();
      await old.terminal.end('SIGKILL');
      await sleep(4_000);
      t.like(await (await serve(folder, sample)).get(cookie), { status: 200, text: 'visit 1\n' });
    });
}

if (isVerifying)
  test.serial('express-app: exactly 100 requests pass in all processes, although their hosts end', async (t) => {
    const folder = await folderWith(t, 'express-app');
    const servers = [
      await serve(folder, 'express-app'),
      await serve(folder, 'express-app'),
      await serve(folder, 'express-app'),
    ];
    const answers: { status: number; reset: string | null }[] = [];
    for (const signal of ['SIGKILL', 'SIGINT', undefined] as const) {
      const host = signal && servers.shift();
      const requests = servers.flatMap(({ get }) => Array.from({ length: 24 }, () => get()));
      await Promise.race(requests);
      await host?.terminal.end(signal);
      answers.push(...(await Promise.all(requests)));
      servers.push(await serve(folder, 'express-app'));
    }
    const count = (code: number): number => answers.filter(({ status }) => status === code).length;
    t.deepEqual([count(200), count(429)], [100, answers.length - 100]);
    t.is(new Set(answers.map(({ reset }) => reset)).size, 1);
  });

test.serial('prices: a value outlasts the SIGKILL and the reload of its hosts', async (t) => {
  const folder = await folderWith(t, 'prices');
  let old = folder.start('prices');
  await old.prints(/^ready$/);
  for (const signal of ['SIGKILL', 'SIGINT'] as const) {
    const next = folder.start('prices');
    await next.prints(/^ready$/);
    old.type(`tea ${signal}`);
    await old.prints(new RegExp(`^tea costs ${signal}$`));
    old.signal(signal);
    next.type('tea');
    t.like(await next.prints(/^tea costs (.*)/), { 1: signal });
    old = next;
  }
});
