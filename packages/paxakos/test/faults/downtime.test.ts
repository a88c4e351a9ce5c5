// Goal: with default settings, a key that has expired during a downtime is gone at the first read. Method: a real directory, and the real clock.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { startNode, startReplica } from '../../src/index.ts';

const common = { maps: { codes: true }, logger: false } as const;
const starts = {
  startReplica: (storage: string) => startReplica({ ...common, storage }),
  startNode: (storage: string) =>
    startNode({ ...common, storage, id: 'a', members: ['a'], transport: 'memory:downtime' }),
};

for (const [name, start] of Object.entries(starts))
  test.serial(`${name}: the first read after a downtime returns no expired key`, async (t) => {
    const storage = mkdtempSync(join(tmpdir(), 'paxakos-downtime-'));
    t.teardown(() => rmSync(storage, { recursive: true, force: true }));
    const first = await start(storage);
    await first.maps.codes.set('lasting', 1, { ttlMs: 3_600_000 });
    await first.maps.codes.set('ada', 4711, { ttlMs: 1_000 });
    await first.stop();
    await sleep(2_500);
    await using second = await start(storage);
    t.is(await second.maps.codes.get('ada'), undefined);
    t.true(((await second.maps.codes.getExpiry('lasting'))?.expiresInMs as number) < 3_599_000);
  });
