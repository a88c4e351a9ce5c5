/**
 * Calls `callback` in a later turn of the event loop, after all pending promise callbacks have run. The simulator uses no other Node.js
 * timer or clock. `setImmediate` does not measure time, so no result depends on when the turn begins.
 */
export const eventLoopTurn: (callback: () => void) => void = (callback) => void setImmediate(callback);
