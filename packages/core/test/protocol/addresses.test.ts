// Both the log and the options can name an address for a member. The node uses the address in the log. If the member does not
// answer there, the node also tries the address in the options for a while.
import test from 'ava';
import { Addresses } from '../../src/protocol/addresses.ts';

const logged = { id: 'b', address: 'old' };

/**
 * Sends a request to node b every 250 ms. Node b answers only at `answeringAt`, after 1 ms. Returns the address of each request.
 */
function ask(addresses: Addresses, answeringAt: string | undefined, from: number, to: number): (string | undefined)[] {
  const tried: (string | undefined)[] = [];
  for (let now = from; now < to; now += 250) {
    addresses.noteRequest([logged], now);
    const address = addresses.resolve([logged], now)[0]?.address;
    tried.push(address);
    if (address === answeringAt) addresses.noteAnswer('b', now + 1);
  }
  return tried;
}

test("a node alternates between a silent member's two addresses until the member answers", (t) => {
  const addresses = new Addresses([{ id: 'b', address: 'new' }]);
  t.deepEqual(new Set(ask(addresses, undefined, 0, 5_000)), new Set(['old', 'new']));
  t.deepEqual(new Set(ask(addresses, 'new', 20_000, 60_000).slice(20)), new Set(['new']));
  t.is(addresses.resolve([logged], 70_000)[0], logged, 'the first request after a pause uses the address in the log');
});

test('a node never uses the address from its options as long as the member answers', (t) => {
  const addresses = new Addresses([{ id: 'b', address: 'outdated' }]);
  t.deepEqual(new Set(ask(addresses, 'old', 0, 20_000)), new Set(['old']));
});

test('a node tries the address from the log first after a member restarts', (t) => {
  const addresses = new Addresses([{ id: 'b', address: 'outdated' }]);
  addresses.noteRequest([logged], 0);
  addresses.noteMessage({ id: 'b', life: 'first', cluster: undefined });
  ask(addresses, undefined, 0, 1_000);
  t.is(addresses.resolve([logged], 1_000)[0]?.address, 'outdated');
  addresses.noteMessage({ id: 'b', life: 'next', cluster: undefined });
  t.is(addresses.resolve([logged], 1_000)[0], logged);
});
