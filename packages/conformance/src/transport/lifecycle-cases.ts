import type { TransportTrouble } from '@paxakos/core/contracts';
import { bytesOf, ends, expect, pause, until } from './expect.ts';
import { expectNoLeak } from './expect-no-leak.ts';
import {
  type RecordingNode,
  sendUntilReceived,
  type TransportCaseTable,
  type TransportHarness,
} from './transport-harness.ts';

async function peerRestarts(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  let former = b;
  for (let times = 0; times < 3; times += 1) {
    await former.transport.close();
    for (let seed = 1; seed <= 100; seed += 1) a.transport.send([former.info], bytesOf(100, seed));
    const heldBefore = former.frames.length;
    const again = await harness.open('b');
    await harness.meet(a, again);
    expect(former.frames.length === heldBefore, "a node's previous process receives nothing more");
    former = again;
  }
}

async function senderRestarts(harness: TransportHarness): Promise<void> {
  const [a, b, c] = await harness.openAll('a', 'b', 'c');
  await a.transport.close();
  const again = await harness.open('a');
  await harness.meet(again, b, c);
  await sendUntilReceived(again, [b, c], bytesOf(1_000, 5));
}

async function allRestart(harness: TransportHarness): Promise<void> {
  const members = await harness.openAll('a', 'b', 'c');
  await Promise.all(members.map(({ transport }) => transport.close()));
  await harness.openAll('a', 'b', 'c');
}

async function sendUnopened(harness: TransportHarness): Promise<void> {
  const b = await harness.open('b');
  const { info, transport } = await harness.node('a');
  transport.send([b.info], bytesOf(10, 1));
  let calls = 0;
  await transport.open(
    info,
    () => {
      calls += 1;
    },
    'main',
  );
  const a: RecordingNode = { info, transport, frames: [], senders: [], troubles: [], onFrame: undefined };
  await sendUntilReceived(a, [b], bytesOf(10, 2));
  await transport.close();
  transport.send([b.info], bytesOf(10, 3));
  await pause(50);
  expect(
    b.frames.every((frame) => frame[3] !== 3),
    'nothing is sent after close',
  );
  expect(calls === 0, 'only frames that were sent are delivered');
}

async function openAgain(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const closed = await harness.node('c');
  await closed.transport.close();
  let calls = 0;
  for (const { info, transport } of [a, closed]) {
    const opening = transport
      .open(info, () => (calls += 1), 'main')
      .then(
        () => undefined,
        (error: unknown) => error,
      );
    const error = await ends('open, called again', opening);
    const code = Error.isError(error) && 'code' in error ? error.code : undefined;
    expect(
      code === 'PAXAKOS_TRANSPORT',
      `open rejects with a TransportError ${transport === a.transport ? 'when called again' : 'after close'}`,
    );
  }
  await harness.meet(a, b);
  expect(calls === 0, 'a refused call to open delivers nothing');
}

async function limitHolds(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const { frameBytesMax } = a.transport;
  expect(Number.isSafeInteger(frameBytesMax) && frameBytesMax > 0, 'frameBytesMax is a positive integer');
  await sendUntilReceived(a, [b], bytesOf(Math.min(frameBytesMax, 16_777_216), 1));
  expect(a.transport.frameBytesMax === frameBytesMax, 'frameBytesMax does not change while the bus stays the same');
}

async function listenerThrows(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  a.transport.onTrouble?.(() => {
    throw new Error('thrown by the onTrouble listener');
  });
  const absent = await harness.node('x');
  const { frameBytesMax } = a.transport;
  const frame = new Uint8Array(Math.min(1_048_576, frameBytesMax));
  for (let times = 0; times < 64; times += 1) a.transport.send([absent.info], frame);
  if (frameBytesMax < 67_108_864) a.transport.send([absent.info], new Uint8Array(frameBytesMax + 1));
  await b.transport.close();
  await pause(150);
  await harness.meet(a, await harness.open('b'));
}

async function closeTwice(harness: TransportHarness): Promise<void> {
  const [a] = await harness.openAll('a', 'b');
  await ends('close, called twice at once', Promise.all([a.transport.close(), a.transport.close()]));
  await ends('close, called again', a.transport.close());
  const unopened = await harness.node('c');
  await ends('close without open', unopened.transport.close());
}

async function closeWhileOpening(harness: TransportHarness): Promise<void> {
  const { info, transport } = await harness.node('a');
  const opening = transport
    .open(info, () => {}, 'main')
    .then(
      () => 'open',
      () => 'rejected',
    );
  await ends('close during open', transport.close());
  await ends('open, interrupted by close', opening);
  const [again, b] = await Promise.all([harness.open('a'), harness.open('b')]);
  await harness.meet(again, b);
}

async function silentAfterClose(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  let isClosed = false;
  let late = 0;
  b.onFrame = () => {
    if (isClosed) late += 1;
  };
  for (let seed = 1; seed <= 3_000; seed += 1) a.transport.send([b.info], bytesOf(100, seed));
  await until(
    () => b.frames.length > 0,
    () => 'the first frames arrive',
    () => a.transport.send([b.info], bytesOf(100, 1)),
  );
  const closing = b.transport.close();
  await closing;
  isClosed = true;
  for (let seed = 1; seed <= 100; seed += 1) a.transport.send([b.info], bytesOf(100, seed));
  await pause(200);
  expect(late === 0, `nothing is delivered after close; ${late} frames were`);
}

async function closeWithinDeliver(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  let closing: Promise<void> | undefined;
  let late = 0;
  b.onFrame = () => {
    if (closing !== undefined) late += 1;
    closing ??= b.transport.close();
  };
  for (let seed = 1; seed <= 2_000; seed += 1) a.transport.send([b.info], bytesOf(100, seed));
  await until(
    () => closing !== undefined,
    () => 'a frame arrives',
    () => a.transport.send([b.info], bytesOf(100, 1)),
  );
  await ends('close from within deliver', closing ?? Promise.resolve());
  const atClose = late;
  await pause(100);
  expect(late === atClose, 'nothing is delivered once close has resolved');
}

async function nothingLeft(harness: TransportHarness): Promise<void> {
  const warmUp = async (): Promise<void> => {
    const first = await harness.openAll('w', 'x');
    await Promise.all(first.map(({ transport }) => transport.close()));
  };
  await expectNoLeak(harness.fixture, warmUp, async () => {
    const members = await harness.openAll('a', 'b', 'c');
    const absent = await harness.node('y');
    for (const { transport } of members)
      transport.send([absent.info], bytesOf(Math.min(100_000, transport.frameBytesMax), 1));
    await Promise.all(members.map(({ transport }) => transport.close()));
  });
}

async function connectionsReported(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const isTold = (type: TransportTrouble['type']) =>
    a.troubles.some((trouble) => trouble.type === type && trouble.peer === 'b');
  await b.transport.close();
  const send = () => a.transport.send([b.info], bytesOf(10, 1));
  await until(
    () => isTold('disconnected'),
    () => 'the loss of a peer is reported',
    send,
  );
  expect(!isTold('reconnected'), 'a peer that is still gone is not reported as reconnected');
  const again = await harness.open('b');
  await until(
    () => isTold('reconnected'),
    () => 'the return of a peer is reported',
    send,
  );
  await harness.reach(a, again);
}

/** Cases for opening, closing and restarts. */
export const lifecycleCases: TransportCaseTable = [
  ['frames flow again after a peer restarts with the same id', peerRestarts],
  ['frames flow again after the sender restarts with the same id', senderRestarts],
  ['frames flow again after all nodes restart', allRestart],
  ['open rejects if it was called before, or after close', openAgain],
  ['frameBytesMax is an integer, and does not change after open', limitHolds],
  ['an onTrouble listener that throws does not disturb the transport', listenerThrows],
  ['send before open and after close is harmless', sendUnopened],
  ['close may be called twice, even at the same time, and on a transport that was never opened', closeTwice],
  ['if close is called during open, both calls settle', closeWhileOpening],
  ['nothing is delivered after close', silentAfterClose],
  ['a node may close its transport while a frame is delivered to it', closeWithinDeliver],
  ['nothing is left open after close', nothingLeft, ['resources']],
  ['the loss and the return of a peer are reported', connectionsReported, ['reportsConnections']],
];
