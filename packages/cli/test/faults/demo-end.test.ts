// Goal: no matter how the demonstration ends, it exits with the right code and leaves no process behind. Method: real processes.
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, isVerifying } from '@paxakos/testing';
import test from 'ava';
import type { StateDocument } from '../../src/demo/calculator/state-text.ts';
import { appended, DemoRun, endlessLines, killHard, processesOf, survivors } from '../demo-run.ts';

const sound = { lost: 0, appliedTwice: 0, altered: 0, equal: true, kills: 1 };

test.serial('demo: runs until Ctrl-C, restarts a killed node, and leaves no process behind', async (t) => {
  const data = dataFolder(t);
  const run = new DemoRun(t, ['demo', '--data', data, '--operations', '500']);
  const [, url] = await run.says(/curl --data '.*' (http:\S+)\/append/);
  t.like(await run.printed(), { ...sound, acknowledged: 500 });
  const [, page = ''] = await run.says(/the status page is (http:\S+)/);
  t.regex(await (await fetch(page)).text(), /<html/i);
  await appended(t, url, '{"id":"mine","type":"add","value":1}');
  const second = new DemoRun(t, ['demo', '--once', '--data', data]);
  t.is(await second.ended(), 1);
  t.regex(second.err, /another demonstration uses .*: stop it, or choose another directory with --data/);
  const status = new DemoRun(t, ['status', '--data', data]);
  t.is(await status.ended(), 0);
  t.regex(status.out, /^n1 {2}(leading|following), active, round [\d,]+ of [\d,]+, leader n\d, members n1 n2 n3, /);
  const former = run.pidOf('n2');
  killHard(former);
  await run.says(/n2 ended: SIGKILL[\s\S]*n2 is up again/);
  const [, revived] = await run.says(/n2 ended[\s\S]*n2 is up again \(process (\d+)\)/);
  t.not(Number(revived), former);
  const states = await Promise.all([url].map(async (each) => (await fetch(`${each}/state`)).json()));
  t.true((states[0] as StateDocument).operations.some(([id]) => id === 'mine'));
  run.process.kill('SIGINT');
  t.is(await run.ended(), 0);
  t.deepEqual(await survivors(run.pids), []);
});

if (isVerifying)
  test.serial('demo: dies of Ctrl-C and of SIGTERM during appends, and leaves no process behind', async (t) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) {
      const run = new DemoRun(t, ['demo', '--data', dataFolder(t), '--input', '-'], { input: endlessLines });
      await run.says(/SIGKILL to/);
      run.process.kill(signal);
      t.is(await run.ended(), signal);
      t.deepEqual(await survivors(run.pids), []);
    }
  });

if (isVerifying)
  test.serial('demo: leaves no process behind if its main process is killed during appends', async (t) => {
    const run = new DemoRun(t, ['demo', '--data', dataFolder(t), '--input', '-'], { input: endlessLines });
    await run.says(/SIGKILL to/);
    run.process.kill('SIGKILL');
    await run.ended();
    t.deepEqual(await survivors(run.pids), []);
  });

if (isVerifying)
  test.serial('demo: leaves no process behind if its main process is killed while the nodes start', async (t) => {
    for (let ms = 0; ms <= 180; ms += 30) {
      const data = dataFolder(t);
      const run = new DemoRun(t, ['demo', '--data', data, '--operations', '1000']);
      while (processesOf(data).length < 2) await sleep(10);
      await sleep(ms);
      run.process.kill('SIGKILL');
      await run.ended();
      t.deepEqual(await survivors(processesOf(data)), [], `killed ${ms} ms after the first nodes were there`);
      t.deepEqual(processesOf(data), []);
    }
  });
