import test from 'ava';
import { withOneWish } from '../src/maps/member/map-guard.ts';
import { encodeBatch } from '../src/state/entries/map-batch.ts';
import { startedCluster } from './client-cluster.ts';

test('client guard: a batch gets at most one place in the queue, and none for a call that only reads', (t) => {
  const step = { kind: 'turn', place: 0, skip: 0, wish: 'wait' } as const;
  const reading = { conditions: [{ map: 'm', key: 'k', version: 9 }], operations: [], step };
  const writing = { ...reading, operations: [{ map: 'm', key: 'own' }] };
  t.like(
    withOneWish([reading, writing, writing]),
    ['none', 'wait', 'none'].map((wish) => ({ step: { wish } })),
  );
});

for (const formatVersionMax of [10, 11])
  test(`H41: the batch of a client cannot raise the maps beyond formatVersionMax ${formatVersionMax}`, async (t) => {
    const cluster = await startedCluster(7, { formatVersionMax });
    const client = await cluster.connect('w', 'c');
    const bytes = encodeBatch([{ conditions: [], operations: [{ map: 'config', key: 'k' }] }], 0, 11);
    const appending = cluster.clock.run(client.append({ id: 'new', type: 'map/batch', bytes } as never));
    if (formatVersionMax === 11) await t.notThrowsAsync(appending);
    else await t.throwsAsync(appending, { code: 'PAXAKOS_INVALID', message: /upgrade the members/ });
  });
