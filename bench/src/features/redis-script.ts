// What a user of Redis would write instead of `paxakos map …` and `paxakos backup`. It takes a socket, and then the same arguments.
import { readFileSync, writeFileSync } from 'node:fs';
import { Redis } from 'ioredis';
import { entriesOf } from './redis-ranges.ts';
import { prefix } from './workloads.ts';

const [socket = '', command, verb, , first = '', second = ''] = process.argv.slice(2);
const redis = new Redis(socket);

async function importFile(file: string): Promise<void> {
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  for (let from = 0; from < lines.length; from += 1_024) {
    const entries = lines.slice(from, from + 1_024).map((line) => JSON.parse(line) as { key: string; value: unknown });
    await redis.mset(entries.flatMap(({ key, value }) => [key, JSON.stringify(value)]));
  }
}

async function exportFile(file: string): Promise<void> {
  const entries = await entriesOf(redis, prefix);
  writeFileSync(file, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''), { flush: true });
}

if (command === 'status') console.log(await redis.info());
else if (command === 'backup') await redis.save();
else if (verb === 'get') console.log(await redis.get(first));
else if (verb === 'set') await redis.set(first, second);
else if (verb === 'import') await importFile(first);
else await exportFile(first);
await redis.quit();
