// Goal: a replica keeps the job of a handler that swallows its abort, and reports one that ignores it. Method: a real directory, thread and receiver.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type JobRun, startReplica } from '../../src/index.ts';

function optionsOf(t: ExecutionContext, lines: string[]) {
  const note = (...given: unknown[]): void =>
    void lines.push(given.filter((each) => typeof each === 'string').join(' '));
  return {
    storage: dataFolder(t),
    schedules: true,
    logger: { debug: note, info: note, warn: note, error: note },
  } as const;
}

test('startReplica: a stop during a fetch keeps the job, whether the handler swallows the abort or calls check()', async (t) => {
  const requests: unknown[] = [];
  const receiver = createServer((request) => requests.push(request)).listen(0, '127.0.0.1');
  t.teardown(() => receiver.close().closeAllConnections());
  await once(receiver, 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const options = optionsOf(t, []);
  const replica = await startReplica(options);
  void replica.schedules.handle('swallows', ({ signal }: JobRun) => fetch(url, { signal }).catch(() => {}));
  void replica.schedules.handle('checks', ({ signal, check }: JobRun) => fetch(url, { signal }).catch(check));
  for (const kind of ['swallows', 'checks']) await replica.schedules.plan(kind, 'created', { group: 'ada' });
  await until('both requests', () => requests.length === 2);
  await replica.stop();
  await using next = await startReplica(options);
  t.like(await next.schedules.jobKinds(), [
    { kind: 'checks', waiting: 1 },
    { kind: 'swallows', waiting: 1 },
  ]);
});

test('startReplica: the log and health show an abandoned run until it ends', async (t) => {
  const lines: string[] = [];
  await using replica = await startReplica(optionsOf(t, lines));
  const isReported = async () => (await replica.health()).details.some(({ code }) => code === 'runsAbandoned');
  let end = (): void => {};
  const write = new Promise<void>((resolve) => {
    end = resolve;
  });
  void replica.schedules.handle('mail', () => write, { timeoutMs: 10, graceMs: 10 });
  await replica.schedules.plan('mail', 'created');
  await until('the problem', isReported);
  end();
  t.false(await isReported());
  t.is(lines.filter((line) => /abandoned attempt 1 of the job "created"/.test(line)).length, 2);
});
