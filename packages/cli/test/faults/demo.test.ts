// Goal: the demonstration loses no acknowledged operation, no matter how its nodes end. Method: real processes.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { DemoRun, killHard, survivors } from '../demo-run.ts';

const sound = { lost: 0, appliedTwice: 0, altered: 0, equal: true, kills: 1 };

test.serial('demo: kills the leader during appends, and no operation is lost or applied twice', async (t) => {
  const data = dataFolder(t);
  const run = new DemoRun(t, ['demo', '--once', '--data', data, '--operations', '6000']);
  t.is(await run.ended(), 0, run.err);
  t.like(run.result, { ...sound, acknowledged: 6_000, invalid: 0, acknowledgedBefore: 0, forgotten: 0 });
  t.true(run.result.leaderlessMs > 0);
  t.true(run.result.appendsPerSecond > 0);
  t.is(run.out.trimEnd().split('\n').length, 1);
  t.is(run.pids.length, 5); // three starts, a kill, and a restart
  t.deepEqual(await survivors(run.pids), []);
  t.regex(run.err, /contain 6,000 acknowledged operations, each exactly once/);
  if (!isVerifying) return;

  const again = new DemoRun(t, ['demo', '--once', '--data', data, '--operations', '1']);
  t.is(await again.ended(), 0, again.err);
  t.like(again.result, { ...sound, acknowledged: 1 });
  t.is(again.result.acknowledgedBefore, 6_000);
  t.regex(again.err, /lost none of 6,000 operations that earlier runs acknowledged/);

  const fresh = new DemoRun(t, ['demo', '--once', '--data', data, '--operations', '100', '--fresh']);
  t.is(await fresh.ended(), 0, fresh.err);
  t.like(fresh.result, { ...sound, acknowledged: 100, acknowledgedBefore: 0 });
});

if (isVerifying)
  test.serial(
    'demo --input: reports the line number and the reason for each invalid line, and continues',
    async (t) => {
      const data = dataFolder(t);
      const lines = Array.from({ length: 3_000 }, (_, index) => `{"id":"${index}","type":"add","value":${index}}`);
      lines[16] = 'what is this?';
      lines[2_000] = '{"type":"div","value":"two"}';
      lines[2_500] = lines[7] as string; // the same operation again
      lines[2_501] = '{"id":"7","type":"sub","value":1}'; // another operation under the same id
      const file = join(data, 'input');
      writeFileSync(file, lines.join('\n'));
      const run = new DemoRun(t, ['demo', '--once', '--data', join(data, 'data'), '--input', file]);
      t.is(await run.ended(), 0, run.err);
      t.like(run.result, { ...sound, acknowledged: 2_997, invalid: 3 });
      t.regex(run.err, /line 17: it is neither a JSON object/);
      t.regex(run.err, /line 2001: value is "two": use a finite number/);
      t.regex(run.err, /line 2502: the id belongs to another operation/);
      const skipped = new Set([16, 2_000, 2_500, 2_501]);
      const sum = lines.reduce((total, _, index) => (skipped.has(index) ? total : total + index), 0);
      t.is(run.result.value, sum);
    },
  );

test.serial('demo --kills: refuses a number of operations', async (t) => {
  const both = new DemoRun(t, ['demo', '--once', '--kills', '2', '--operations', '5']);
  t.is(await both.ended(), 2);
  t.regex(both.err, /--kills 2 cannot be combined with --input or --operations: leave them out/);
});

if (isVerifying) {
  test.serial(
    'demo --kills: kills the leader several times, and measures the time until appends continue',
    async (t) => {
      const run = new DemoRun(t, ['demo', '--once', '--data', dataFolder(t), '--kills', '3', '--fast']);
      t.is(await run.ended(), 0, run.err);
      t.like(run.result, { ...sound, kills: 3, invalid: 0, forgotten: 0 });
      t.is(run.err.match(/SIGKILL to/g)?.length, 3);
      t.is(run.err.match(/appends succeed again at/g)?.length, 3);
      t.true(run.result.leaderlessMs > 0 && run.result.leaderlessMs <= run.result.leaderlessMsMax);
      t.log(`${run.result.leaderlessMs} ms, ${run.result.leaderlessMsMax} ms at most`);
    },
  );

  /** Matches the reported progress once at least 1,000 operations are acknowledged. */
  const thousands = /appending: (\d+,[\d,]+) of /;

  test.serial('demo: keeps all acknowledged operations if all nodes are killed during appends', async (t) => {
    const data = dataFolder(t);
    const first = new DemoRun(t, ['demo', '--data', data, '--operations', '1000000']);
    const [, shown = ''] = await first.says(thousands);
    const before = first.pids;
    for (const pid of before) killHard(pid);
    t.is(await first.ended(), 1);
    t.regex(first.err, /all nodes have ended: start the demonstration again, and it continues from/);

    const second = new DemoRun(t, ['demo', '--data', data, '--operations', '1000000']);
    await second.says(thousands);
    second.process.kill('SIGKILL');
    for (const pid of second.pids) killHard(pid);
    await second.ended();

    const third = new DemoRun(t, ['demo', '--once', '--data', data, '--operations', '500']);
    t.is(await third.ended(), 0, third.err);
    t.like(third.result, { ...sound, acknowledged: 500 });
    t.true(third.result.acknowledgedBefore >= Number(shown.replaceAll(',', '')));
    t.true(third.result.acknowledgedBefore > 1_000);
    t.deepEqual(await survivors([...before, ...second.pids, ...third.pids]), []);
  });

  test.serial('demo: kills no node while another one is down', async (t) => {
    const run = new DemoRun(t, ['demo', '--once', '--data', dataFolder(t), '--input', '-'], {
      // The demonstration kills a node only during appends. So the input contains nothing until n2 is down.
      input: async function* (self) {
        await self.says(/n2 serves/);
        killHard(self.pidOf('n2'));
        await self.says(/n2 ended: SIGKILL/);
        yield 'add 1\n'.repeat(10_000);
      },
    });
    t.is(await run.ended(), 0, run.err);
    t.like(run.result, { ...sound, acknowledged: 10_000 });
    t.regex(run.err, /n2 ended: SIGKILL[\s\S]*n2 is up again[\s\S]*SIGKILL to/);
    t.is(run.err.match(/SIGKILL to/g)?.length, 1);
  });

  test.serial('demo: works in a data directory whose path is too long for a socket', async (t) => {
    const data = join(dataFolder(t), 'x'.repeat(120));
    const run = new DemoRun(t, ['demo', '--once', '--data', data, '--operations', '50']);
    t.is(await run.ended(), 0, run.err);
  });

  test.serial(
    'demo: appends operations from standard input, and verifies the states even without any operations',
    async (t) => {
      const data = dataFolder(t);
      const run = new DemoRun(t, ['demo', '--once', '--data', data, '--input', '-'], {
        input: 'add 2\nnonsense\nmul 21\n',
      });
      t.is(await run.ended(), 0, run.err);
      t.like(run.result, { ...sound, acknowledged: 2, invalid: 1, value: 42 });
      const empty = new DemoRun(t, ['demo', '--once', '--data', data, '--input', '-']);
      t.is(await empty.ended(), 0, empty.err);
      t.like(empty.result, { ...sound, acknowledged: 0, invalid: 0, value: 42 });
    },
  );
}
