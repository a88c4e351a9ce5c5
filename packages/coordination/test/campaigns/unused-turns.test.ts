// Goal: a client that asks for turns, and uses none, barely delays the transactions of others. Method: batches that are written by hand.
import { ByteWriter } from '@paxakos/core/plugin-kit';
import { writeCodeUnits } from '@paxakos/errors/internal';
import test from 'ava';
import { ClientCluster } from '../client-cluster.ts';

/** Returns a batch in which each call loses a conflict on the key k, and waits for its turn. */
function wishes(count: number): Uint8Array {
  const writer = new ByteWriter();
  const write = (...parts: readonly (number | string)[]): void => {
    for (const part of parts)
      if (typeof part === 'string') writeCodeUnits(writer, part);
      else writer.u8(part);
  };
  const [version, steps, turn, wait, condition, deletion] = [9, 3, 7, 1, 0, 1];
  write(version);
  for (let at = 0; at < count; at += 1)
    write(steps, turn, 0, 0, wait, condition, 0, ...(at === 0 ? ['stock'] : []), 'k', 99, deletion, 0, 'k');
  return writer.view();
}

for (const [what, options] of Object.entries({ without: {}, with: { authorize: () => true } }))
  for (const [where, entries, msMax] of [
    ['one entry', 1, 1_200],
    ['20 entries', 20, 2_500],
  ] as const)
    test(`P14: 20 unused turns in ${where} delay a transaction by less than ${msMax} ms, ${what} authorize`, async (t) => {
      const cluster = new ClientCluster();
      cluster.clientsOptions = options;
      const { clock } = await cluster.startAll();
      const client = await cluster.connect('w');
      await clock.run(client.maps.stock.set('k', 0));
      for (let at = 0; at < entries; at += 1)
        await clock.run(client.append({ id: `turns/${at}`, type: 'map/batch', bytes: wishes(20 / entries) } as never));
      const startedAt = clock.now;
      await clock.run(cluster.node('b').maps.transaction(({ stock }) => stock.set('k', Number(stock.get('k')) + 1)));
      const waitedMs = clock.now - startedAt;
      t.true(waitedMs >= 1_000 && waitedMs < msMax, `${waitedMs} ms`);
    });
