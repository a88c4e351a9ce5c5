import { bytesOf, eventTimeout, expect, pause, until } from './expect.ts';
import { keptBytesMax, measureMemoryGrowth } from './measure-memory-growth.ts';
import { has, reportedDrops, seedsOf, type TransportCaseTable, type TransportHarness } from './transport-harness.ts';

const mebibyte = 1024 * 1024;

async function burst(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const seeds = Array.from({ length: 5_000 }, (_, index) => index + 1);
  for (const seed of seeds) a.transport.send([b.info], bytesOf(120, seed));
  const most = () => `at least 90 % of 5,000 frames sent at once arrive; ${seedsOf(b).size} arrived`;
  await until(() => b.frames.length >= 4_500 && seedsOf(b).size >= 4_500, most);
  const missing = () => {
    const held = seedsOf(b);
    return seeds.filter((seed) => !held.has(seed));
  };
  await until(
    () => missing().length === 0,
    () => `frames that are sent again arrive; ${missing().length} are missing`,
    () => {
      for (const seed of missing()) a.transport.send([b.info], bytesOf(120, seed));
    },
  );
}

async function sustained(harness: TransportHarness): Promise<void> {
  const [a, b, c] = await harness.openAll('a', 'b', 'c');
  const start = Date.now();
  for (let sent = 0; sent < 10_000;) {
    const due = Math.min(10_000, (Date.now() - start) * 10);
    for (; sent < due; sent += 1) a.transport.send([b.info, c.info], bytesOf(100, sent + 1));
    await pause(2);
  }
  for (const member of [b, c]) {
    const what = () => `at least 9,000 of 10,000 frames arrive at the first attempt; ${seedsOf(member).size} arrived`;
    await until(() => member.frames.length >= 9_000 && seedsOf(member).size >= 9_000, what);
  }
}

async function mesh(harness: TransportHarness): Promise<void> {
  const members = await harness.openAll('a', 'b', 'c', 'd', 'e', 'f', 'g');
  const infos = members.map(({ info }) => info);
  for (let turn = 0; turn < 100; turn += 1) {
    for (const [index, { transport }] of members.entries()) {
      transport.send(infos, bytesOf(100, index * 100 + turn + 1));
    }
    if (turn % 10 === 9) await pause(1);
  }
  for (const member of members) {
    const what = () => `at least 540 of 600 frames arrive at ${member.info.id}; ${seedsOf(member).size} arrived`;
    await until(() => seedsOf(member).size >= 540, what);
  }
}

async function absentPeer(harness: TransportHarness): Promise<void> {
  const [a, b] = await harness.openAll('a', 'b');
  const absent = await harness.node('x');
  const start = Date.now();
  for (let times = 0; times < 20_000; times += 1) a.transport.send([absent.info], bytesOf(1_000, 1));
  const tookMs = Date.now() - start;
  expect(tookMs < eventTimeout.ms, `20,000 calls to send do not block while a peer is absent; they took ${tookMs} ms`);
  const large = bytesOf(Math.min(a.transport.frameBytesMax, 100_000), 9);
  for (let seed = 1; seed <= 20; seed += 1) {
    for (let times = 0; times < 20; times += 1) a.transport.send([absent.info], large);
    const send = () => a.transport.send([absent.info, b.info], bytesOf(100, seed));
    await until(
      () => has(b, seed),
      () => 'other peers get their frames',
      send,
    );
  }
}

async function goneMemory(harness: TransportHarness): Promise<void> {
  const [a, b, c] = await harness.openAll('a', 'b', 'c');
  await c.transport.close();
  b.onFrame = () => {
    b.frames.length = 0;
  };
  const grown = await measureMemoryGrowth(harness, a, [c, b]);
  expect(
    grown < keptBytesMax,
    `frames to a peer that is gone are not kept; after 200 MiB of them, memory use has grown by ${Math.round(grown / mebibyte)} MiB`,
  );
  await harness.reach(a, b);
}

async function dropsReported(harness: TransportHarness): Promise<void> {
  const [a] = await harness.openAll('a', 'b');
  const absent = await harness.node('x');
  const frame = new Uint8Array(Math.min(mebibyte, a.transport.frameBytesMax));
  await until(
    () => reportedDrops(a, 'x') > 0,
    () => 'dropped frames are reported',
    () => {
      for (let bytes = 0; bytes < 64 * mebibyte; bytes += frame.length) a.transport.send([absent.info], frame);
    },
  );
  for (const trouble of a.troubles.filter(({ type }) => type === 'dropped')) {
    expect(Number.isInteger(trouble.count) && (trouble.count ?? 0) > 0, 'each report of dropped frames has a count');
  }
}

/** Cases for many frames at once, sustained load, and absent receivers. */
export const loadCases: TransportCaseTable = [
  ['at least 90 % of 5,000 frames sent at once arrive, and the others arrive if they are sent again', burst],
  ['at least 90 % of 10,000 frames a second arrive at each of two receivers', sustained],
  ['seven nodes can all send to one another at once', mesh],
  ['an absent peer does not delay send, and other peers get their frames (H59)', absentPeer],
  ['frames to a peer that has left use bounded memory (H58)', goneMemory, ['memory']],
  ['dropped frames are reported, with a count', dropsReported, ['reportsDrops']],
];
