/**
 * Calls `callback` in a later turn of the event loop, after all pending promise callbacks have run. The simulator uses no other timer or
 * clock. Neither `setImmediate` nor a message measures time, so no result depends on when the turn begins.
 */
export const eventLoopTurn: (callback: () => void) => void =
  typeof setImmediate === 'function' ? (callback) => void setImmediate(callback) : turnsByMessage();

/** Returns a replacement for `setImmediate`, which browsers lack. It uses a `MessageChannel`, because browsers delay nested timeouts by 4 ms. */
function turnsByMessage(): (callback: () => void) => void {
  const waiting: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', () => waiting.shift()?.());
  port1.start();
  return (callback) => {
    waiting.push(callback);
    port2.postMessage(undefined);
  };
}
