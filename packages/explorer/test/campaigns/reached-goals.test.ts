// Goal: the explorer reports the goals that a world never reaches. Method: small worlds, each with some goals that are reached
// and some that are not.
import test from 'ava';
import { explore } from '../../src/explore.ts';
import type { ExploredWorld } from '../../src/explored-world.ts';
import { Explorer } from '../../src/explorer.ts';
import {
  accepts,
  commits,
  crashes,
  promises,
  promisesAgain,
  proposes,
  repeats,
  reports,
  yields,
} from '../../src/reachability-goal.ts';
import { worlds } from '../../src/worlds.ts';

const peace: ExploredWorld = {
  name: 'peace',
  founders: 'abc',
  concurrency: 1,
  appends: { a: ['x'] },
  lost: worlds[0]?.lost ?? [],
  goals: [],
};

function unreachedOf(changes: Partial<ExploredWorld>): readonly string[] {
  const { violation, unreached, reached, ...rest } = new Explorer({ ...peace, ...changes }).run({ states: 20_000 });
  if (violation !== undefined || !rest.isWhole) throw new Error(violation?.rule ?? 'the limit is too low');
  if (reached.some(({ states }) => states > rest.states)) throw new Error('a goal was reached too late');
  return unreached;
}

function run(args: readonly string[], changes: Partial<ExploredWorld>): { code: number; output: string } {
  const lines: string[] = [];
  const code = explore(
    args,
    () => 0,
    (line) => lines.push(line),
    [{ ...peace, ...changes }],
  );
  return { code, output: lines.join('\n') };
}

test('worlds: each one has a goal', (t) => {
  for (const { name, goals } of worlds) t.true(goals.length > 0, name);
});

test('explorer: reports exactly the goals that no state reaches', (t) => {
  t.deepEqual(unreachedOf({ goals: [proposes('a', 'x'), commits('x'), promises('b1'), accepts('c1')] }), []);
  t.deepEqual(unreachedOf({ goals: [promises('b1'), promises('b2'), promisesAgain('b'), commits('y')] }), [
    'b2 promises',
    'b promises a second number',
    'y is committed',
  ]);
});

test('goals: an event that happens before the exploration does not count towards a goal', (t) => {
  const before = [{ at: 'a', does: 'append', texts: 'w' }] as const;
  t.deepEqual(unreachedOf({ before, goals: [commits('w'), commits('x')] }), ['w is committed']);
});

test('crashes: the goal is reached only if the node crashes after a promise, and its disk then has the given contents', (t) => {
  const faulty = { crashes: 1, faulty: 'b', slow: 'b' };
  t.deepEqual(unreachedOf({ ...faulty, goals: [crashes('b', 'log'), crashes('b', 'snapshot')] }), [
    'b crashes after a promise and keeps a snapshot',
  ]);
  t.is(unreachedOf({ ...faulty, appends: {}, goals: [crashes('b', 'log')] }).length, 1);
});

test('reaches: messages to nodes not listed in this option arrive only during the exploration', (t) => {
  const before = { at: 'b', does: 'append', texts: 'y' } as const;
  const goals = [promises('a1'), promises('c1')];
  t.deepEqual(unreachedOf({ appends: {}, before: [before], goals }), ['a1 promises', 'c1 promises']);
  t.deepEqual(unreachedOf({ appends: {}, before: [{ ...before, reaches: 'c' }], goals }), ['c1 promises']);
});

test('wakers: only the timers of the listed nodes fire', (t) => {
  const goals = [repeats('a')];
  t.deepEqual(unreachedOf({ wakes: 2, wakers: 'a', goals }), []);
  t.is(unreachedOf({ wakes: 2, wakers: 'b', goals }).length, 1);
});

test('P15 a process that starts with a copy of a disk detects the original and stops', (t) => {
  const before = [{ at: 'a', does: 'append', texts: 'w' }] as const;
  t.deepEqual(unreachedOf({ before, copies: 'C', wakes: 2, wakers: 'C', goals: [commits('x'), yields('C1')] }), []);
});

test('P13 a node reports messages from another cluster', (t) => {
  const strangers = [{ at: 'b', does: 'append', texts: 'v' }] as const;
  const goals = [reports('a', 'another cluster'), commits('x'), commits('v')];
  t.deepEqual(unreachedOf({ strangers, goals }), ['v is committed']);
});

test('explore: a complete run fails if a goal was never reached, and names the goal', (t) => {
  const { code, output } = run([], { goals: [commits('x'), commits('y')] });
  t.is(code, 1);
  t.regex(output, /all of them/);
  t.regex(output, /reached after \d+ states: x is committed\n {2}NEVER REACHED: y is committed$/);
  t.is(run([], { goals: [commits('x')] }).code, 0);
});

test('explore: a short run passes without reaching all goals', (t) => {
  const { code, output } = run(['20'], { goals: [commits('y')] });
  t.is(code, 0);
  t.regex(output, /not reached so far: y is committed$/);
});
