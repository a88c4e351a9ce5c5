import { createRequire } from 'node:module';
import { isAbsolute, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isMainThread, Worker } from 'node:worker_threads';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { HostContext, HostState, HostTask } from './host-member.ts';
import { errorOf } from './portable-error.ts';
import { type ThreadMessage, threadVersion } from './thread-messages.ts';

/** This is text, like the program of the threads for files, so that no bundler rewrites it. Jest finds the CommonJS copy of the module. */
const program = `
const { setEnvironmentData, workerData } = require('node:worker_threads');
const { url, version, task, script, isUntracked } = workerData;
setEnvironmentData('paxakos.untracked', isUntracked);
if (script !== undefined) process.argv[1] = script;
import(url).then((module) => (module.runThread ?? module.default.runThread)(version, task));
`;

/**
 * Runs `hostMember` on a new thread, and resolves once that thread has ended. If the thread cannot be loaded, resolves to the reason, and
 * the directory is untouched.
 */
export async function hostOnThread(task: HostTask, context: HostContext): Promise<string | undefined> {
  const { signal, connected, report, log } = context;
  let worker: Worker;
  try {
    worker = newThread(task);
  } catch (error) {
    return notLoaded(error);
  }
  let isLoaded = false;
  let hasFailed = false;
  let end: { readonly error: Error | undefined } | undefined;
  let crash: Error = new Error('it has exited');
  let abandon = (): void => {};
  worker.on('message', (message: ThreadMessage) => {
    if (message.type === 'loaded') {
      isLoaded = true;
      return;
    }
    const error = message.error && errorOf(message.error);
    hasFailed ||= message.type === 'state' && message.state.type === 'failed';
    if (message.type === 'state') report({ ...message.state, ...(error && { error }) } as HostState);
    else if (message.type === 'log') log(message.level, message.message, { ...message.details, err: error });
    else {
      end = { error };
      void worker.terminate();
      // A thread cannot exit while a call to the disk hangs.
      if (error !== undefined || hasFailed) abandon();
    }
  });
  worker.on('error', (error) => {
    crash = error;
  });
  const stop = (): void => worker.postMessage('stop');
  const unwatch = whenAborted(signal, stop);
  whenAborted(connected, () => worker.postMessage('connected'));
  await new Promise((resolve) => {
    abandon = () => resolve(worker.unref());
    worker.once('exit', resolve);
  });
  unwatch();
  if (!isLoaded) return notLoaded(crash);
  if (end?.error !== undefined) throw end.error;
  if (end === undefined)
    report({ type: 'failed', error: new Error(`the member's thread has ended: ${reasonOf(crash)}`, { cause: crash }) });
  return undefined;
}

function newThread(task: HostTask): Worker {
  if ((process as { permission?: object }).permission !== undefined)
    throw new Error('a thread would escape the limits of --permission');
  const url = pathToFileURL(createRequire(ownFile()).resolve('paxakos/replica-thread')).href;
  // The loaders and agents of the application must not run here.
  const { NODE_OPTIONS: _, ...env } = process.env;
  const workerData = { url, version: threadVersion, task, script: process.argv[1], isUntracked: isMainThread };
  // The storage can then open its files without libuv's pool. A worker of the application overrules this option.
  return new Worker(program, { eval: true, workerData, execArgv: [], env, trackUnmanagedFds: false });
}

/** Returns the file that contains this code. `import.meta` would break Jest and CommonJS bundles. */
function ownFile(): string {
  const { prepareStackTrace, stackTraceLimit } = Error as { prepareStackTrace?: unknown; stackTraceLimit: number };
  try {
    Object.assign(Error, { stackTraceLimit: 1, prepareStackTrace: (_: Error, sites: unknown) => sites });
    const [site] = new Error('here').stack as unknown as readonly NodeJS.CallSite[];
    const file = site?.getFileName?.() ?? '';
    // A development server evaluates its modules from texts.
    return file.startsWith('file:') || isAbsolute(file) ? file : join(process.cwd(), 'x');
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

const notLoaded = (error: unknown): string =>
  `its thread cannot be loaded (${reasonOf(error)}). Keep paxakos out of the bundle, or install it beside the bundle`;

const reasonOf = (error: unknown): string =>
  String((error as Error | undefined)?.message ?? error).split('\n')[0] ?? '';
