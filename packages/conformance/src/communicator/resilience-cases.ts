import type { Message } from '@paxakos/core';
import { bytesOf, ends, eventTimeout, expect, pause, until } from '../transport/expect.ts';
import type { CommunicatorCaseTable, CommunicatorHarness, RecordingCommunicator } from './communicator-harness.ts';
import { channelMessage, messagesOf, proposeMessage, textOf } from './messages.ts';

async function garbage(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  const sent = new Set<string>();
  let number = 0;
  a.transport.replaceFrame = (frame) => {
    number += 1;
    const flipped = frame.map((byte, at) => (at === (number * 7) % frame.length ? byte ^ (1 << (number % 8)) : byte));
    const cut = frame.subarray(0, (number * 13) % frame.length);
    return [flipped, cut, bytesOf(1 + (number % 200), number), new Uint8Array(0)].filter(({ length }) => length > 0);
  };
  for (let seed = 1; seed <= 20; seed += 1) {
    for (const message of messagesOf(seed)) {
      sent.add(textOf(message));
      a.communicator.send([b.info], message);
      await pause(0);
    }
  }
  a.transport.replaceFrame = undefined;
  await harness.reach(a, b);
  await pause(100);
  expect(b.received.length === 0, 'altered, truncated and random frames are refused');
  const isTold = () => b.troubles.some(({ type }) => type === 'refused');
  await until(isTold, () => 'a refused frame is reported');
}

async function throwing(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  let calls = 0;
  b.onMessage = () => {
    calls += 1;
    if (calls % 2 === 1) throw new Error('thrown by deliver');
  };
  b.communicator.onTrouble(() => {
    throw new Error('thrown by the onTrouble listener');
  });
  const message = channelMessage('x', bytesOf(10, 1));
  await until(
    () => b.received.length >= 3,
    () => 'messages arrive even after the receiver has thrown an error',
    () => a.communicator.send([b.info], message),
  );
  await harness.meet(a, b);
}

async function absentPeer(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  const absent = await harness.make('x');
  const start = Date.now();
  for (let times = 0; times < 5_000; times += 1)
    a.communicator.send([absent.info], channelMessage('x', bytesOf(1_000, times)));
  const tookMs = Date.now() - start;
  expect(tookMs < eventTimeout.ms, `5,000 calls to send do not block while a peer is absent; they took ${tookMs} ms`);
  await harness.sendUntilReceived(a, [b], messagesOf(1));
}

async function twoClusters(harness: CommunicatorHarness): Promise<void> {
  const [a1, b1] = await Promise.all([harness.open('a', { cluster: 'one' }), harness.open('b', { cluster: 'one' })]);
  const [a2, b2] = await Promise.all([harness.open('a', { cluster: 'two' }), harness.open('b', { cluster: 'two' })]);
  const all = [a1, b1, a2, b2];
  const [one, two] = [proposeMessage('one', bytesOf(5_000, 1)), proposeMessage('two', bytesOf(5_000, 2))];
  const holds = (member: RecordingCommunicator, message: Message) =>
    member.received.some((each) => textOf(each) === textOf(message));
  await until(
    () => holds(b1, one) && holds(b2, two),
    () => 'messages arrive in both clusters',
    () => {
      a1.communicator.send([b1.info], one);
      a2.communicator.send([b2.info], two);
    },
  );
  await pause(100);
  expect(!holds(b1, two) && !holds(b2, one), 'a message stays in its cluster');
  expect(
    !all.some(({ troubles }) => troubles.some(({ type }) => type === 'refused')),
    'no frame from another cluster arrives',
  );
}

async function restarts(harness: CommunicatorHarness): Promise<void> {
  const [a, b, c] = await harness.openAll(['a', 'b', 'c']);
  let former = b;
  for (let life = 1; life <= 3; life += 1) {
    await former.communicator.close();
    const held = former.received.length;
    former = await harness.open('b');
    await harness.meet(a, former, c);
    await harness.sendUntilReceived(a, [former, c], messagesOf(life));
    await harness.sendUntilReceived(former, [a], messagesOf(life));
    expect(b.received.length === held || life > 1, "a node's previous process receives nothing more");
  }
}

async function close(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  const unopened = await harness.make('c');
  unopened.communicator.send([b.info], channelMessage('x', bytesOf(10, 1)));
  await ends('close without open', unopened.communicator.close());
  for (let times = 0; times < 2_000; times += 1) a.communicator.send([b.info], channelMessage('x', bytesOf(100, 2)));
  await until(
    () => b.received.length > 0,
    () => 'a message arrives',
    () => a.communicator.send([b.info], channelMessage('x', bytesOf(100, 2))),
  );
  const closing = [b.communicator.close(), b.communicator.close()];
  await ends('close, called twice at once', Promise.all(closing));
  const held = b.received.length;
  a.communicator.send([b.info], channelMessage('x', bytesOf(10, 3)));
  await ends('close, called again', a.communicator.close());
  const before = a.transport.framesSent;
  a.communicator.send([b.info], channelMessage('x', bytesOf(10, 4)));
  await pause(200);
  expect(b.received.length === held, 'nothing is delivered after close');
  expect(a.transport.framesSent === before, 'nothing is sent after close');
}

async function openAgain(harness: CommunicatorHarness): Promise<void> {
  const [a, b] = await harness.openAll(['a', 'b']);
  const isRefused = await a.communicator
    .open(a.info, a.life, () => {})
    .then(
      () => false,
      () => true,
    );
  expect(isRefused, 'open rejects when called again');
  await harness.meet(a, b);
}

/** Cases for peers that send nonsense, restart, or are absent. */
export const resilienceCases: CommunicatorCaseTable = [
  ['an altered, truncated or random frame is refused, and later messages arrive', garbage],
  ['a receiver or a listener that throws does not stop later messages', throwing],
  ['an absent peer does not delay send', absentPeer],
  ['two clusters on one bus never receive anything from each other', twoClusters, ['multiCluster']],
  ['messages flow again after a node restarts with the same id', restarts],
  ['nothing is sent or delivered after close, which may be called twice, or without open', close],
  ['open rejects if it was called before', openAgain],
];
