import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { BenchOptions } from '../bench-options.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { Scope } from '../scope.ts';
import type { JobsRequest, Queue } from './jobs-process.ts';

const turns = 5;

async function answerOf(child: ChildProcess): Promise<unknown> {
  const ended = new AbortController();
  const onExit = (code: number): void => ended.abort(new Error(`the process with the jobs has ended with ${code}`));
  child.once('exit', onExit);
  const [answer] = (await once(child, 'message', { signal: ended.signal })) as [unknown];
  child.off('exit', onExit);
  return answer;
}

async function start(scope: Scope, queue: Queue, place: string): Promise<ChildProcess> {
  const child = fork(new URL('./jobs-process.js', import.meta.url), [queue, place]);
  scope.own({ [Symbol.asyncDispose]: async () => void child.kill('SIGKILL') });
  await answerOf(child);
  return child;
}

/** Prints how many empty jobs one process runs in a second. The queues take turns, and the first turn only warms them up. */
export async function printJobs({ scale }: BenchOptions): Promise<void> {
  await using scope = new Scope();
  const [storage, redis] = [scope.newDirectory(), await startSyncedRedis(scope, scope.newDirectory())];
  // The first replica hosts, as Redis does.
  await start(scope, 'replica', storage);
  const replica = await start(scope, 'replica', storage);
  const peers = { BullMQ: await start(scope, 'bullmq', redis.url), GroupMQ: await start(scope, 'groupmq', redis.url) };
  console.log('| concurrency | groups | replica | peer | ratio |\n| --- | --- | --- | --- | --- |');
  for (const [concurrency, groups, jobs, name] of [
    [16, 0, 8_000, 'BullMQ'],
    [1, 0, 1_500, 'BullMQ'],
    [16, 100, 8_000, 'GroupMQ'],
  ] as const) {
    const workers = [replica, peers[name]];
    const rates = workers.map((): number[] => []);
    for (let turn = 0; turn <= turns; turn += 1)
      for (const [at, worker] of workers.entries()) {
        worker.send({ count: Math.max(2, Math.ceil(jobs * scale)), concurrency, groups } satisfies JobsRequest);
        rates[at]?.push((await answerOf(worker)) as number);
      }
    const [own = 0, peer = 0] = rates.map((all) => all.slice(1).sort((one, other) => one - other)[turns >> 1]);
    console.log(
      `| ${[concurrency, groups, Math.round(own), `${name}: ${Math.round(peer)}`, (own / peer).toFixed(2)].join(' | ')} |`,
    );
  }
}
