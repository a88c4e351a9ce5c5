import type { Message } from '@paxakos/core';
import { bytesOf, expect, pause } from '../transport/expect.ts';
import { memoryInUse } from '../transport/measure-memory-growth.ts';
import type { CommunicatorCaseTable, CommunicatorHarness, RecordingCommunicator } from './communicator-harness.ts';
import { proposeMessage, textOf } from './messages.ts';

const mebibyte = 1024 * 1024;
/** Forces chunks of this size, regardless of the bus's own limit. */
const small = { frameBytesMax: 2_048 };

/** A message that needs about ten chunks. */
const long = (seed: number): Message => proposeMessage(`${seed}`, bytesOf(20_000, seed));
const isLong = (frame: Uint8Array) => frame.byteLength > 1_000;

async function lostChunk(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b'], small);
  for (const lost of [1, 5, 9]) {
    let chunks = 0;
    a.transport.replaceFrame = (frame) => {
      chunks += isLong(frame) ? 1 : 0;
      return isLong(frame) && chunks === lost ? [] : [frame];
    };
    a.communicator.send([b.info], long(lost));
    await pause(0);
    a.transport.replaceFrame = undefined;
    expect(chunks >= 9, 'a long message is sent in chunks');
    await harness.sendUntilReceived(a, [b], [long(100 + lost), proposeMessage('short', bytesOf(10, lost))]);
  }
}

async function onlyWhole(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b'], small);
  const sent = new Set<string>();
  let frames = 0;
  a.transport.replaceFrame = (frame) => {
    frames += 1;
    return frames % 7 === 0 ? [] : [frame];
  };
  for (let seed = 1; seed <= 40; seed += 1) {
    const message = proposeMessage('lossy', bytesOf(seed * 400, seed));
    sent.add(textOf(message));
    a.communicator.send([b.info], message);
    await pause(1);
  }
  a.transport.replaceFrame = undefined;
  await harness.reach(a, b);
  await pause(100);
  expect(b.received.length < 40, 'a message that lost a chunk is not delivered');
  expect(
    b.received.every((message) => sent.has(textOf(message))),
    'every delivered message is complete',
  );
}

async function twiceAndAnyhow(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b'], small);
  let seed = 0;
  const come = () => b.received.length;
  const send = async () => {
    seed += 1;
    const held: Uint8Array[] = [];
    a.transport.replaceFrame = (frame) => {
      held.push(frame, frame);
      return [];
    };
    a.communicator.send([b.info], long(seed));
    await pause(0);
    held.sort((x, y) => (x.at(-1) ?? 0) - (y.at(-1) ?? 0)); // sorts by a byte of the checksum, which is an arbitrary order
    a.transport.replaceFrame = (frame) => [...held.splice(0), frame];
    await harness.reach(a, b);
    a.transport.replaceFrame = undefined;
    await pause(50);
  };
  for (let times = 0; times < 20 && come() < 5; times += 1) await send();
  expect(come() >= 5, 'a message whose chunks arrive in any order is delivered');
  const texts = b.received.map(textOf);
  expect(new Set(texts).size === texts.length, 'a message whose chunks arrive twice is delivered once');
  for (const text of texts) {
    const isSent = Array.from({ length: seed }, (_, index) => textOf(long(index + 1))).includes(text);
    expect(isSent, 'a message whose chunks arrive in any order is unaltered');
  }
}

async function restarted(harness: CommunicatorHarness): Promise<void> {
  const [first, b] = await harness.openAll(['a', 'b'], small);
  let a: RecordingCommunicator = first;
  for (let life = 1; life <= 3; life += 1) {
    let chunks = 0;
    a.transport.replaceFrame = (frame) => {
      chunks += isLong(frame) ? 1 : 0;
      return chunks === 3 ? [] : [frame];
    };
    a.communicator.send([b.info], long(life));
    await pause(20);
    await a.communicator.close();
    a = await harness.open('a', small);
    await harness.meet(a, b);
    await harness.sendUntilReceived(a, [b], [long(10 + life)]);
  }
}

async function incomplete(harness: CommunicatorHarness): Promise<void> {
  const sizes = { messageBytesMax: 4 * mebibyte, frameBytesMax: mebibyte };
  const [a, b] = await harness.openAll(['a', 'b'], sizes);
  const wholeBytes = 3.5 * mebibyte;
  let seed = 0;
  const usedAfter = async (times: number): Promise<number> => {
    for (const end = seed + times; seed < end; seed += 1) {
      let messageBytes = 0;
      a.transport.replaceFrame = (frame) => {
        messageBytes += frame.byteLength;
        return messageBytes > wholeBytes ? [] : [frame];
      };
      // The payloads are small, because the receiver would request larger blocks part by part.
      const payloads = Array.from({ length: 112 }, () => new Uint8Array(wholeBytes / 112).fill(seed));
      a.communicator.send([b.info], proposeMessage('never whole', ...payloads));
      await pause(2);
      a.transport.replaceFrame = undefined;
      await harness.reach(a, b); // otherwise, the measurement would include frames that wait to be sent
    }
    return memoryInUse(harness.fixture);
  };
  // Allocators hold on to the memory they take from the system, so the first messages are a warm-up and are not measured.
  const before = await usedAfter(8);
  const grown = (await usedAfter(24)) - before;
  expect(!b.received.some(({ type }) => type === 'propose'), 'a message that lost a chunk is not delivered');
  expect(
    grown < 56 * mebibyte,
    `incomplete messages are not kept; after 84 MiB of them, memory use has grown by ${Math.round(grown / mebibyte)} MiB`,
  );
}

async function lostPart(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  let frames = 0;
  let sentBytes = 0;
  a.transport.replaceFrame = (frame) => {
    if (!isLong(frame)) return [frame];
    frames += 1;
    sentBytes += frame.byteLength;
    return frames % 7 === 0 ? [] : [frame];
  };
  await harness.sendUntilReceived(a, [b], [proposeMessage('large', bytesOf(4 * mebibyte, 1))]);
  a.transport.replaceFrame = undefined;
  expect(sentBytes < 6 * mebibyte, `only the lost parts are sent again; ${sentBytes} bytes were sent`);
}

async function overtaken(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  const large = proposeMessage('large', bytesOf(8 * mebibyte, 1));
  const longest = { byteLength: 0 };
  a.transport.replaceFrame = (frame) => {
    longest.byteLength = Math.max(longest.byteLength, frame.byteLength);
    return [frame];
  };
  await harness.sendUntilReceived(a, [b], [large]);
  a.transport.replaceFrame = undefined;
  expect(longest.byteLength < 64 * 1024, 'a large block is sent in small frames, so that other messages can pass');
}

/** Test cases for messages that exceed one frame or contain large blocks. */
export const chunkCases: CommunicatorCaseTable = [
  ['a message that loses a chunk does not affect other messages', lostChunk],
  ['messages are delivered only if they are complete', onlyWhole],
  ['chunks may arrive twice and in any order', twiceAndAnyhow],
  ['an incomplete message from before a restart does not affect later messages', restarted],
  ['only the lost parts of a large block are sent again', lostPart],
  ['other messages can be sent between the parts of a large block', overtaken],
  ['incomplete messages use bounded memory', incomplete, ['memory']],
];
