// Goal: a node logs each lasting problem once, with cause and remedy, and prints no warning in normal operation. Method: clusters on a
// virtual clock, with a logger that collects the lines.
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { applyWith, type LogEntry } from '@paxakos/core';
import { heartbeats } from '@paxakos/heartbeats';
import { add, DecoratedCluster, TestClock, TestDisk, testStates } from '@paxakos/testing';
import test from 'ava';
import { type Logger, logging } from '../src/index.ts';
import { ProblemLog } from '../src/problem-log.ts';

function collector() {
  const lines: string[] = [];
  const method = (level: string) => (fields: object, message: string) =>
    lines.push(`${level} ${(fields as { node: string }).node}: ${message}`);
  const logger: Logger = { warn: method('warn'), error: method('error') };
  return { lines, logger, of: (id: string) => lines.filter((line) => line.includes(` ${id}: `)) };
}

function loggedCluster() {
  const { logger, ...rest } = collector();
  const cluster = new DecoratedCluster({ decorate: (builder) => builder.with(heartbeats()).with(logging({ logger })) });
  const disks = new Map(cluster.ids.map((id) => [id, new TestDisk()]));
  const start = (id: string, given: Parameters<typeof cluster.start>[1] = {}) =>
    cluster.start(id, { storage: (disks.get(id) as TestDisk).storage(), ...given });
  const kill = (id: string) => {
    cluster.kill(id);
    disks.get(id)?.crash();
  };
  return { cluster, start, kill, ...rest };
}

test('logging: a start, a rolling restart and a stop print no warning', async (t) => {
  const { cluster, start, lines } = loggedCluster();
  for (const id of cluster.ids) {
    await start(id);
    await cluster.clock.pass(1_500);
  }
  for (const id of cluster.ids) {
    await cluster.append(id, add());
    await cluster.stop(id);
    await cluster.clock.pass(20_000);
    await start(id);
    await cluster.clock.pass(2_000);
  }
  await cluster.clock.pass(120_000);
  await cluster.stopAll();
  t.deepEqual(lines, []);
});

test('logging: names the missing founder within 10 s, rarely repeats that, and reports the founding', async (t) => {
  const { cluster, start, of } = loggedCluster();
  await Promise.all([start('a'), start('b')]);
  await cluster.clock.pass(6_500);
  t.deepEqual(of('a'), [], 'the founders may start a few seconds apart');
  await cluster.clock.pass(1_500);
  t.regex(of('a').join(), /^warn a: the cluster has not formed yet: no message from c\. All founders must run/);
  await cluster.clock.pass(300_000);
  await start('c');
  await cluster.clock.pass(2_000);
  t.deepEqual(of('a').slice(1), ['warn a: all founders have met']);
  await cluster.stopAll();
});

test('logging: both sides say why a founder is refused', async (t) => {
  const { cluster, start, of } = loggedCluster();
  await Promise.all([start('a'), start('b'), start('c', { members: [...cluster.founders, { id: 'd' }] })]);
  await cluster.clock.pass(1_000);
  t.regex(of('a').join(), /peer "c" is refused: .*"d".*same members/);
  t.regex(of('c').join(), /peer "a" is refused: .*same members/);
  await cluster.clock.pass(50_000);
  t.is(of('a').length, 2);
  await cluster.stopAll();
});

test('logging: reports a lost majority within 10 s, its return, and a member that stays down', async (t) => {
  const { cluster, start, kill, of } = loggedCluster();
  await Promise.all(cluster.ids.map((id) => start(id)));
  await cluster.append('a', add());
  await cluster.clock.pass(3_000);
  kill('b');
  kill('c');
  await cluster.clock.pass(10_000);
  t.regex(
    of('a').join(),
    /^warn a: no majority of a, b, c \(2 needed\): no answer from b, c .*Start the missing members/,
  );
  await start('b');
  await cluster.clock.pass(4_000);
  t.deepEqual(of('a').slice(1), ['warn a: a majority of the members answers again']);
  await cluster.clock.pass(80_000);
  t.regex(of('a').slice(2).join(), /^warn a: no answer from c .* no further member may fail/);
  await start('c');
  await cluster.clock.pass(20_000);
  t.deepEqual(of('a').slice(3), ['warn a: all members answer again']);
  await cluster.stopAll();
});

const throwing = {
  ...testStates(),
  create: () =>
    Object.assign(testStates().create(), {
      apply: applyWith<LogEntry<'add'>>({
        add: () => {
          throw new TypeError('no such\nfield');
        },
      }),
    }),
} as never;

test('logging: a discarded state names round, type and remedy, also after a restart', async (t) => {
  const { cluster, start, kill, of } = loggedCluster();
  await Promise.all([start('a'), start('b'), start('c', { state: throwing })]);
  const round = await cluster.append('a', add());
  await cluster.clock.pass(1_000);
  kill('c');
  await start('c', { state: throwing });
  const expected = RegExp(
    `^error c: .* type "add" in round ${round} .*TypeError: no such\\\\nfield.*restart the nodes$`,
  );
  t.deepEqual(
    of('c').map((line) => expected.test(line)),
    [true, true],
  );
  await cluster.stopAll();
});

test('logging: an outdated node says which entry it does not handle', async (t) => {
  const { cluster, start, of } = loggedCluster();
  const state = { ...testStates(), create: () => Object.assign(testStates().create(), { entryTypes: [] }) };
  await Promise.all([start('a'), start('b'), start('c', { state })]);
  await cluster.append('a', add());
  await cluster.clock.pass(1_000);
  t.regex(of('c').join(), /^error c: this node is outdated: .*"add" in round \d+\. .*newer code$/);
  await cluster.stopAll();
});

test('ProblemLog: limits repeats and floods, and says how many lines it left out', async (t) => {
  const { lines, logger } = collector();
  const clock = new TestClock();
  const log = new ProblemLog(logger, clock.view(), 'a');
  for (let at = 0; at < 100; at += 1) log.trouble({ type: 'slow', reason: `the disk is ${at} ms late` });
  t.deepEqual(lines, ['warn a: the disk is 0 ms late']);
  for (let at = 0; at < 1_000; at += 1) log.trouble({ type: 'refused', peer: `x${at}`, reason: 'a stranger' });
  t.is(lines.length, 60);
  log.limited('error', 'an error passes', { code: 'test' });
  await clock.pass(60_000);
  log.trouble({ type: 'slow', reason: 'the disk is late' });
  t.deepEqual(lines.slice(60), [
    'error a: an error passes',
    'warn a: the disk is late (repeated lines left out before this one: 941)',
  ]);
});

test('ProblemLog: a console gets one line, in which the text of a peer stays text', (t) => {
  let text = '';
  const stream = new Writable({
    write(chunk, _, done) {
      text += chunk;
      done();
    },
  });
  const log = new ProblemLog(new Console(stream), new TestClock().view(), 'a%d');
  log.trouble({ type: 'refused', peer: 'c\u001b[2J\n%s', reason: '100 %o' });
  t.regex(text, /^paxakos warn \[a%d\] peer "c\\(u001b|x1b|u\{1b\})\[2J\\n%s" is refused: 100 %o\n$/i);
});

test('logging: refuses a value that is no logger, and survives a logger that throws', (t) => {
  t.throws(() => logging({ logger: 'info' as never }), { code: 'PAXAKOS_INVALID', message: /^logger is "info": pass/ });
  const fail = () => {
    throw new Error('closed');
  };
  t.notThrows(() => new ProblemLog({ warn: fail, error: fail }, new TestClock().view(), 'a').trouble({ type: 'slow' }));
});

for (const roundTripMs of [500, 1_500]) {
  test(`logging: a leader calls round trips of ${roundTripMs} ms a slow network, and no lost majority`, async (t) => {
    const { cluster, start, of } = loggedCluster();
    await Promise.all(cluster.ids.map((id) => start(id)));
    await cluster.append('a', add());
    cluster.network.setAll({ delayMs: roundTripMs / 2 });
    await cluster.clock.pass(90_000);
    const wanted = `warn a: the network is slow: a round trip takes ${roundTripMs / 1_000} s`;
    t.deepEqual(
      of('a').map((line) => line.split('. ')[0]),
      [wanted],
    );
    await cluster.stopAll();
  });
}

for (const [blockMs, times, wanted] of [
  [3_000, 1, /blocked for (2\.\d|3\.0) s\. Move long work/],
  [400, 50, /blocked most of the time, for up to 0\.[34] s at once/],
] as const) {
  test(`logging: names an event loop that is blocked ${times} times for ${blockMs} ms, and the end of that`, async (t) => {
    const { cluster, start, of } = loggedCluster();
    await Promise.all(cluster.ids.map((id) => start(id)));
    await cluster.append('a', add());
    await cluster.clock.pass(5_000);
    for (let count = 0; count < times; count += 1) await cluster.clock.jump(blockMs);
    await cluster.clock.pass(90_000);
    t.regex(of('a')[0] ?? '', wanted);
    t.deepEqual(of('a').slice(1), ['warn a: the event loop is no longer blocked']);
    await cluster.stopAll();
  });
}

test('logging: names a slow disk once', async (t) => {
  const { cluster, start, lines } = loggedCluster();
  const clock = cluster.clock.view();
  const storage = new TestDisk().storage();
  const write = storage.append.bind(storage);
  await Promise.all([start('a'), start('b'), start('c', { storage })]);
  await cluster.append('a', add());
  storage.append = (records) => new Promise((resolve) => clock.after(1_500, () => resolve(write(records))));
  for (let count = 0; count < 40; count += 1) {
    await cluster.append('a', add());
    await cluster.clock.pass(1_000);
  }
  t.deepEqual(lines, [
    'warn c: the disk of this node is slow: a write takes 1.5 s. Append more slowly, or use a faster disk',
  ]);
  await cluster.stopAll();
});

test('ProblemLog: logs 600 equal actions a minute, counts the rest, and keeps room for problems', async (t) => {
  const { lines, logger } = collector();
  const clock = new TestClock();
  const log = new ProblemLog(logger, clock.view(), 'a');
  for (let times = 0; times < 605; times += 1) log.action('warn', 'a retry');
  t.is(lines.length, 600);
  t.true(log.limited('warn', 'a problem', { code: 'warning' }));
  await clock.pass(60_000);
  log.action('warn', 'a retry');
  t.deepEqual(lines.slice(600), ['warn a: a problem', 'warn a: a retry (repeated lines left out before this one: 5)']);
});
