// Goal: a long wait is reported, whatever the fractions of its times. Method: a clock whose timers the test fires itself.
import test from 'ava';
import { QueueWatch } from '../../src/internal/index.ts';

test('QueueWatch: reports a wait whose duration is rounded to just below 5 s', (t) => {
  const since = 3_192.3;
  t.true(since + 5_000 - since < 5_000);
  let now = since;
  const [timers, warnings]: [(() => void)[], string[]] = [[], []];
  const after = (ms: number, callback: () => void): (() => void) => {
    const dueAt = now + ms;
    timers.push(() => {
      now = dueAt;
      callback();
    });
    return () => {};
  };
  const longest = () => ({ since, awaited: 'a test' });
  new QueueWatch({ now: () => now, after }, longest, (reason) => warnings.push(reason)).start();
  for (let fired = 0; fired < 12; fired += 1) timers.shift()?.();
  t.is(warnings.length, 1);
});
