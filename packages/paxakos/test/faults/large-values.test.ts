// Goal: large values pass between a replica and its member, also if many are in flight. Method: two real replicas on one directory.
import { randomBytes } from 'node:crypto';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';

test('replica: stores many large byte arrays as they are, and another replica reads them', async (t) => {
  const options = { storage: dataFolder(t), maps: { m: true }, logger: false } as const;
  await using writer = await startReplica(options);
  await using reader = await startReplica(options);
  const values = Array.from({ length: 24 }, (_, at) => randomBytes(at === 0 ? 1_048_000 : 120_000 + 35_000 * at));
  await Promise.all(values.map((value, at) => writer.maps.m.set(`k${at}`, value)));
  const isIntact = async (value: Buffer, at: number): Promise<boolean> =>
    value.equals((await reader.maps.m.get(`k${at}`))?.value as Uint8Array);
  t.deepEqual(await Promise.all(values.map(isIntact)), Array(24).fill(true));
  t.is((await reader.maps.m.entries()).length, 24);
  const bytes = values.reduce((sum, { length }) => sum + length, 0);
  t.true((await reader.maps.getLimits()).bytes < 1.01 * bytes);
});
