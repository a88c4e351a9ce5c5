// Goal: a reconnection does not wait for a resolver that is stuck in libuv's pool. Method: a resolver that answers when the test says so.
import type { LookupFunction } from 'node:net';
import test from 'ava';
import { sharedLookup } from '../src/shared-lookup.ts';

test('sharedLookup: gives the previous answer while a request hangs, and keeps the late answer for the next caller', async (t) => {
  t.timeout(60_000);
  const requests: Parameters<LookupFunction>[2][] = [];
  const lookup = sharedLookup((_name, _options, done) => void requests.push(done));
  const ask = () => new Promise((resolve) => lookup('b.test', {}, (_error, address) => resolve(address)));
  const first = ask();
  requests[0]?.(null, '127.0.0.1');
  t.deepEqual([await first, await ask(), await ask()], ['127.0.0.1', '127.0.0.1', '127.0.0.1']);
  t.is(requests.length, 2);
  requests[1]?.(null, '127.0.0.2');
  t.is(await ask(), '127.0.0.2');
  const prompt = ask();
  requests[2]?.(null, '127.0.0.3');
  t.is(await prompt, '127.0.0.3');
});
