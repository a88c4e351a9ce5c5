// Goal: the monitor accepts a clock only if it does not run too fast. Method: readings of another clock. Each reading was taken
// between two known moments on this node's clock.
import test from 'ava';
import * as fc from 'fast-check';
import { ClockRateMonitor } from '../src/clock-rate-monitor.ts';

const ratioMax = 1.04;

/** Records samples of a clock with this rate at these moments. Each message exchange takes `tookMs`. */
function monitorOf(
  rate: number,
  tookMs: number,
  moments: readonly number[],
  monitor = new ClockRateMonitor(ratioMax, 10_000),
): ClockRateMonitor {
  for (const at of moments)
    monitor.note({ theirs: 7_000 + at * rate, earliest: at - tookMs / 2, latest: at + tookMs / 2 }, 1);
  return monitor;
}

test('ClockRateMonitor: needs two samples that are far apart compared to their message delays', (t) => {
  t.false(monitorOf(1, 1, [0]).isWithinLimit);
  t.false(monitorOf(1, 1, [0, 40]).isWithinLimit);
  t.true(monitorOf(1, 1, [0, 200]).isWithinLimit);
  t.false(monitorOf(1, 20, [0, 200]).isWithinLimit, 'the messages took too long');
  t.true(monitorOf(1, 20, [0, 200, 400, 2_000]).isWithinLimit);
});

test('ClockRateMonitor: rejects a fast clock, and accepts a slow one', (t) => {
  t.false(monitorOf(1.05, 1, [0, 200, 400, 5_000, 50_000, 500_000]).isWithinLimit);
  t.true(monitorOf(0.5, 1, [0, 200]).isWithinLimit);
});

test('ClockRateMonitor: never accepts a fast clock, whatever the delays, and eventually accepts a good one', async (t) => {
  const steps = fc.array(
    fc.record({ pauseMs: fc.nat({ max: 3_000 }), out: fc.nat({ max: 300 }), back: fc.nat({ max: 300 }) }),
    {
      minLength: 1,
      maxLength: 60,
    },
  );
  const rates = fc.double({ min: 0.8, max: 1.3, noNaN: true });
  await fc.assert(
    fc.property(rates, steps, fc.boolean(), (rate, all, isRounded) => {
      const monitor = new ClockRateMonitor(ratioMax, 20_000);
      const shown = (at: number): number => (isRounded ? Math.floor(at) : at);
      let now = 0;
      for (const { pauseMs, out, back } of all) {
        now += pauseMs;
        monitor.note({ theirs: shown((now + out) * rate), earliest: shown(now), latest: shown(now + out + back) }, 1);
        now += out + back;
        if (rate > ratioMax) t.false(monitor.isWithinLimit);
      }
      if (rate > 1.03) return;
      for (let times = 0; times < 40; times += 1) {
        now += 1_500;
        monitor.note({ theirs: shown(now * rate), earliest: shown(now), latest: shown(now) }, 1);
      }
      t.true(monitor.isWithinLimit);
    }),
    { numRuns: 300 },
  );
});

test('ClockRateMonitor: detects a clock that becomes too fast after a good start', (t) => {
  const before = Array.from({ length: 100 }, (_, index) => index * 500);
  const monitor = monitorOf(1, 1, before);
  t.true(monitor.isWithinLimit);
  let theirs = 7_000 + 99 * 500;
  for (let times = 1; times <= 60; times += 1) {
    theirs += 600;
    monitor.note({ theirs, earliest: (99 + times) * 500 - 0.5, latest: (99 + times) * 500 + 0.5 }, 1);
  }
  t.false(monitor.isWithinLimit);
});

test('ClockRateMonitor: needs two samples to detect that a long-running clock has become too fast', (t) => {
  for (const rate of [1.1, 1.3, 2]) {
    const monitor = monitorOf(
      1,
      1,
      Array.from({ length: 1_000 }, (_, index) => index * 300),
      new ClockRateMonitor(ratioMax, 64_000),
    );
    t.true(monitor.isWithinLimit);
    const at = 1_000 * 300;
    for (let times = 0; times < 2; times += 1)
      monitor.note(
        {
          theirs: 7_000 + at - 300 + (times + 1) * 300 * rate,
          earliest: at + times * 300 - 0.5,
          latest: at + times * 300 + 0.5,
        },
        1,
      );
    t.false(monitor.isWithinLimit, `${rate}`);
  }
});

test('ClockRateMonitor: starts over if the other process has restarted or its clock goes back', (t) => {
  const monitor = monitorOf(1, 1, [0, 200]);
  t.true(monitor.isWithinLimit);
  monitor.note({ theirs: 7_400, earliest: 399, latest: 401 }, 2);
  t.false(monitor.isWithinLimit);
  monitor.note({ theirs: 7_600, earliest: 599, latest: 601 }, 2);
  t.true(monitor.isWithinLimit);
  monitor.note({ theirs: 10, earliest: 799, latest: 801 }, 2);
  t.false(monitor.isWithinLimit, 'the clock went back');
});
