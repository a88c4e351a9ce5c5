// The command behind `npm run fuzz`; not published. It performs the same run in two processes, because a frame can look slow if
// the machine pauses a process. Such pauses rarely affect the same frame in both runs. The processes also collect garbage and
// compile functions after different amounts of work, so that these pauses affect different frames, too.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { openSync, readSync } from 'node:fs';
import { PerformanceObserver, performance } from 'node:perf_hooks';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { attackCluster } from '../dist/fuzz/attack-cluster.js';
import { fuzz } from '../dist/fuzz/fuzz.js';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');

/** The pauses of the garbage collector that were longer than 0.1 ms. */
const pauses = [];
const observer = new PerformanceObserver((list) => {
  for (const { duration, startTime } of list.getEntries())
    if (duration > 0.1) pauses.push({ from: startTime, to: startTime + duration });
});
observer.observe({ entryTypes: ['gc'] });

/** Linux reports here how long this thread has run and how long it has waited for a processor. */
const schedule = openSync('/proc/thread-self/schedstat', 'r');
const text = Buffer.alloc(100);

const meter = {
  now: () => performance.now(),
  waited() {
    const length = readSync(schedule, text, 0, text.length, 0);
    return Number(text.toString('latin1', 0, length).split(' ')[1]) / 1e6;
  },
  pausedBetween: (from, to) =>
    pauses.reduce((sum, pause) => sum + Math.max(0, Math.min(to, pause.to) - Math.max(from, pause.from)), 0),
  heapBytes() {
    collectGarbage();
    const { arrayBuffers, heapUsed } = process.memoryUsage();
    return arrayBuffers + heapUsed;
  },
};

if (process.send === undefined) {
  // The first flag keeps the compiled code of functions that rarely run. The second one frees buffers within the measured GC pause.
  const common = ['--no-flush-bytecode', '--no-concurrent-array-buffer-sweeping'];
  const flags = [
    ['--min-semi-space-size=16', '--max-semi-space-size=16', '--interrupt-budget=66000'],
    ['--min-semi-space-size=23', '--max-semi-space-size=23', '--interrupt-budget=47000'],
  ];
  const repeat = (frames, seed) => Promise.all(flags.map((own) => run(frames, seed, [...common, ...own])));
  process.exitCode = await fuzz(process.argv.slice(2), repeat, (line) => console.log(line));
} else {
  const [frames, seed] = process.argv.slice(2).map(Number);
  process.send(await attackCluster(frames, seed, meter), () => process.exit());
}

async function run(frames, seed, execArgv) {
  // By default, glibc merges freed buffers only at the next allocation of 1 kB or more. That takes up to 2 ms after a garbage
  // collection, and would count towards the next frame with a long reply. With this setting, glibc merges them during the collection.
  const env = { ...process.env, GLIBC_TUNABLES: 'glibc.malloc.mxfast=0' };
  const child = fork(fileURLToPath(import.meta.url), [frames, seed], { env, execArgv });
  const failed = once(child, 'exit').then(([code]) => {
    throw new Error(`a run ended with code ${code} and no result`);
  });
  const [result] = await Promise.race([once(child, 'message'), failed]);
  return result;
}
