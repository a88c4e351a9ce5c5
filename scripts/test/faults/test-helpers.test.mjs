// Goal: the helpers of the tests hide no failure, and cause none. Method: call them in other processes, with and without the switch.
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { execute, inTime, until } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { succeeds } from '../workspace.mjs';

async function resultOf(t, program, isVerifying = false) {
  const options = { cwd: join(root, 'scripts'), env: { PAXAKOS_VERIFY: `${isVerifying}` } };
  return JSON.parse(await succeeds(t, process.execPath, ['--input-type=module', '-e', program], options));
}

test('Starvation: excuses only a timeout during a measured stall, and nothing in verify', async (t) => {
  const program = `import * as testing from '@paxakos/testing';
    const [began, ends] = [Date.now(), []];
    const starvation = new testing.Starvation({ teardown: (end) => ends.unshift(end), log() {} });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 11_000);
    const [code, at] = ['PAXAKOS_NO_QUORUM', Date.now()];
    const failures = { early: { code, at: began + 5_000 }, during: { code, at }, late: { code, at: at + 600_000 }, other: { code: 'EPIPE', at } };
    console.log(JSON.stringify(Object.keys(failures).filter((name) => starvation.unexcused([failures[name]]).length === 0)));
    for (const end of ends) await end();`;
  t.deepEqual(await Promise.all([resultOf(t, program), resultOf(t, program, true)]), [['during'], []]);
});

test('Starvation: excuses the warnings of a long wait only after a measured stall, and never in verify', async (t) => {
  const program = `import * as testing from '@paxakos/testing';
    const ends = [];
    const starvation = new testing.Starvation({ teardown: (end) => ends.unshift(end), log() {} });
    const log = 'paxakos warn [a] all founders have met\\npaxakos warn [a] peer "b" is refused\\n';
    const lineCount = () => starvation.unexcusedLog(log).match(/\\n/g).length;
    const before = lineCount();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4_500);
    console.log(JSON.stringify([before, lineCount()]));
    for (const end of ends) await end();`;
  t.deepEqual(await Promise.all([resultOf(t, program), resultOf(t, program, true)]), [
    [2, 1],
    [2, 2],
  ]);
});

test('until: does not count the time in which the machine stalls', async (t) => {
  const program = `import { until } from '@paxakos/testing';
    let polls = 0;
    await until('the fourth poll', () => {
      if (++polls === 2) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 7_000);
      return polls === 4;
    }, 6_000);
    console.log(polls);`;
  t.is(await resultOf(t, program), 4);
});

test('until, inTime and execute: name their limit, and execute kills the program', async (t) => {
  await t.throwsAsync(
    until('a', async () => false, 50),
    { message: /^a: not within 50 ms/ },
  );
  await t.throwsAsync(
    inTime(() => 'b', new Promise(() => {}), 50),
    { message: /^b: not within 50 ms/ },
  );
  // This file could not end beside that program.
  await t.throwsAsync(execute('sleep', ['9999'], {}, 50), { message: /^the end of sleep 9999: not within 50 ms/ });
});

test('cases: only verify gets the further cases', async (t) => {
  const program = `import { cases, casesOf } from '@paxakos/testing';
    console.log(JSON.stringify([cases([1], [2]), casesOf({ a: 1, b: 2 }, 'b')].join(' ')));`;
  t.deepEqual([await resultOf(t, program), await resultOf(t, program, true)], ['1 b,2', '1,2 a,1,b,2']);
});

test('freePort: gives no port to two living processes, although nobody listens there', async (t) => {
  const own = await Promise.all(Array.from({ length: 600 }, freePort));
  const program = `import { freePort } from '@paxakos/servers';
    console.log(JSON.stringify(await Promise.all(Array.from({ length: 600 }, freePort))));`;
  t.is(new Set([...own, ...(await resultOf(t, program))]).size, 1_200);
});
