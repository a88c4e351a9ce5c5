// Goal: each store works under its real library in several processes, through a reload, a SIGKILL and a downtime.

import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { isVerifying, until } from '@paxakos/testing';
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
  async function get(cookie = '', path = '/', method = 'GET') {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      headers: { cookie },
      redirect: 'manual',
    });
    const { status, headers } = response;
    const next = headers.get('set-cookie')?.split(';')[0] ?? cookie;
    return { status, text: await response.text(), cookie: next, reset: headers.get('x-ratelimit-reset') };
  }
  return { terminal, port, get };
}

/** Lets a visitor's first request wait until 0.3 s after SIGTERM. With that listener, the program ends once nothing keeps it alive. */
const slowly = (text: string): string =>
  `const late = new Promise((resolve) => process.once('SIGTERM', () => setTimeout(resolve, 300)));\n${text}`.replace(
    /app\.get\('\/', (\(.*\)) => \{/,
    "app.get('/', async $1 => { if (!request.session.visits) await (console.log('waits'), late);",
  );

test.serial('express-app: without a drain, the error of a late save names the option', async (t) => {
  const folder = await folderWith(t, 'express-app', (text) =>
    slowly(text).replace('{ drain }', 'true').replace("'waits'), late)", "'waits'), late.then(() => replica.stop()))"),
  );
  const { terminal, get } = await serve(folder, 'express-app');
  const request = get();
  await terminal.prints(/^waits$/);
  terminal.signal('SIGTERM');
  await request;
  await until('the warning', () => terminal.errors.includes('sessionStore:'));
  t.regex(terminal.errors, /sessionStore: .*stopOnSignals\.drain/);
});

test.serial(
  'express-app: a login is saved before its redirect, and a full map gets its answers and its log',
  async (t) => {
    const folder = await folderWith(t, 'express-app', (text) =>
      text.replace('server.listen(', 'await replica.maps.sessions.setLimits({ keysMax: 1 });\n$&'),
    );
    const [one, other] = [await serve(folder, 'express-app'), await serve(folder, 'express-app')];
    const { status, cookie } = await one.get('', '/login/ada', 'POST');
    t.deepEqual([status, (await other.get(cookie, '/user')).text], [303, 'ada\n']);
    t.like(await one.get('', '/login/bob', 'POST'), { status: 503 });
    // The default handler of Express would reset this connection.
    const socket = connect(one.port, '127.0.0.1').setEncoding('utf8');
    t.teardown(() => socket.destroy());
    let received = '';
    socket.on('data', (text) => (received += text));
    for (const count of [1, 2, 3]) {
      socket.write('GET / HTTP/1.1\r\nhost: shop\r\n\r\n');
      await until('the answer', () => received.split('visit 1\n').length > count || socket.destroyed);
      t.false(socket.destroyed);
    }
    await until('the log', () => one.terminal.errors.includes('has reached a limit of its own'));
  },
);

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

  test.serial(`${sample}: requests that are open at SIGTERM keep their changes`, async (t) => {
    const folder = await folderWith(t, sample, slowly);
    const old = await serve(folder, sample);
    const requests = Array.from({ length: 10 }, () => old.get());
    await until('all requests', () => old.terminal.lines.length === 11);
    t.is(await old.terminal.end('SIGTERM'), 0);
    t.notRegex(old.terminal.errors, /drain/);
    const next = await serve(folder, sample);
    const again = await Promise.all(requests.map(async (request) => (await next.get((await request).cookie)).text));
    t.deepEqual(new Set(again), new Set(['visit 2\n']));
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

test.serial(
  'CommonJS: a service that registers its middlewares while it loads keeps a session and a count',
  async (t) => {
    const folder = new UserFolder(t);
    const guide = readFileSync(new URL('../../../../docs/guides/stores.md', import.meta.url), 'utf8');
    folder.write('package.json', '{}');
    folder.write('app.js', withPatientStores(/^\/\/ app\.cjs\n.*?(?=```)/ms.exec(guide)?.[0] ?? ''));
    const { get, terminal } = await serve(folder, 'app');
    const first = await get();
    t.like(await get(first.cookie), { text: 'visit 2\n', reset: first.reset ?? 'a date' });
    t.is(await terminal.end('SIGTERM'), 0);
    t.notRegex(terminal.errors, /Error|ExperimentalWarning/);
  },
);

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
