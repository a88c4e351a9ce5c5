// Goal: a dual clock tells the time on two clocks: the node's own clock, and a wall clock. The wall clock can be set, and continues
// while the machine is suspended. Method: the test sets both clocks.
import test from 'ava';
import { DualClock } from '../src/dual-clock.ts';

function dualClockOf(wallClock: (time: { own: number; wall: number }) => number = ({ wall }) => wall) {
  const time = { own: 0, wall: 1_000_000 };
  const dualClock = new DualClock({ now: () => time.own, after: () => () => {} }, () => wallClock(time), 640, 1.25);
  const pass = (own: number, wall = own): void => {
    time.own += own;
    time.wall += wall;
  };
  dualClock.now();
  return { dualClock, time, pass };
}

test('DualClock: the two readings are equal if there is no wall clock', (t) => {
  const dualClock = new DualClock({ now: () => 7, after: () => () => {} }, undefined, 640, 1.25);
  t.deepEqual(dualClock.now(), { own: 7, wall: 7 });
  t.deepEqual(dualClock.at(3), { own: 3, wall: 3 });
});

test('DualClock: a wall clock that goes back counts as stopped, and a jump ahead counts in full', (t) => {
  const { dualClock, pass } = dualClockOf();
  pass(10);
  t.deepEqual(dualClock.now(), { own: 10, wall: 10 });
  pass(10, -3_600_000);
  t.deepEqual(dualClock.now(), { own: 20, wall: 10 });
  pass(10);
  t.deepEqual(dualClock.now(), { own: 30, wall: 20 });
  pass(0, 500);
  t.deepEqual(dualClock.now(), { own: 30, wall: 520 });
});

test('DualClock: the wall time follows the node clock while the wall clock throws or returns NaN', (t) => {
  let isBroken = false;
  const { dualClock, pass } = dualClockOf(({ own, wall }) => {
    if (isBroken && own > 15) throw new Error('no clock');
    return isBroken ? Number.NaN : wall;
  });
  isBroken = true;
  pass(10);
  t.deepEqual(dualClock.now(), { own: 10, wall: 10 });
  pass(10);
  t.deepEqual(dualClock.now(), { own: 20, wall: 20 });
  isBroken = false;
  pass(10);
  t.is(dualClock.now().wall, 50, 'the time that was missed is added');
});

test('DualClock: at() returns a lower bound on the wall time, derived from the recorded moments', (t) => {
  const { dualClock, pass } = dualClockOf();
  t.deepEqual(dualClock.at(0), { own: Number.NEGATIVE_INFINITY, wall: Number.NEGATIVE_INFINITY });
  dualClock.keep();
  pass(5);
  dualClock.keep();
  pass(10, 1_000);
  dualClock.keep();
  pass(10);
  t.deepEqual(dualClock.at(14), { own: 14, wall: 11.2 }, 'the suspension may have begun later');
  t.deepEqual(dualClock.at(15), { own: 15, wall: 1_005 });
  t.deepEqual(dualClock.at(25), { own: 25, wall: 1_013 });
  t.deepEqual(dualClock.at(35), { own: 35, wall: 1_015 }, 'the bound stays close to the last kept moment');
});

test('DualClock: between two recorded moments, at() assumes the slowest wall clock that the drift permits', (t) => {
  const { dualClock, pass } = dualClockOf();
  dualClock.keep();
  pass(400);
  pass(0.01);
  dualClock.keep();
  t.deepEqual(dualClock.at(400), { own: 400, wall: 320 });
  pass(400, -100);
  pass(0.01);
  dualClock.keep();
  t.is(Math.round(dualClock.at(800).wall), 400, 'a wall clock that was set back counts as stopped');
});

test('DualClock: keeps a bounded number of moments', (t) => {
  const { dualClock, pass } = dualClockOf();
  for (let times = 0; times < 1_000; times += 1) {
    dualClock.keep();
    pass(10);
  }
  t.is(dualClock.at(9_995).wall, 9_994);
  t.is(dualClock.at(9_360).wall, 9_360);
  t.is(dualClock.at(9_359).own, Number.NEGATIVE_INFINITY);
});
