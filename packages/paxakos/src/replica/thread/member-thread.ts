import { isMainThread, MessageChannel, Worker } from 'node:worker_threads';
import { PaxakosError } from '@paxakos/core';
import { pause, realTimers, whenAborted } from '@paxakos/core/plugin-kit';
import { hasAddressRoom, threadAddressMb } from '@paxakos/storage-fs/internal';
import { firstLineOf } from '../../member/first-line.ts';
import { loadMsMax } from '../../member/load-member.ts';
import { currentProcessContext } from '../../member/process-context.ts';
import { ownFile } from '../../packages/own-file.ts';
import { isOfShortage } from '../hosting/failure-policy.ts';
import type { HostContext } from '../hosting/host-member.ts';
import type { TakeoverState } from '../hosting/takeover.ts';
import { errorOf } from './portable-error.ts';
import { answerForSchemas } from './remote-schemas.ts';
import { type ThreadMessage, threadVersion } from './thread-messages.ts';
import { threadModule } from './thread-module.ts';
import { threadProgram } from './thread-program.ts';
import { connectionDefaults, threadFlags } from './thread-settings.ts';
import type { ThreadTask } from './thread-task.ts';

const resourceLimits = {
  // By default, the thread reserves 512 MB of virtual memory for its code, and the whole process aborts if that exceeds `ulimit -v`.
  codeRangeSizeMb: 64,
  // By default, the young generation grows to 64 MB of garbage. This limit does not concern the data, which is in the old generation.
  maxYoungGenerationSizeMb: 12,
};
/** The number of threads that are still loading, and so have not reserved their virtual memory yet. */
let loadingCount = 0;

/** A thread that has not loaded the member module after this many milliseconds is reported. */
const slowLoadMs = 10_000;
const topLevelRemedy = 'make sure that each top-level await in the module and its imports also ends on a worker thread';

/**
 * Runs `hostMember` on a new thread, and resolves once that thread has ended. If the thread cannot be loaded, resolves to the reason, and
 * the directory is untouched.
 */
export async function hostOnThread(task: ThreadTask, maps: object, context: HostContext): Promise<string | undefined> {
  const { signal, connected, report, log } = context;
  if (!hasAddressRoom(loadingCount + 1))
    return `its thread needs ${threadAddressMb} MB of additional virtual memory; raise ulimit -v (LimitAS in systemd)`;
  let worker: Worker;
  try {
    worker = newThread(task, maps, connected.aborted);
  } catch (error) {
    return notLoaded(error);
  }
  let isLoaded = false;
  let hasFailed = false;
  let end: { readonly error: Error | undefined } | undefined;
  let crash: Error | undefined;
  let abandon = (): void => {};
  const loading = new AbortController();
  loadingCount += 1;
  whenAborted(loading.signal, () => {
    loadingCount -= 1;
  });
  if (task.moduleUrl !== undefined) void watchLoad(worker, task.moduleUrl, loading.signal, context);
  worker.on('message', (message: ThreadMessage) => {
    isLoaded ||= message?.type === 'loaded';
    if (isLoaded) loading.abort();
    // Ignore unknown messages: with `--watch`, Node.js sends messages of its own.
    if (message?.type !== 'state' && message?.type !== 'log' && message?.type !== 'ended') return;
    const error = message.error && errorOf(message.error);
    hasFailed ||= message.type === 'state' && message.state.type === 'ended';
    if (message.type === 'state') report({ ...message.state, ...(error && { error }) } as TakeoverState);
    else if (message.type === 'log') log(message.level, message.message, { ...message.details, err: error });
    else {
      end = { error };
      void worker.terminate();
      // After a failure, do not wait for the thread's exit, because a thread cannot exit while one of its calls to the disk hangs.
      if (error !== undefined || hasFailed) abandon();
    }
  });
  worker.on('error', (error: Error) => {
    crash = error;
  });
  const stop = (): void => worker.postMessage('stop');
  const unwatch = whenAborted(signal, stop);
  const onConnected = (): void => worker.postMessage('connected');
  // A process that loads the member late has connected its replica long before this thread starts, so tell the thread at once.
  if (connected.aborted) onConnected();
  whenAborted(connected, onConnected);
  await new Promise((resolve) => {
    abandon = () => resolve(worker.unref());
    worker.once('exit', resolve);
  });
  unwatch();
  loading.abort();
  if (!isLoaded && signal.aborted) return undefined;
  if (!isLoaded && crash === undefined && task.moduleUrl !== undefined)
    return `the thread has never finished loading the member module ${task.moduleUrl}: ${topLevelRemedy}`;
  crash ??= new Error('it has exited');
  // A running application loads the member again later. The main thread lacks descriptors too, and would remember its failed imports for good.
  const loadsLater = connected.aborted && (isOfShortage(crash) || codeOf(crash) === 'ERR_WORKER_INIT_FAILED');
  if (!isLoaded && loadsLater) {
    report({ type: 'ended', error: new Error(notLoaded(crash), { cause: crash }) });
    return undefined;
  }
  if (!isLoaded) return notLoaded(crash, task.moduleUrl !== undefined);
  if (end?.error !== undefined) throw end.error;
  if (end === undefined) report({ type: 'ended', error: threadEnded(crash) });
  return undefined;
}

/**
 * Warns if the member module, which has loaded on the main thread, hangs on the member's thread. Such a thread cannot receive `stop`, so
 * this function terminates it at a stop, or after `loadMsMax`. `loading` is aborted once the thread has loaded the module, or has exited.
 */
async function watchLoad(
  worker: Worker,
  url: string,
  loading: AbortSignal,
  { log, signal }: HostContext,
): Promise<void> {
  const hasEnded = async (): Promise<boolean> => {
    // Wait one more tick. If the event loop was blocked, the timer fires before a pending `loaded` message from the thread is read.
    await pause(realTimers, 1, loading);
    return loading.aborted;
  };
  await pause(realTimers, slowLoadMs, loading);
  if (await hasEnded()) return;
  const problem = `the member's thread has not loaded the member module after ${slowLoadMs / 1_000} s`;
  log('warn', `${problem} (${url}): ${topLevelRemedy}`, { code: 'slowLoad' });
  const waiting = new AbortController();
  const unwatches = [loading, signal].map((each) => whenAborted(each, () => waiting.abort()));
  if (!signal.aborted) await pause(realTimers, loadMsMax - slowLoadMs, waiting.signal);
  for (const unwatch of unwatches) unwatch();
  if (!(await hasEnded())) await worker.terminate();
}

function threadEnded(cause: Error): PaxakosError {
  const isFull = codeOf(cause) === 'ERR_WORKER_OUT_OF_MEMORY';
  const remedy = isFull ? 'raise --max-old-space-size, and restart this process' : 'restart this process';
  const message = `the worker thread that runs paxakos has exited (${firstLineOf(cause)}): ${remedy}`;
  return new PaxakosError('PAXAKOS_THREAD_ENDED', message, { cause });
}

function newThread(task: ThreadTask, maps: object, isLate: boolean): Worker {
  if ((process as { permission?: object }).permission !== undefined)
    throw Object.assign(new Error('a thread would escape the limits of --permission'), { code: 'ERR_ACCESS_DENIED' });
  // Remove `NODE_OPTIONS`, because the loaders and monitoring agents of the application must not run on the member's thread.
  const { NODE_OPTIONS: _, ...env } = process.env;
  const ofProcess = {
    from: ownFile(),
    now: currentProcessContext(),
    isUntracked: isMainThread,
    defaults: connectionDefaults(),
  };
  const memberModule = task.moduleUrl === undefined ? undefined : threadModule(task.moduleUrl, isLate);
  const execArgv = threadFlags();
  const { port1, port2: schemaPort } = new MessageChannel();
  const workerData = { ...ofProcess, version: threadVersion, task, memberModule, schemaPort };
  // `trackUnmanagedFds: false` lets the storage open files without libuv's pool. It has no effect if the parent is itself a worker thread.
  const options = { eval: true, workerData, env, trackUnmanagedFds: false, resourceLimits };
  const worker = new Worker(threadProgram, { ...options, execArgv, transferList: [schemaPort] });
  answerForSchemas(port1, maps);
  return worker;
}

const codeOf = (error: unknown): string => String((error as NodeJS.ErrnoException | undefined)?.code);

function notLoaded(error: unknown, hasModule = false): string {
  if (codeOf(error) === 'UNLIKE_PROCESS') return firstLineOf(error);
  const problem = `its thread cannot be loaded (${firstLineOf(error)})`;
  if (codeOf(error) === 'ERR_ACCESS_DENIED') return problem;
  if (['ERR_WORKER_INIT_FAILED', 'EAGAIN'].includes(codeOf(error)) || isOfShortage(error))
    return `${problem}. Raise the limits on threads and open files (ulimit -u and -n)`;
  if (hasModule && codeOf(error) === 'ERR_WORKER_UNSUPPORTED_OPERATION')
    return `the thread cannot load the member module (${firstLineOf(error)}). Move that call into the program`;
  if (hasModule)
    return `the thread cannot load the member module (${firstLineOf(error)}). It has no loader but tsx, so compile the module, and keep its file`;
  return `${problem}. Keep paxakos out of the bundle, or install it next to the bundle`;
}
