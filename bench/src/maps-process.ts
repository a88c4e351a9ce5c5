// A process of the benchmark of maps. It fills a sole member, measures it, and leaves the keys in the directory.
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { startNode } from 'paxakos';
import { callAll, keyOf } from './maps-load.ts';

/** The costs of calls are processor times of the whole process. */
export interface MapsFigures {
  readonly getUs: number;
  readonly setUs: number;
  readonly expiryUs: number;
  readonly snapshotMs: number;
  readonly snapshotBytes: number;
  /** The longest delay of the event loop during a snapshot. */
  readonly pauseMs: number;
  /** The resident memory with all keys. */
  readonly bytes: number;
}

const [storage = '', text] = process.argv.slice(2);
const keys = Number(text);
const calls = Math.min(keys, 50_000);
const ttlMs = 86_400_000;

async function microsecondsOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / calls;
}

const node = await startNode({
  id: 'a',
  members: ['a'],
  transport: 'memory:',
  storage,
  maps: { m: true },
});
const { m } = node.maps;
await node.maps.setLimits({ keysMax: 2_000_000, bytesMax: 2 ** 30 });
await callAll(keys, (at) => m.set(keyOf(at), 1, { ttlMs }));
const getUs = await microsecondsOf(() => callAll(calls, (at) => m.get(keyOf(at))));
const setUs = await microsecondsOf(() => callAll(calls, (at) => m.set(keyOf(at), 2, { ttlMs })));
// Further keys live for a moment between the others. Their time includes that of their `set`.
const lifeUs = await microsecondsOf(async () => {
  await callAll(calls, (at) => m.set(keyOf(keys + at), 1, { ttlMs: 1_000 }));
  while ((await node.maps.getLimits()).keyCount > keys) await sleep(100);
});
globalThis.gc?.();
const bytes = process.memoryUsage.rss();
const delays = monitorEventLoopDelay({ resolution: 1 });
delays.enable();
const startedAt = performance.now();
let snapshotBytes = 0;
for await (const part of await node.takeSnapshot()) snapshotBytes += part.length;
const snapshotMs = performance.now() - startedAt;
await sleep(5);
const pauseMs = delays.max / 1e6;
await node.stop();
const figures: MapsFigures = { getUs, setUs, expiryUs: lifeUs - setUs, snapshotMs, snapshotBytes, pauseMs, bytes };
process.send?.(figures, () => process.exit());
