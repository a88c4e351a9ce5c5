// Goal: `serve` and `dev` obey their rules, and end only when and how they should. Method: real processes, and clients over TCP.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect } from 'paxakos';
import { DemoRun, type DemoRunOptions } from '../demo-run.ts';
import { ran } from '../run-command.ts';

const forbidden = { code: 'PAXAKOS_FORBIDDEN' };
const serveArgs = (t: ExecutionContext, port: number) => [
  'serve',
  '--id=a',
  `--members=a=tcp://127.0.0.1:${port}`,
  `--data=${dataFolder(t)}`,
];

async function served(t: ExecutionContext, rules?: string, options?: DemoRunOptions) {
  const [port, file] = [await freePort(), join(dataFolder(t), 'rules.json')];
  if (rules) writeFileSync(file, rules);
  const run = new DemoRun(
    t,
    [...serveArgs(t, port), '--admin-port=0', '--json', ...(rules ? ['--rules', file] : [])],
    options,
  );
  await run.printed();
  const clientOf = async (id: string) => {
    const transport = `tcp://a@127.0.0.1:${port}`;
    const client = await connect({
      id,
      transport,
      members: ['a'],
      maps: { config: true },
      schedules: true,
      logger: false,
    });
    t.teardown(() => client.stop());
    return client;
  };
  return { run, clientOf };
}

test('serve: with the rules of the README, only the operator revokes, and a prefix stays hidden', async (t) => {
  const { run, clientOf } = await served(
    t,
    /### Rules for clients\s+```json([^`]+)/.exec(readFileSync('README.md', 'utf8'))?.[1],
  );
  const [web, operator] = [await clientOf('web-1'), await clientOf('operator')];
  await web.locks.take('report');
  await t.throwsAsync(web.locks.revoke('report'), forbidden);
  t.is((await operator.locks.revoke('report')).length, 1);
  await operator.maps.config.set('secret/a', 1);
  await web.maps.config.set('public/a', 2);
  await t.throwsAsync(web.maps.config.entries(), forbidden);
  await t.throwsAsync(web.maps.config.delete({ prefix: 's' }), forbidden);
  t.like(await web.maps.config.entries({ prefix: 'public/' }), [{ value: 2 }]);
  await run.says(/has not proven the id "web-1"/);
});

test('serve: a narrow rule is enough for its own operations', async (t) => {
  const client = await (await served(t, '[{ "allow": ["lock", "schedule"], "name": "jobs/*" }]')).clientOf('job');
  t.is(await client.locks.using('jobs/a', () => 1), 1);
  await t.throwsAsync(client.locks.take('other'), forbidden);
  const ending = new AbortController();
  await client.schedules.run('jobs/b', 1_000, () => ending.abort(), { signal: ending.signal });
  t.true(ending.signal.aborted);
});

test('serve: a rule hides a schedule from list and history, and a refusal names the rule', async (t) => {
  const { clientOf } = await served(t, '[{ "deny": "*", "client": "web-*", "name": "billing*" },\n{ "allow": "*" }]');
  const [web, worker] = [await clientOf('web-1'), await clientOf('worker')];
  for (const name of ['billing', 'mail']) void worker.schedules.run(name, '@yearly', () => {});
  t.is((await worker.schedules.list()).length, 2);
  t.deepEqual(
    (await web.schedules.list()).map(({ name }) => name),
    ['mail'],
  );
  await t.throwsAsync(web.schedules.history('billing'), { ...forbidden, message: /rule 1 in line 1 of --rules/ });
});

test('serve: a refusal of the library names the flag', async (t) => {
  const { code, err } = await ran(t, [...serveArgs(t, await freePort()), '--admin-port=0', '--allowed-hosts=a:1']);
  t.is(code, 2);
  t.regex(err, /^paxakos: --allowed-hosts is "a:1"/);
});

test('serve: outlasts a hang-up under nohup, and opens no debugger on SIGUSR1', async (t) => {
  const { run, clientOf } = await served(t, undefined, {
    through: ['bash', '-c', 'nohup "$@"', 'bash'],
    env: { NODE_OPTIONS: '--inspect-port=0' },
  });
  const client = await clientOf('x');
  for (const signal of ['SIGHUP', 'SIGUSR1'] as const) run.process.kill(signal);
  t.is(await Promise.race([run.ended(), client.locks.using('a', () => 'served')]), 'served');
  t.notRegex(run.err, /Debugger/);
});

async function developed(t: ExecutionContext, through: readonly string[] = []) {
  // `_` would tell of a `nohup` under which the tests run.
  const env = { TMPDIR: dataFolder(t), _: '' };
  const run = new DemoRun(t, ['dev', '--port=0', '--admin-port=0', '--json'], { env, through });
  return { run, ...((await run.printed()) as unknown as Record<'data' | 'page' | 'token', string>) };
}

test('dev: deletes its temporary data if its terminal closes', async (t) => {
  const { run, data } = await developed(t);
  run.process.kill('SIGHUP');
  t.is(await run.ended(), 0);
  t.false(existsSync(data));
});

test('dev: exits with 1 if its members fail', async (t) => {
  const { run, page, token } = await developed(t, ['sh', '-c', 'ulimit -f 600; exec "$@"', 'sh']);
  const body = JSON.stringify({ map: 'config', key: 'key', value: 'x'.repeat(1_000_000) });
  const set = () =>
    fetch(`${page}/api/map/set`, { method: 'POST', headers: { authorization: `Bearer ${token}` }, body });
  while (!run.err.includes('EFBIG')) await set().catch(() => {});
  t.is(await run.ended(), 1);
});

test('serve and dev: a doubtful deny rule stops the start, and nothing is written', async (t) => {
  const folder = dataFolder(t);
  const [file, data] = [join(folder, 'rules.json'), join(folder, 'data')];
  for (const [rule, message] of [
    [{ deny: 'read', key: 'secret/' }, /rule 1 in line 1 .*write "secret\/\*"/],
    [{ deny: 'config.read' }, /rule 1 in line 1 .*has no recipe "config"/],
  ] as const)
    for (const command of [
      ['serve', '--id=a', `--members=a=tcp://127.0.0.1:${await freePort()}`, '--admin-port=0'],
      ['dev', '--port=0', '--admin-port=0'],
    ]) {
      writeFileSync(file, JSON.stringify([rule, { allow: '*' }]));
      const { code, err } = await ran(t, [...command, '--data', data, '--rules', file]);
      t.is(code, 2, err);
      t.regex(err, message);
      t.false(existsSync(data));
    }
});

test('serve --member: runs the state and the queries of a module, over its transport and under the rules', async (t) => {
  const [folder, unused, port] = [dataFolder(t), await freePort(), await freePort()];
  const [file, rules, transport] = [join(folder, 'sum.mjs'), join(folder, 'rules.json'), `tcp://a@127.0.0.1:${port}`];
  writeFileSync(rules, '[{ "allow": "append" }, { "allow": "query", "name": "total" }]');
  writeFileSync(
    file,
    `import { applyWith, defineMember } from '${import.meta.resolve('paxakos')}';
    const sum = (total = 0) => ({ apply: applyWith({ add: ({ value }) => (total += value) }), freeze: () => total });
    const queries = { total: (state) => state.freeze(), secret: () => 1 };
    export const member = defineMember({ state: { create: sum, thaw: sum }, queries, transport: '${transport}' });`,
  );
  const args = [...serveArgs(t, unused), '--admin-port=0', '--rules', rules];
  await new DemoRun(t, [...args, '--json', '--member', file]).printed();
  const client = await connect({ transport, members: ['a'], logger: false });
  t.teardown(() => client.stop());
  await client.append({ id: '1', type: 'add', value: 5 });
  t.is(await client.query('total'), 5);
  await t.throwsAsync(client.query('secret'), forbidden);
  for (const [more, problem] of [
    [['--member', join(folder, 'absent.mjs')], /--member is .*absent\.mjs, which does not exist/],
    [['--member', file, '--bus', `tcp://127.0.0.1:${unused}`], /--bus is also set in defineMember\(\)/],
  ] as const)
    await new DemoRun(t, [...args, ...more]).says(problem);
});
