// Goal: the appends of a replica take effect in the order of its calls (H123). Method: real sockets, threads and directories. The host stops
// while another replica appends without waiting.
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';
import { type member, note, upTo } from '../journal.ts';

test('H123: the appends of a replica keep their order, with large entries and through a change of the host', async (t) => {
  const options = { member: new URL('../journal.js', import.meta.url), storage: dataFolder(t), logger: false } as const;
  const host = await startReplica<typeof member>(options);
  t.teardown(() => host.stop());
  const sizes = [140_000, 0, 300_000, 0, 0];
  await Promise.all(sizes.map((bytes, n) => host.append(note('host', n, bytes))));
  t.deepEqual(await host.query('of', 'host'), upTo(sizes.length));

  const other = await startReplica<typeof member>(options);
  t.teardown(() => other.stop());
  const all: Promise<unknown>[] = [];
  let [lastEnded, stoppedAt] = [0, Number.POSITIVE_INFINITY];
  // The stream goes on until the new host has completed some appends.
  for (let n = 0; lastEnded < stoppedAt + 50; n += 1) {
    all.push(other.append(note('other', n)).then(() => (lastEnded = n)));
    if (n === 50) void host.stop().then(() => (stoppedAt = all.length));
    await sleep(3);
  }
  await Promise.all(all);
  t.deepEqual(await other.query('of', 'other'), upTo(all.length));
});
