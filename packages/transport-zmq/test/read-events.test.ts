// Goal: a flood of socket events does not block the event loop (H126). Method: a source whose next event is always there.
import test from 'ava';
import type { Observer } from 'zeromq';
import { readEvents } from '../src/read-events.ts';

test('H126 readEvents: lets other work run while accept keeps failing, and misses no event', async (t) => {
  const count = 1_000;
  let [sent, seen] = [0, 0];
  const receive = async () => ({ type: sent++ < count ? 'accept:error' : 'end' });
  const seenAtNextTurn = new Promise<number>((resolve) => setImmediate(() => resolve(seen)));
  await readEvents({ receive } as Observer, () => (seen += 1));
  t.true((await seenAtNextTurn) < count);
  t.is(seen, count);
});
