// Goal: with `insecure`, a node talks to nodes with the key and to nodes without one, and without it only to the former. Method: a wire on which
// the test moves the clock.
import test from 'ava';
import { say, settled, Wire } from './wire.ts';

/** Core's frames begin with this letter. */
const frame = (text: string): string => `P ${text}`;

async function openPlain(wire: Wire, id: string) {
  const transport = wire.network.transport(id);
  const frames: string[] = [];
  await transport.open({ id }, (bytes) => bytes[0] === 0x50 && frames.push(Buffer.from(bytes).toString()), 'main');
  return { transport, frames, say: (text: string, to: string) => transport.send([{ id: to }], Buffer.from(text)) };
}

test('H127 insecure: only a node with this option hears a node without the key, and answers it', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a', { insecure: true });
  const b = await wire.open('b');
  const c = await openPlain(wire, 'c');
  for (const node of [a, b]) {
    c.say(frame('from c'), node.info.id);
    node.transport.send([{ id: 'c' }], Buffer.from(frame(`from ${node.info.id}`)));
  }
  say(a, frame('to b'), b);
  await settled();
  t.deepEqual([a.frames, b.frames, c.frames], [[frame('from c')], [frame('to b')], [frame('from a')]]);
  await c.transport.close();
});

test('insecure: seals all frames for a peer that has the key, until that peer returns without it', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a', { insecure: true });
  const b = await wire.open('b');
  say(a, frame('first'), b);
  await settled();
  const before = wire.sent.length;
  wire.now += 60_000;
  say(a, frame('after a pause'), b);
  await settled();
  t.is(b.frames.at(-1), frame('after a pause'));
  t.false(wire.sent.slice(before).some(({ bytes }) => bytes[0] === 0x50));

  await b.transport.close();
  const plain = await openPlain(wire, 'b');
  for (const text of ['lost', 'heard']) {
    wire.now += 500;
    say(a, frame(text), b);
    await settled();
  }
  t.deepEqual(plain.frames, [frame('heard')]);
  await plain.transport.close();
});
