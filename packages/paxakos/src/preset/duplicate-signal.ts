import { constants } from 'node:os';

/** A duplicate of a signal arrives within this time, in milliseconds. */
const duplicateMsMax = 1_000;

/**
 * Call this function when the first signal arrives. Returns a function that tells whether a later signal may be only a duplicate.
 *
 * One Ctrl-C can arrive twice: from the terminal, and from a parent process such as npm, which may also send SIGTERM. That duplicate must not cut
 * the cleanup of a `once` listener short. But a listener that raises one of the signals in `endings`, as that of Vite does, has finished, and
 * expects the process to end. Both signals arrive at once, and Node.js does not say who has sent a signal. So this function watches the calls of
 * `process.kill` for as long as a duplicate can arrive. If it misses a call, the process needs one more Ctrl-C.
 */
export function watchForDuplicates(endings: readonly NodeJS.Signals[]): () => boolean {
  let isExpected = true;
  const kill = Reflect.get(process, 'kill');
  const watchedKill: typeof kill = (pid, signal) => {
    const isEnding = endings.some((name) => name === (signal ?? 'SIGTERM') || constants.signals[name] === signal);
    if (pid === process.pid && isEnding) isExpected = false;
    return kill.call(process, pid, signal);
  };
  Reflect.set(process, 'kill', watchedKill);
  const end = (): void => {
    isExpected = false;
    if (process.kill === watchedKill) Reflect.set(process, 'kill', kill);
  };
  // After a blocked event loop, timers run before the signals that have arrived meanwhile.
  setTimeout(() => setImmediate(end), duplicateMsMax).unref();
  return () => isExpected;
}
