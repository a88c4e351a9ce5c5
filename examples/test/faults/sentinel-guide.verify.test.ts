// Goal: with the sample for Redis Sentinel in the guide to buses, three machines go on after the death of the primary. Method: run the sample in
// three processes, with two Redis servers and three sentinels.
import { readFileSync } from 'node:fs';
import { redisSentinel, redisServer } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import test from 'ava';
import { Redis } from 'ioredis';
import { UserFolder } from './user-folder.ts';

const guide = readFileSync(new URL('../../../../docs/guides/choose-a-bus.md', import.meta.url), 'utf8');
const [, member = '', start = ''] = /^## Redis Sentinel$.*?```js\n(.*?)```.*?```js\n(.*?)```/ms.exec(guide) ?? [];

/** Stores each line of input as a key, and prints the number of keys. It repeats a write, because a failover can outlast one call on a busy machine. */
const service = `
import { createInterface } from 'node:readline';
console.log('ready');
for await (const line of createInterface(process.stdin)) {
  while (!(await replica.maps.stock.set(line, 1).catch(() => false)));
  console.log(line, 'sees', (await replica.maps.stock.entries()).length);
}`;

async function knowsReplica(port: number): Promise<boolean> {
  const sentinel = new Redis(port, '127.0.0.1');
  const known = await sentinel.call('SENTINEL', 'replicas', 'main').finally(() => sentinel.disconnect());
  return JSON.stringify(known).includes('"master-link-status","ok"');
}

test('sentinel sample: three machines keep their data, and write again after a failover of Redis', async (t) => {
  await using primary = await redisServer({ args: ['--repl-diskless-sync-delay', '0'] });
  await using standby = await redisServer({ args: ['--replicaof', `127.0.0.1 ${primary.port}`] });
  const quick = ['sentinel down-after-milliseconds main 2000', 'sentinel failover-timeout main 5000'];
  const sentinels = await Promise.all([1, 2, 3].map(() => redisSentinel(primary.port, ...quick)));
  for (const sentinel of sentinels) t.teardown(() => sentinel[Symbol.asyncDispose]());

  const folder = new UserFolder(t);
  const addresses = JSON.stringify(sentinels.map(({ port }) => ({ host: '127.0.0.1', port })));
  const local = member.replace(/(?<=const sentinels = ).*/, `${addresses};`);
  t.notRegex(local, /10\.0\.0\./);
  folder.write('member.js', local);
  folder.write('app.js', start.replace("'data'", 'process.argv[2]') + service);
  const machines = ['a', 'b', 'c'].map((id) => folder.start('app', id));
  let count = 0;
  const writeOnEach = async (): Promise<void> => {
    for (const machine of machines) {
      count += 1;
      machine.type(`key${count}`);
      t.is((await machine.prints(new RegExp(`^key${count} sees (\\d+)$`)))[1], `${count}`);
    }
  };
  for (const machine of machines) await machine.prints(/^ready$/);
  await writeOnEach();

  for (const { port } of sentinels) await until('the sentinel knows the standby', () => knowsReplica(port));
  await primary.kill();
  await writeOnEach();
  t.regex(await standby.command('ROLE'), /^master/);
  for (const { errors } of machines) t.notRegex(errors, /main thread|\[ioredis]/);
});
