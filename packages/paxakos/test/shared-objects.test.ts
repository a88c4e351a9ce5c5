// Goal: with the default features, a state that shares objects with its frozen form has the right digests, and sends the right snapshot to a
// peer (H102). Method: three nodes on a virtual clock, with entries that never pause.

import { catchUp } from '@paxakos/catch-up';
import { createNode } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { TestClock } from '@paxakos/testing';
import { verify } from '@paxakos/verify';
import test from 'ava';
import { keys, talliesFactory } from './tallies.ts';

test('H102: digests agree under load, and a node that has lost its state gets that of the snapshot’s round', async (t) => {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view() });
  const members = ['a', 'b', 'c'];
  const start = (id: string) =>
    createNode({
      id,
      members,
      state: talliesFactory,
      transport: network.transport(id),
      storage: volatileStorage(),
      clock: clock.view(),
    })
      .with(catchUp())
      .with(verify({ everyRounds: 50 }))
      .start();
  const [a, b, c] = await clock.run(Promise.all([start('a'), start('b'), start('c')]));
  // The nodes apply different numbers of entries while they encode.
  network.link('a', 'b').set({ delayMs: 3 });
  const checks = new Set<string>();
  for (const node of [a, b, c]) node.verify.onCheck(({ type }) => void checks.add(type));
  let entries = 0;
  const appendUntil = async (isDone: () => boolean): Promise<void> => {
    while (!isDone() && entries < 2_000) {
      entries += 1;
      await clock.run(a.append({ id: `${entries}`, type: 'tally', key: keys - 1, padding: '' }));
      if (entries % 3 === 0) await clock.pass(entries % 30 === 0 ? 100 : 0);
    }
  };
  await appendUntil(() => entries >= 110);
  t.deepEqual([...checks], ['equal']);
  await clock.run(c.eject('to fetch a snapshot'));
  await appendUntil(() => c.status === 'following');
  const totals = await clock.run(c.read((state) => state.totals(), { consistency: 'linearizable' }));
  t.deepEqual(totals, { entries, sum: entries });
  t.deepEqual([...checks], ['equal']);
  await clock.run(Promise.all([a, b, c].map((node) => node.stop())));
});
