// Goal: the surplus of open calls is refused before it starts any work (H132). Method: methods whose promises the test settles.
import test from 'ava';
import { OpenCalls } from '../src/internal/open-calls.ts';

const overloaded = { code: 'PAXAKOS_OVERLOADED', message: /^shop\.buy is refused.* 2 such calls.*await some/ };

function shop(openCalls = new OpenCalls({ buy: { callsMax: 2 } })) {
  const started: { resolve(result: string): void; reject(error: Error): void }[] = [];
  const call = (_item: string) => new Promise<string>((resolve, reject) => started.push({ resolve, reject }));
  const api = openCalls.limit('shop', { buy: call, sell: call }, ['buy', 'sell'], (item) => item === 'exempt');
  return { api, started, openCalls };
}

test('H132: open calls: the surplus is refused without effect, and never starts', async (t) => {
  const { api, started } = shop();
  void [api.buy('a'), api.buy('b')];
  const surplus = api.buy('c');
  t.is(started.length, 2);
  t.like(await t.throwsAsync(surplus, overloaded), { effect: 'none' });
});

test('H132: open calls: a result and an error each free one slot', async (t) => {
  const { api, started } = shop();
  const [first, second] = [api.buy('a'), api.buy('b')];
  started[0]?.resolve('bought');
  started[1]?.reject(new Error('sold out'));
  await t.throwsAsync(second, { message: 'sold out' });
  t.is(await first, 'bought');
  void [api.buy('c'), api.buy('d')];
  t.is(started.length, 4);
  await t.throwsAsync(api.buy('e'), overloaded);
});

test('H132: open calls: targets share the count of a method, but other methods and exempt calls go on', async (t) => {
  const { api, started, openCalls } = shop();
  void [api.buy('a'), api.buy('b'), api.sell('a'), api.buy('exempt')];
  t.is(started.length, 4);
  await t.throwsAsync(shop(openCalls).api.buy('c'), overloaded);
});
