// A program of the signal test. It sends a signal to itself at the moment that its arguments name.
import { createRequire } from 'node:module';
import { kill } from 'node:process';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { defineDecoration, startNode } from 'paxakos';

const [moment = '', signal = '', storage = ''] = process.argv.slice(2);
const raise = (): void => void process.kill(process.pid, signal);

const witness = defineDecoration()({
  name: 'witness',
  async install({ beforeStop }) {
    beforeStop(async () => {
      // A second signal must not cut the stop short.
      if (!moment.includes('raises')) raise();
      await sleep(50);
      console.log('stops');
    });
    if (moment === 'during startup' || moment === 'in a start that hangs') {
      raise();
      await sleep(moment === 'during startup' ? 50 : 1e9);
      // After a stall, timers run before signals.
      await nextTurn();
    }
    return {};
  },
});

// `signal-exit-3` is version 3 of the package.
for (const name of moment.match(/signal-exit(-3)?/g) ?? []) {
  const loaded = createRequire(import.meta.url)(name);
  (loaded.onExit ?? loaded)(() => console.log(`${name} cleans up`));
}
if (moment.includes('that hides its count'))
  Reflect.deleteProperty(Reflect.get(globalThis, Symbol.for('signal-exit emitter')), 'count');
if (moment.includes('that hides its emitter')) Reflect.deleteProperty(process, '__signal_exit_emitter__');
if (moment.includes('that changes its emitter')) Reflect.set(process, '__signal_exit_emitter__', { count: () => 1 });
if (moment === 'with a listener that raises the signal through an imported kill')
  process.once(signal, () => kill(process.pid, signal));
if (moment.startsWith('with a listener of its own'))
  process.once(signal, () => void setTimeout(() => process.exit(7), 1_500));
if (moment.startsWith('with a listener that raises the signal')) {
  const delayMs = Number(/after (\d+)/.exec(moment)?.[1] ?? 0);
  const raiseAgain = (): void => {
    process.off(signal, listener);
    process.kill(process.pid, signal);
  };
  const listener = (): void => (delayMs > 0 ? void setTimeout(raiseAgain, delayMs) : raiseAgain());
  process[moment.endsWith('once') ? 'once' : 'on'](signal, listener);
}
if (moment === 'with a listener of its own, and a parent that adds SIGTERM')
  process.once(signal, () => process.kill(process.pid, 'SIGTERM'));
if (moment === 'with a listener that calls that of SIGTERM') {
  process.on(signal, () => process.kill(process.pid, 'SIGTERM'));
  process.once('SIGTERM', () => void setTimeout(() => process.exit(7), 1_500));
}
if (moment === 'with a listener that raises SIGTERM') process.once(signal, () => process.kill(process.pid));
if (moment === 'with a listener that never exits') {
  process.once(signal, () => {});
  // A user presses Ctrl-C again and again.
  process.once(signal, () => void setInterval(raise, 300));
}
if (moment === 'with a listener that stays, and gets further signals') {
  process.on(signal, () => {});
  process.once(signal, () => void setInterval(raise, 300));
  process.once(signal, () => void setTimeout(() => process.exit(7), 3_500));
}

// The other members never start, so no append can end.
const starting = startNode({
  id: 'a',
  members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
  transport: `tcp+unix://${storage}`,
  storage: `${storage}/a`,
  locks: true,
  maps: { config: true },
  decorations: [witness],
  stopOnSignals: true,
});
if (moment === 'as soon as it has called startNode') raise();
const node = await starting;
console.log('runs');
raise();
if (moment === 'during the first append') await node.maps.config.set('limit', 10);
if (moment === 'while it waits for a lock') await node.locks.take('report');
if (moment === 'before a bug')
  await node.locks.take('report').catch(() => {
    throw new Error('a bug');
  });
if (moment === 'while it waits forever') await new Promise(() => {});
if (!moment.endsWith('no other work')) await sleep(1e9);
