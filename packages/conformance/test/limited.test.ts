// Goal: `limited` makes any transport accept only small frames, and reports the frames that it drops.
import type { TransportTrouble } from '@paxakos/core/contracts';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { limited, wrapped } from '../src/transport/index.ts';
import { brokeredFixture } from './brokered-fixture.ts';

test('limited: drops a frame above the limit, and reports it for each receiver except the sender', async (t) => {
  const network = memoryNetwork({ defer: (deliver) => deliver() });
  const transport = limited(network.transport('a'), 10);
  const troubles: TransportTrouble[] = [];
  const received: number[] = [];
  transport.onTrouble?.((trouble) => {
    troubles.push(trouble);
    throw new Error('listener');
  });
  await transport.open({ id: 'a' }, () => {}, 'main');
  await network.transport('b').open({ id: 'b' }, (frame) => received.push(frame.length), 'main');
  t.is(transport.frameBytesMax, 10);
  transport.send([{ id: 'a' }, { id: 'b' }, { id: 'c' }], new Uint8Array(11));
  transport.send([{ id: 'b' }], new Uint8Array(10));
  t.deepEqual(received, [10]);
  t.deepEqual(
    troubles.map(({ type, peer, count }) => [type, peer, count]),
    [
      ['dropped', 'b', 1],
      ['dropped', 'c', 1],
    ],
  );
  await transport.close();
});

test("limited: keeps the transport's own limit if that is lower, and throws if the new limit is invalid", (t) => {
  t.is(limited(memoryNetwork({ frameBytesMax: 5 }).transport('a'), 10).frameBytesMax, 5);
  for (const limit of [0, -1, 1.5, Number.NaN]) {
    t.throws(() => limited(memoryNetwork().transport('a'), limit), {
      code: 'PAXAKOS_INVALID',
      message: /^frameBytesMax/,
    });
  }
});

test('wrapped: keeps every property of the fixture except remote', async (t) => {
  const inner = brokeredFixture();
  const fixture = wrapped(inner, (transport) => limited(transport, 100));
  t.is((await fixture.node('a')).transport.frameBytesMax, 100);
  t.is(fixture.bus, inner.bus);
  t.true((await fixture.memoryBytes?.()) !== 0);
  t.true((fixture.resources?.() ?? []).length > 0);
  t.false('remote' in fixture);
});
