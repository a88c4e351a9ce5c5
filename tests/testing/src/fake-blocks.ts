/**
 * Returns a function that does what a long block of the event loop does, but at once: the monotonic clock jumps, and the overdue timers run
 * before any socket is read. It changes globals for good, so call it once, in a file of serial tests that has its own process.
 */
export function fakeBlocks(): (ms: number) => void {
  const [now, set, clear] = [performance.now.bind(performance), setTimeout, clearTimeout];
  const timers = new Map<unknown, { readonly dueAt: number; fire(this: void): void }>();
  let blockedMs = 0;
  performance.now = () => now() + blockedMs;
  const clearTimer = (timer: NodeJS.Timeout): void => {
    timers.delete(timer);
    clear(timer);
  };
  const setTimer = (callback: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]): NodeJS.Timeout => {
    const fire = (): void => {
      clearTimer(timer);
      callback(...args);
    };
    const timer = set(fire, delayMs);
    timers.set(timer, { dueAt: performance.now() + delayMs, fire });
    return timer;
  };
  Object.assign(globalThis, { setTimeout: setTimer, clearTimeout: clearTimer });
  return (ms) => {
    blockedMs += ms;
    const overdue = [...timers].filter(([, { dueAt }]) => dueAt <= performance.now());
    for (const [timer, { fire }] of overdue.sort(([, one], [, other]) => one.dueAt - other.dueAt))
      if (timers.has(timer)) fire();
  };
}
