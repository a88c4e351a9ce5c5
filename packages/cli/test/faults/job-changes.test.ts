// Goal: an operator repairs one group from the shell, and learns before a cancellation what it deletes or starts. Method: the program talks
// to a real node. A preloaded module makes its input and output count as a terminal.
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode, UnrecoverableError } from 'paxakos';
import { ran } from '../run-command.ts';

/** Each group has three jobs. The first attempt of its first job throws `error`. */
async function startBlocked(t: ExecutionContext, name: string, error: Error, groups = ['ada', 'bob']) {
  const options = { id: 'a', members: ['a'], transport: `memory:${name}`, logger: false } as const;
  const node = await startNode({ ...options, schedules: true, admin: { port: 0, token: 'secret' } });
  t.teardown(async () => void (await node.stop()));
  const runs: string[] = [];
  const handler = ({ key }: { key: string }) => runs.push(key) <= groups.length && Promise.reject(error);
  void node.schedules.handle('mail', handler, { failed: 'retry', backoffMs: 3_600_000, durationMs: 600_000 });
  for (const group of groups) for (const at of [3, 2, 1]) await node.schedules.plan('mail', `${group}${at}`, { group });
  const countFailures = async () => (await node.schedules.jobs('mail')).filter(({ last }) => last).length;
  await until('the failures', async () => (await countFailures()) === groups.length);
  const env = { PAXAKOS_URL: node.admin.url as string, PAXAKOS_TOKEN: 'secret' };
  /** With `input`, the `streams` of the command are a terminal. */
  function cli(words: string, input?: string, streams = ['stdin', 'stdout']) {
    const preload = streams.map((stream) => `process.${stream}.isTTY=true`).join(';');
    const terminal = { ...env, NODE_OPTIONS: `--import=data:text/javascript,${preload}` };
    return ran(t, ['jobs', ...words.split(' ')], input === undefined ? { env } : { env: terminal, input });
  }
  return { cli, node, runs };
}

test('jobs run-now: ends the backoff of one job, or of one group, and says why a job does not start', async (t) => {
  const { cli, node, runs } = await startBlocked(t, 'run-now', new Error('it is down'));
  await node.schedules.plan('mail', 'next year', { group: 'bob', at: new Date('8000-01-01') });
  t.like(await cli('run-now mail ada2'), {
    code: 0,
    out: 'the job is due already\n',
    err: 'it waits behind the waiting job "ada3" of its group\n',
  });
  t.like(await cli('run-now mail absent'), { code: 5 });
  t.like(await cli('run-now mail ada3 --group ada'), { code: 2 });
  t.like(await cli('run-now mail --all --group bob'), { code: 0, out: '1 retry is due now\n' });
  await until('the group has run', () => runs.length === 5);
  t.like(await cli('run-now mail ada3'), { code: 0, out: 'the job is due now\n', err: '' });
  await until('the other group has run', () => runs.length === 8);
  t.is(runs.slice(2).join(' '), 'bob3 bob2 bob1 ada3 ada2 ada1');
  t.like(await cli('run-now mail --all'), { code: 0, out: '0 retries are due now\n' });
});

test('jobs cancel and retry: take one group, and cancel asks first on a terminal', async (t) => {
  const { cli, node, runs } = await startBlocked(t, 'cancel', new UnrecoverableError(), ['ada', 'bob', 'cat']);
  for (const [words, question] of [
    ['--all --state waiting', /deletes 6 waiting jobs of the kind "mail"/],
    ['--group ada --state waiting', /deletes 2 waiting jobs of the group "ada"/],
    ['--all --group ada', /only the failed job.*2 later jobs of the group will start/],
  ] as const) {
    const { code, err } = await cli(`cancel mail ${words}`, 'no\n');
    t.true(code === 2 && question.test(err), err);
  }
  t.like(await cli('cancel mail --group ada --state waiting', 'yes\n'), { out: '2 waiting jobs are cancelled\n' });
  t.like(await cli('retry mail --group ada'), { code: 0, out: '1 failed job will run again\n' });
  await until('the retry', () => runs.length === 4);
  t.like(await node.schedules.job('mail', 'bob3'), { state: 'failed' });
  t.regex((await cli('cancel mail --group bob')).err, /2 later jobs of the group will start/);
  t.like(await node.schedules.job('mail', 'cat3'), { state: 'failed' });
  await until('the other group has run', () => runs.length === 6);
  t.is(runs.slice(3).join(' '), 'ada3 bob2 bob1');
  // A script that has inherited the terminal as its input is not asked.
  t.like(await cli('cancel mail --all --state waiting', 'no\n', ['stdin']), {
    code: 0,
    out: '2 waiting jobs are cancelled\n',
  });
});
