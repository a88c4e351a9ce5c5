// Goal: the commands for many keys and jobs work on a stopped service, and those that only look change no file. Method: real members write
// directories, and the program runs on them. Where it only passes requests on, this process makes them, which is cheaper.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, inTime, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { UnrecoverableError } from 'paxakos';
import { changeAll } from '../../src/cluster/job-batches.ts';
import { ran } from '../run-command.ts';
import { asCommand, crashedCopy, filesIn, get, moduleWith, startService } from './stopped-service.ts';

const commandOn =
  (t: ExecutionContext, directory: string) =>
  (words: string, ...more: string[]) =>
    ran(t, [...words.split(' '), ...more, '--data', directory]);

const linesOf = (count: number): string =>
  Array.from({ length: count }, (_, at) => `{"key":"new/${at}","value":${at}}\n`).join('');

function fileWith(t: ExecutionContext, text: string): string {
  const file = join(dataFolder(t), 'keys.jsonl');
  writeFileSync(file, text);
  return file;
}

const numbers = `const validate = (value) => (typeof value === 'number' ? { value } : { issues: [{ message: 'no number' }] });
export const maps = { config: { '~standard': { version: 1, vendor: 'test', validate } } };`;

test('--data: exports, dry runs and checks change no file, and changes of many keys and jobs last', async (t) => {
  const directory = dataFolder(t);
  const service = await startService(t, directory);
  const { maps, schedules } = service;
  await Promise.all([maps.config.set('old/a', 1), maps.config.set('old/b', 'two')]);
  for (const kind of ['mail', 'print']) {
    schedules.handle(kind, () => Promise.reject(new Error('a bug'))).catch(() => {});
    await Promise.all(['a', 'b'].map((key) => schedules.plan(kind, key)));
  }
  await until('the failures', async () => (await schedules.jobKinds()).every(({ failed }) => failed === 2));
  await Promise.all(['ada', 'bob'].map((group) => schedules.plan('sync', `of ${group}`, { group })));
  await service.stop();
  const [run, before, input] = [commandOn(t, directory), filesIn(directory), fileWith(t, linesOf(1_100))];

  const exported = '{"key":"old/a","value":1}\n{"key":"old/b","value":"two"}\n';
  t.like(await run('map export config'), { code: 0, out: exported });
  t.like(await run('map import config --dry-run', input), { out: 'would import 1,100 keys: 1,100 new, 0 replaced\n' });
  t.like(await get(directory, '/api/jobs/list', { kind: 'sync', group: 'bob' }), { jobs: [{ key: 'of bob' }] });
  t.regex((await run('check --schemas', moduleWith(t, numbers))).out, /refuses 1 of 2 stored values, such as "old\/b"/);
  if (isVerifying) t.like(await run('map import config', fileWith(t, `${linesOf(1_100)}{}`)), { code: 2 });
  t.deepEqual(filesIn(directory), before);

  t.like(await run('map import config', input), { code: 0 });
  await asCommand(directory, async (client) => {
    t.like(await client.post('/api/map/delete-prefix', { map: 'config', prefix: 'old/' }), { count: 2 });
    t.like(await changeAll(client, 'retry', { kind: 'mail' }), { count: 2 });
    t.like(await changeAll(client, 'cancel', { kind: 'print' }), { count: 2 });
  });
  const again = await startService(t, directory);
  t.is((await again.maps.config.entries()).length, 1_100);
  t.like(await again.schedules.jobs('mail'), [{ state: 'waiting' }, { state: 'waiting' }]);
  t.deepEqual(await again.schedules.jobs('print'), []);
});

test('--data: run-now, and cancel and retry of a group, last and keep the order of the groups', async (t) => {
  const directory = dataFolder(t);
  const service = await startService(t, directory);
  const { schedules } = service;
  const [waiting, failing] = [
    ['ada', 'bob', 'cat'],
    ['dan', 'eve'],
  ];
  const fail = ({ group = '' }) =>
    Promise.reject(failing.includes(group) ? new UnrecoverableError() : new Error('down'));
  schedules.handle('mail', fail, { failed: 'retry', backoffMs: 3_600_000 }).catch(() => {});
  for (const at of [2, 1])
    await Promise.all([...waiting, ...failing].map((group) => schedules.plan('mail', `${group}${at}`, { group })));
  await until('the failures', async () => (await schedules.jobs('mail')).filter(({ last }) => last).length === 5);
  await service.stop();

  const run = commandOn(t, directory);
  t.like(await run('jobs run-now mail ada2'), { code: 0, out: 'the job is due now\n' });
  t.like(await run('jobs cancel mail --group cat --state waiting'), { code: 0, out: '2 waiting jobs are cancelled\n' });
  await asCommand(directory, async (client) => {
    t.like(await changeAll(client, 'run-now', { kind: 'mail', group: 'bob' }), { count: 1 });
    t.like(await changeAll(client, 'retry', { kind: 'mail', group: 'dan' }), { count: 1 });
    t.like(await changeAll(client, 'cancel', { kind: 'mail', group: 'eve' }), { count: 1 });
  });

  const again = await startService(t, directory);
  const runs: string[] = [];
  again.schedules.handle('mail', ({ key, attempt }) => void runs.push(`${key}#${attempt}`)).catch(() => {});
  await until('the runs', async () => (await again.schedules.jobs('mail')).length === 0);
  const byGroup = [...waiting, ...failing].flatMap((group) => runs.filter((each) => each.startsWith(group)));
  t.is(byGroup.join(' '), 'ada2#2 ada1#1 bob2#2 bob1#1 dan2#1 dan1#1 eve1#1');
});

test('H116: a change of a copy says so, and ends although the module keeps a timer', async (t) => {
  const directory = dataFolder(t);
  await (await startService(t, directory)).stop();
  const member = `import { defineMember } from 'paxakos';
setInterval(() => {}, 1_000);
export const member = defineMember({ maps: { config: true } });`;
  const changing = commandOn(t, crashedCopy(t, directory))('map set config limit 1 --member', moduleWith(t, member));
  const { code, err } = await inTime(() => 'the end of the command', changing);
  t.is(code, 0);
  t.regex(err, /warning: .* is a copy of the directory/);
});

if (isVerifying)
  test('H1: a member of several exports old data and tries an import, but imports nothing', async (t) => {
    const [network, members, directory] = [memoryNetwork(), ['a', 'b', 'c'], dataFolder(t)];
    const start = (id: string) =>
      startService(t, id === 'a' ? directory : dataFolder(t), { id, members, transport: network.transport(id) });
    const [a] = await Promise.all(members.map(start));
    await a?.maps.config.set('limit', 1);
    await a?.stop();
    const [run, before, output] = [commandOn(t, directory), filesIn(directory), join(dataFolder(t), 'out.jsonl')];
    for (const words of [['map export config --json --stale', output], ['map list config --json --stale']] as [
      string,
    ][])
      t.like(JSON.parse((await run(...words)).out), { isStale: true });
    t.is(readFileSync(output, 'utf8'), '{"key":"limit","value":1}\n');
    t.like(await run('map import config --dry-run --stale', output), {
      out: 'would import 1 key: 0 new, 1 replaced\n',
    });
    t.like(await run('map import config', output), { code: 6 });
    const jobs = [
      'retry mail --all',
      'cancel mail --all',
      'cancel mail --group ada',
      'run-now mail ada',
      'run-now mail --all',
    ];
    for (const words of ['map delete config --prefix l', ...jobs.map((each) => `jobs ${each}`)])
      t.like(await run(words), { code: 6 });
    t.deepEqual(filesIn(directory), before);
  });
