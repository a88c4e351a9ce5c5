// Goal: the blocks of one sender share a narrow link so that each arrives early, and only once. Method: two communicators on a virtual clock.
import test from 'ava';
import { VirtualClock } from '../memory/virtual-clock.ts';
import { a, b, flushMicrotasks, longMessage, openPeer } from './fixture.ts';

const partBytes = 32 * 1_024;

/** Returns a link that carries one part in each step of 200 ms. `arrivals` has the step in which each block has arrived, by its name. */
async function narrowLink() {
  const clock = new VirtualClock();
  // The sender has no clock, so it keeps its blocks.
  const [sender, receiver] = [await openPeer(a), await openPeer(b, { clock })];
  const arrivals: Record<number, number> = {};
  const parts: Uint8Array[] = [];
  let steps = 0;
  const send = async (name: number, partCount: number, from = sender): Promise<void> => {
    from.communicator.send([b], longMessage(partCount * partBytes, name));
    await flushMicrotasks();
    for (const { frame } of from.wire.sent.splice(0)) receiver.wire.deliver(frame);
  };
  const run = (count: number, lostName = -1): void => {
    for (const end = steps + count; steps < end;) {
      for (const { frame } of receiver.wire.sent.splice(0)) sender.wire.deliver(frame);
      for (const { frame } of sender.wire.sent.splice(0)) if (frame[1_000] !== lostName) parts.push(frame);
      clock.advance(200);
      steps += 1;
      for (const part of parts.splice(0, 1)) receiver.wire.deliver(part);
      for (const [, message] of receiver.received.splice(0))
        if (message.type === 'propose') arrivals[Number(message.entries[0]?.bytes.at(-1))] ??= steps;
    }
  };
  return { arrivals, clock, run, send };
}

test('H83: blocks of one size arrive one after another, even if the last one waits for more than 30 s', async (t) => {
  const { arrivals, run, send } = await narrowLink();
  for (const name of [1, 2, 3]) await send(name, 99);
  run(400);
  t.deepEqual(arrivals, { 1: 100, 2: 200, 3: 300 });
});

test('H83: small blocks overtake a huge one, but leave it half of the link', async (t) => {
  const { arrivals, run, send } = await narrowLink();
  await send(1, 49);
  for (let name = 2; name < 30; name += 1) await send(name, 4);
  run(100);
  t.true(Number(arrivals[2]) <= 12 && 1 in arrivals, JSON.stringify(arrivals));
});

test('H83: repeated messages do not repeat the parts that are on the link', async (t) => {
  const { arrivals, clock, run, send } = await narrowLink();
  for (let step = 0; step < 10; step += 1) {
    for (let copy = 0; copy < 2; copy += 1) {
      clock.advance(1);
      await send(1, 9);
    }
    run(1);
  }
  t.deepEqual(arrivals, { 1: 10 });
});

test('H113: a block whose parts never arrive does not hold up a later one until it is abandoned', async (t) => {
  const { arrivals, run, send } = await narrowLink();
  await send(1, 9);
  await send(2, 9);
  run(100, 1);
  t.deepEqual(Object.keys(arrivals), ['2']);
});

test('H113: a block that its sender no longer has gets no further share of the link', async (t) => {
  const { arrivals, run, send } = await narrowLink();
  await send(1, 9, await openPeer(a));
  await send(2, 9);
  run(100);
  t.deepEqual(arrivals, { 2: 11 });
});
