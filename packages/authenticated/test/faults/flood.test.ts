// Goal: a flood of junk on the bus does not make a node derive a key for each frame. Method: count the derivations.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { met, type Sent, say, settled, test } from '../wire.ts';

let derivations = 0;
const { hkdfSync, diffieHellman } = crypto;
Object.assign(crypto, {
  hkdfSync: (...given: Parameters<typeof hkdfSync>) => {
    derivations += 1;
    return hkdfSync(...given);
  },
  diffieHellman: (...given: Parameters<typeof diffieHellman>) => {
    derivations += 1;
    return diffieHellman(...given);
  },
});
syncBuiltinESMExports();

/** Returns the number of keys that a synchronous step derives. */
function derivationsOf(step: () => void): number {
  const before = derivations;
  step();
  return derivations - before;
}

const framesMax = 10_000;

test('a flood of frames with made-up session ids or key ids causes no key derivation', async (t, wire) => {
  const [a, b] = await met(wire);
  say(a, 'x', b);
  await settled();
  const [data, handshake] = (['data', 'handshake'] as const).map((kind) => wire.since(0, kind).at(-1) as Sent);
  for (const [name, from] of [['sessions', 5] as const, ['keys', 1] as const]) {
    for (const { bytes } of [data as Sent, handshake as Sent]) {
      const count = derivationsOf(() => {
        for (let number = 0; number < framesMax; number += 1) {
          const junk = Uint8Array.from(bytes);
          crypto.getRandomValues(junk.subarray(from));
          b.inject(junk);
        }
      });
      t.is(count, 0, name);
    }
  }
  const { forged, foreign } = b.transport.rejected;
  t.is(forged + foreign, 4 * framesMax);
});

test('a flood of frames with the id of one recorded session causes at most 5 key derivations', async (t, wire) => {
  const [a, b] = await met(wire);
  const recorded = wire.since(0, 'handshake').find(({ from }) => from === 'a') as Sent;
  await Promise.all([a.transport.close(), b.transport.close()]);
  const again = await wire.open('b');
  const count = derivationsOf(() => {
    for (let number = 0; number < framesMax; number += 1) {
      const junk = Uint8Array.from(recorded.bytes);
      crypto.getRandomValues(junk.subarray(21));
      again.inject(junk);
    }
  });
  t.true(count <= 5, `${count}`);
  t.is(again.transport.rejected.forged, framesMax);
});
