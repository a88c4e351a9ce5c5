// A process of the benchmark of starts. It starts a sole member, fills it if it is empty, and waits to be killed.
import { startNode } from 'paxakos';
import { callAll, keyOf } from './maps-load.ts';

export interface StartFigures {
  readonly startMs: number;
  readonly processorMs: number;
  /** The highest resident memory of the process. */
  readonly bytes: number;
}

const [storage = '', keys, valueLength] = process.argv.slice(2);
const node = await startNode({ id: 'a', members: ['a'], transport: 'memory:', storage, maps: { m: true } });
const { keyCount } = await node.maps.setLimits({ keysMax: 4_000_000, bytesMax: 2 ** 31 });
const value = 'v'.repeat(Number(valueLength));
if (keyCount === 0) await callAll(Number(keys), (at) => node.maps.m.set(keyOf(at), value));
else if (keyCount !== Number(keys)) throw new Error('a start has lost keys');
const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
const processorMs = (userCPUTime + systemCPUTime) / 1_000;
process.send?.({ startMs: performance.now(), processorMs, bytes: maxRSS * 1_024 } satisfies StartFigures);
process.on('disconnect', () => process.exit());
