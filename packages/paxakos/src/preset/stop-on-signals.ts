import { inspect } from 'node:util';
import { InvalidError, isPaxakosError, StoppedError } from '@paxakos/core';
import { checkedMs, checkNames, endWithin, realTimers } from '@paxakos/core/plugin-kit';
import { ofProcess } from './of-process.ts';

/** The form of the option `stopOnSignals` that lets the program end its work first. */
export interface DrainOptions {
  /**
   * Runs after the signal, while all calls still work, for example to end the open requests of a server. The stop waits for the promise
   * that it returns. `signal` is aborted after `drainMs`. A signal during the start does not call this function.
   */
  readonly drain: (signal: AbortSignal) => unknown;
  /**
   * The time after which the stop begins anyway, in milliseconds.
   * @defaultValue 10,000
   */
  readonly drainMs?: number;
}

/** A node or a client. */
interface Stoppable {
  readonly status: string;
  stop(): Promise<unknown>;
}

interface Start {
  readonly starting: Promise<Stoppable>;
  /** Set once the start has succeeded, if the option has a `drain` function. */
  drain?: () => Promise<void>;
}

const signals = ['SIGTERM', 'SIGINT'] as const;
/** The maximum time that a signal waits for a start to end, in milliseconds. A start can hang, for example if the bus does not answer. */
const startMsMax = 5_000;
/** The time that the program has for its own cleanup after the stop, in milliseconds. */
const cleanupMs = 1_000;
/** One signal can arrive twice within this time, in milliseconds: from the terminal or systemd, and from a parent process such as npm. */
const duplicateMsMax = 1_000;
/**
 * The time for the cleanup after a signal that may be a duplicate, in milliseconds. Node.js does not say who has sent a signal. If it is a
 * duplicate, a `once` listener of the program may still be at work. If the program has raised it, as Vite does, the process must end.
 */
const cleanupAfterDuplicateMs = 5_000;
/** The codes with which calls reject because of a stop. */
const stopCodes: readonly string[] = ['PAXAKOS_STOPPED', 'PAXAKOS_SHUT_DOWN', 'PAXAKOS_LEASE_LOST'];

/** Returns the signal state that all nodes of the process share. With one set of listeners, the process exits only after the last node has stopped. */
const shared = () =>
  ofProcess('signals', () => ({ starts: new Set<Start>(), signalled: new AbortController(), onSignal }));

/**
 * Calls `start`. Unless `option` is off, SIGTERM or SIGINT aborts the signal of `start`, stops its result and ends the process. If the
 * program has its own listener for the signal, the program must end the process itself, or remove the listener and raise the signal again.
 *
 * @throws `StoppedError` (`PAXAKOS_STOPPED`) if a signal arrives before the start has ended. Its message begins with `what`.
 */
export async function stopOnSignals<Running extends Stoppable>(
  what: string,
  option: boolean | DrainOptions | undefined,
  start: (signalled?: AbortSignal) => Promise<Running>,
): Promise<Running> {
  if (option === undefined || option === false) return await start();
  const drain = option === true ? undefined : checkedDrain(option);
  const { starts, signalled, onSignal: listener } = shared();
  if (signalled.signal.aborted) throw new StoppedError(what);
  // Prepend the listener, so that it can still count the program's own listeners: one that was added with `once` is removed as soon as it runs.
  if (starts.size === 0) for (const signal of signals) process.prependListener(signal, listener);
  const starting = start(signalled.signal);
  const entry: Start = { starting };
  starts.add(entry);
  const running = await starting.catch((error: unknown) => {
    starts.delete(entry);
    if (signalled.signal.aborted) throw isPaxakosError(error, 'PAXAKOS_ABORTED') ? new StoppedError(what) : error;
    if (starts.size === 0) for (const signal of signals) process.off(signal, listener);
    throw error;
  });
  if (signalled.signal.aborted) {
    // Ignore a failure of this stop, because the signal listener `onSignal` reports it.
    await running.stop().catch(() => {});
    throw new StoppedError(what);
  }
  if (drain !== undefined) entry.drain = async () => (running.status === 'stopped' ? undefined : await drained(drain));
  return running;
}

function checkedDrain(option: DrainOptions): Required<DrainOptions> {
  if (typeof option !== 'object' || option === null)
    throw new InvalidError('stopOnSignals', option, 'pass true or false, or { drain } with a function');
  checkNames('stopOnSignals', option, ['drain', 'drainMs']);
  const { drain, drainMs = 10_000 } = option;
  if (typeof drain !== 'function') throw new InvalidError('stopOnSignals.drain', drain, 'pass a function');
  return { drain, drainMs: checkedMs('stopOnSignals.drainMs', drainMs) };
}

interface Stopping {
  readonly done: Promise<void>;
  /** True while a further signal may be a duplicate of the first one. */
  expectsDuplicate: boolean;
  /** The time from the end of the stop to the exit, in milliseconds; infinite while the program must exit by itself. */
  exitMs: number;
}

/** Set by the first signal. Only the copy of this module that has installed the listener uses it. */
let stopping: Stopping | undefined;

/** Returns true if the program has no listener for a signal, so that the signal would end a process without this module. */
const isUnheard = (signal: NodeJS.Signals): boolean => process.listenerCount(signal) - signalExitListeners() === 1;

function onSignal(signal: NodeJS.Signals): void {
  const mustExit = isUnheard(signal);
  const exitMs = stopping?.expectsDuplicate ? cleanupAfterDuplicateMs : cleanupMs;
  stopping ??= beginStop();
  if (!mustExit || exitMs >= stopping.exitMs) return;
  stopping.exitMs = exitMs;
  void stopping.done.then(() => {
    // The explicit exit avoids the exit code 13, which Node.js sets if a top-level `await` is still pending.
    process.once('beforeExit', () => process.exit());
    // End the process with `exit`. Raising the signal again would not work for a process with PID 1, as in a container.
    setTimeout(() => process.exit(), exitMs).unref();
  });
}

function beginStop(): Stopping {
  const { starts, signalled } = shared();
  signalled.abort();
  process.on('uncaughtException', onUncaught);
  const begun = { done: stopAll([...starts]), expectsDuplicate: true, exitMs: Number.POSITIVE_INFINITY };
  const expectNone = (): void => {
    begun.expectsDuplicate = false;
  };
  // After a blocked event loop, timers run before the signals that have arrived meanwhile.
  setTimeout(() => setImmediate(expectNone), duplicateMsMax).unref();
  return begun;
}

/**
 * Returns the number of listeners that the package `signal-exit` has for each signal. They end the process only if no other listener
 * exists, so they do not count as the program's own. Versions 3 and 4 publish their numbers in different places.
 */
function signalExitListeners(): number {
  const emitters: readonly ({ readonly count?: number } | undefined)[] = [
    Reflect.get(process, '__signal_exit_emitter__'),
    Reflect.get(globalThis, Symbol.for('signal-exit emitter')),
  ];
  return emitters.reduce((sum, emitter) => sum + (emitter?.count ?? 0), 0);
}

async function stopAll(starts: readonly Start[]): Promise<void> {
  // Finish all drains before any node stops, because an open request may use any node of the process.
  await Promise.all(starts.map(async ({ drain }) => drain?.()));
  // Publish this text for core, which appends it to the errors of calls that are made after the stop.
  ofProcess('stopAdvice', () => ', because the process has got a signal: await open requests in stopOnSignals.drain');
  await Promise.all(starts.map(stop));
}

async function drained({ drain, drainMs }: Required<DrainOptions>): Promise<void> {
  const limit = new AbortController();
  const work = async (): Promise<unknown> => drain(limit.signal);
  const done = work().catch((error: unknown) => limit.signal.aborted || report(error));
  if (await endWithin(realTimers, drainMs, done)) return;
  limit.abort();
  process.stderr.write(`paxakos warn: drain has not ended within ${drainMs} ms. End it sooner, or raise drainMs\n`);
}

async function stop({ starting }: Start): Promise<void> {
  if (!(await endWithin(realTimers, startMsMax, starting))) return;
  // Ignore a failed start here, because its caller receives the error.
  const running = await starting.catch(() => undefined);
  await running?.stop().catch(report);
}

/** Keeps an uncaught error from ending the process during the stop. Errors of calls that the stop has interrupted are not reported. */
function onUncaught(error: unknown): void {
  const isExpected = isPaxakosError(error) && stopCodes.includes(error.code);
  if (!isExpected && process.listenerCount('uncaughtException') === 1) report(error);
}

function report(error: unknown): void {
  process.stderr.write(`${inspect(error)}\n`);
  process.exitCode = 1;
}
