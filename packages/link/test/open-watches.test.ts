// Goal: a watch that shares a request sees the earlier writes of its process (H113). Method: the test answers each request itself.
import test from 'ava';
import { OpenWatches } from '../src/connection/open-watches.ts';

test('H113: a query that joins a request is asked again if the answer is older than its own minRound', async (t) => {
  const answerers: ((round: number) => void)[] = [];
  const call = () => new Promise((resolve) => answerers.push((round) => resolve({ answer: { type: 'value', round } })));
  const watches = new OpenWatches({ call } as never);
  const ask = (minRound: number) =>
    watches.ask({ payload: new Uint8Array(), isLinearizable: false, minRound } as never, 'key', undefined);
  const [first, afterWrite] = [ask(5), ask(6)];
  t.is(answerers.length, 1);
  answerers[0]?.(5);
  t.like(await first, { round: 5 });
  answerers[1]?.(6);
  t.like(await afterWrite, { round: 6 });
});
