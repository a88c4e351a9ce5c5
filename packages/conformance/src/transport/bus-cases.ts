import { bytesOf, ends, eventTimeout, expect, pause, seedOf, until } from './expect.ts';
import { keptBytesMax, measureMemoryGrowth } from './measure-memory-growth.ts';
import type { BusControl } from './transport-fixture.ts';
import { drops, type RecordingNode, type TransportCaseTable, type TransportHarness } from './transport-harness.ts';

/** The maximum number of frames that a transport may queue while the bus is down. */
const waitingMax = 1_000;
const mebibyte = 1024 * 1024;
/** The maximum number of bytes that may arrive late because they sat in queues and sockets while the bus was paused. */
const lateBytesMax = 192 * mebibyte;

function busOf(harness: TransportHarness): BusControl {
  const { bus } = harness.fixture;
  expect(bus !== undefined, 'the fixture has a bus');
  return bus;
}

const isLost = ({ troubles }: RecordingNode) =>
  troubles.some(({ type, peer }) => type === 'disconnected' && peer === undefined);
const isBack = ({ troubles }: RecordingNode) =>
  troubles.some(({ type, peer }) => type === 'reconnected' && peer === undefined);

/** Stops the bus. Resolves when every member has reported the outage. */
async function lose(harness: TransportHarness, ...members: RecordingNode[]): Promise<void> {
  for (const { troubles } of members) troubles.length = 0;
  await busOf(harness).stop();
  const what = () => 'the loss of the bus is reported';
  await until(() => members.every(isLost), what);
}

/** Starts the bus. Resolves once every member has both reported the reconnection and received a frame from every other member. */
async function regain(harness: TransportHarness, ...members: RecordingNode[]): Promise<void> {
  expect(!members.some(isBack), 'a bus that is still down is not reported as reconnected');
  await busOf(harness).start();
  const what = () => 'the return of the bus is reported';
  await until(() => members.every(isBack), what);
  await harness.meet(...members);
}

async function comesBack(harness: TransportHarness): Promise<void> {
  const members = await harness.openAll('a', 'b', 'c');
  for (let times = 0; times < 2; times += 1) {
    await lose(harness, ...members);
    await pause(300);
    await regain(harness, ...members);
  }
}

async function everyLossCounts(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  await lose(harness, a, b);
  const sent = 5_000;
  const start = Date.now();
  for (let seed = 1; seed <= sent; seed += 1) a.transport.send([b.info], bytesOf(1_000, seed));
  const tookMs = Date.now() - start;
  expect(tookMs < eventTimeout.ms, `${sent} calls to send do not block while the bus is down; they took ${tookMs} ms`);
  const told = () => `frames sent while the bus is down are reported as dropped; ${drops(a)} of ${sent} were`;
  await until(() => drops(a) >= sent - waitingMax, told);
  await regain(harness, a, b);
  await pause(300);
  const late = new Set(b.frames.map(seedOf)).size;
  expect(late <= waitingMax, `at most ${waitingMax} frames sent while the bus was down arrive later; ${late} arrived`);
  const lost = () => `each of ${sent} frames arrives or is reported; ${late} arrived, ${drops(a)} were reported`;
  await until(() => drops(a) + late >= sent, lost);
  // The margin allows for extra frames that a wrapper sends, such as handshakes, which may be dropped too.
  expect(drops(a) <= sent + 100, `no drop is reported twice; ${drops(a)} drops of ${sent} frames were reported`);
}

async function lostUnderLoad(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  let seed = 0;
  const send = () => {
    for (let times = 0; times < 20; times += 1) {
      seed += 1;
      a.transport.send([b.info], bytesOf(200, seed));
    }
  };
  const holdsAfter = (before: number) => () => b.frames.some((frame) => seedOf(frame) > before);
  await until(holdsAfter(100), () => 'frames arrive', send);
  const stopping = busOf(harness).stop();
  send();
  await until(
    () => isLost(a),
    () => 'the loss of the bus is reported',
    send,
  );
  await stopping;
  const before = seed;
  await busOf(harness).start();
  await until(holdsAfter(before), () => 'frames flow again', send);
}

async function lostMemory(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  await lose(harness, a, b);
  const grown = await measureMemoryGrowth(harness, a, [b]);
  expect(
    grown < keptBytesMax,
    `frames are not kept while the bus is down; after 200 MiB of them, memory use has grown by ${mebibytes(grown)}`,
  );
  await regain(harness, a, b);
}

async function pausedMemory(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const bus = busOf(harness);
  let lateBytes = 0;
  b.onFrame = (frame) => {
    lateBytes += frame.byteLength;
    b.frames.length = 0;
  };
  bus.pause?.();
  const grown = await measureMemoryGrowth(harness, a, [b]);
  await until(
    () => drops(a) > 0,
    () => 'frames that a paused bus does not accept are reported as dropped',
  );
  expect(
    grown < keptBytesMax,
    `frames are not kept while the bus is paused; after 200 MiB of them, memory use has grown by ${mebibytes(grown)}`,
  );
  bus.resume?.();
  await harness.meet(a, b);
  await pause(300);
  expect(
    lateBytes < lateBytesMax,
    `less than ${mebibytes(lateBytesMax)} sent over a paused bus arrive later; ${mebibytes(lateBytes)} arrived`,
  );
}

async function openWhileDown(harness: TransportHarness): Promise<void> {
  await busOf(harness).stop();
  const { info, transport } = await harness.node('a');
  const opening = transport
    .open(info, () => {}, 'main')
    .then(
      () => undefined,
      (error: unknown) => error,
    );
  const error = await ends('open while the bus is down', opening);
  const code = Error.isError(error) && 'code' in error ? error.code : undefined;
  expect(code === 'PAXAKOS_TRANSPORT', 'open rejects with a TransportError while the bus is down');
  await ends('close while the bus is down', transport.close());
  await busOf(harness).start();
  await harness.openAll('a', 'b');
}

async function closeWhileDown(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  await lose(harness, a, b);
  for (let seed = 1; seed <= 100; seed += 1) a.transport.send([b.info], bytesOf(100, seed));
  await ends('close while the bus is down', Promise.all([a.transport.close(), b.transport.close()]));
  await busOf(harness).start();
  const held = b.frames.length;
  await harness.openAll('c', 'd');
  expect(b.frames.length === held, 'nothing is delivered after close');
}

function mebibytes(bytes: number): string {
  return `${Math.round(bytes / mebibyte)} MiB`;
}

/** Cases for a bus whose servers stop, come back, or do not answer. */
export const busCases: TransportCaseTable = [
  ['the loss and the return of the bus are reported, and frames flow again', comesBack, ['reportsBusLoss']],
  [
    'while the bus is down, send does not wait, and each dropped frame is reported',
    everyLossCounts,
    ['reportsBusLoss'],
  ],
  ['frames flow again after the bus restarts under load', lostUnderLoad, ['reportsBusLoss']],
  ['frames sent while the bus is down use bounded memory (H58)', lostMemory, ['reportsBusLoss', 'memory']],
  [
    'frames sent while the bus is paused use bounded memory, and drops are reported (H58)',
    pausedMemory,
    ['pausesBus', 'memory'],
  ],
  ['open rejects while the bus is down', openWhileDown, ['reportsBusLoss']],
  ['close does not wait for a bus that is down', closeWhileDown, ['reportsBusLoss']],
];
