// Goal: a failing function, an ended loop and a misspelt flag are visible at each entrance, unless the program has asked for silence.
// Method: single members on a virtual clock, with a console that collects its lines.

import { connect as connectPlain } from '@paxakos/client';
import { createNode, flagsFromEnvironment } from '@paxakos/core';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { add, printed, TestClock, testStates } from '@paxakos/testing';
import test from 'ava';
import { MemberCluster } from './member-cluster.ts';

const thrower = (text: string) => (): never => {
  throw new Error(text);
};

const audit = (install: (host: InternalHost) => unknown = () => {}, name = 'audit') =>
  defineInternalDecoration()({
    name,
    install(host): object {
      install(host);
      return {};
    },
  });

async function bare(decoration = audit(), more: object = {}) {
  const clock = new TestClock();
  const transport = memoryNetwork({ clock: clock.view() }).transport('a');
  const options = { id: 'a', members: ['a'], state: testStates(), storage: volatileStorage(), transport };
  const builder = createNode({ ...options, clock: clock.view(), ...more });
  return { clock, node: await clock.run(builder.with(decoration as never).start()) };
}

const loops = {
  poll: (host: InternalHost) => host.poll(async () => thrower('boom')()),
  dueTimer: (host: InternalHost) => host.dueTimer(() => 5, thrower('boom')).arm(),
};

test.serial('createNode: prints an unheard error of a listener once a minute, as text with its stack', async (t) => {
  const lines = printed(t);
  const { clock, node } = await bare();
  node.on('apply', thrower('100%s\n    at forged'));
  for (let count = 0; count < 50; count += 1) await clock.run(node.append(add()));
  await clock.pass(60_000);
  t.is(lines.length, 1);
  t.regex(
    lines[0] ?? '',
    /^paxakos error \[a\] on\('apply'\) has failed: Error: 100%s\\n {4}at forged\. .*\n +at .*unheard-errors/,
  );
  await clock.run(node.append(add()));
  await clock.pass(10);
  t.regex(lines[1] ?? '', /left out before this one: 49\)/);
  await clock.run(node.stop());
});

test.serial('createNode: prints at most ten hooks a minute, also those of the installation', async (t) => {
  const lines = printed(t);
  const report = (host: InternalHost) => Array.from({ length: 99 }, (_, at) => host.reportError(`hook${at}`, at));
  const { clock, node } = await bare(audit(report));
  t.is(lines.length, 10);
  await clock.run(node.stop());
});

test.serial('createNode: prints a hookError only if no listener takes it', async (t) => {
  const lines = printed(t);
  const { clock, node } = await bare();
  node.on('apply', thrower('first'));
  const off = node.on('hookError', () => {});
  node.on('hookError', thrower('second'));
  await (await clock.run(node.append(add()))).applied();
  t.deepEqual(lines, []);
  off();
  await (await clock.run(node.append(add()))).applied();
  t.regex(lines.join('\n'), /Error: first.*on\('hookError'\) has failed: Error: second/s);
  await clock.run(node.stop());
});

test.serial('createNode: prints why freeze fails, but not that the stop has ended a poll', async (t) => {
  const lines = printed(t);
  const create = () => ({ apply() {}, freeze: thrower('too warm') });
  const waiting = audit(({ poll, signal }) =>
    poll(() => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))),
  );
  const { clock, node } = await bare(waiting, { state: { create, thaw: create } });
  await clock.run(node.append(add()));
  await clock.run(node.stop());
  t.is(lines.length, 1);
  t.regex(lines[0] ?? '', /state\.freeze has failed: the state could not be frozen\. Cause: Error: too warm/);
});

for (const [name, install] of Object.entries(loops)) {
  test.serial(`createNode: prints the error of a ${name}, and health names that loop`, async (t) => {
    const lines = printed(t);
    const { clock, node } = await bare(audit(install));
    await clock.pass(1_000);
    t.regex(lines.join(), new RegExp(`audit: ${name} has failed: Error: boom`));
    const health = await clock.run(node.health());
    t.like(health, { isHealthy: true, details: [{ code: 'loopEnded' }] });
    t.regex(health.problems.join(), new RegExp(`is tried again: audit: ${name}$`));
    await clock.run(node.stop());
  });

  test.serial(
    `startNode, connect: a failing ${name} is in the log and in health, and not on the console`,
    async (t) => {
      const lines = printed(t);
      const cluster = await new MemberCluster(['a']).startAll(undefined, { decorations: [audit(install)] });
      const client = await cluster.connect();
      await cluster.clock.pass(20_000);
      for (const each of [cluster.node('a'), client])
        t.like(await cluster.clock.run<object>(each.health()), { isHealthy: true, details: [{ code: 'loopEnded' }] });
      t.regex(cluster.warnings.join('\n'), /Error: boom.*is tried again: audit/s);
      await cluster.clock.run(client.stop());
      await cluster.stop('a');
      t.deepEqual(lines, []);
    },
  );
}

test.serial('startNode, connect: logger: false prints nothing', async (t) => {
  const lines = printed(t);
  for (const flags of [{ masterLeases: false }, { logging: false }]) {
    const decorations = [audit(loops.poll), audit((host) => host.reportError('early', 1), 'early')];
    const cluster = await new MemberCluster(['a']).startAll(undefined, { decorations, flags, logger: false });
    const client = await cluster.connect(undefined, 'w', { logger: false });
    client.on('statusChange', thrower('boom'));
    await cluster.clock.run(client.stop());
    await cluster.stop('a');
  }
  t.deepEqual(lines, []);
});

test.serial('connect of @paxakos/client: prints the error of a listener unless another one takes it', async (t) => {
  const lines = printed(t);
  const cluster = await new MemberCluster(['a']).startAll(undefined);
  const { clock, network } = cluster;
  for (const id of ['unheard', 'heard']) {
    const options = { id, members: [{ id: 'a' }], clock: clock.view(), transport: network.transport(id) };
    const client = await clock.run(connectPlain(options));
    client.on('statusChange', thrower('boom'));
    if (id === 'heard') client.on('hookError', () => {});
    await clock.run(client.stop());
  }
  await cluster.stop('a');
  t.is(lines.length, 1);
  t.regex(lines[0] ?? '', /^paxakos error \[unheard\] on\('statusChange'\) has failed: Error: boom/);
});

test.serial('createNode: warns of a flag that no decoration has, and names the known ones', async (t) => {
  const lines = printed(t);
  const misspelt = [{ PAXAKOS_FLAG_AUDTI: 'off' }, { PAXAKOS_FLAGS: 'audit=on,audti=on' }].map(flagsFromEnvironment);
  // Metrics listen in this way, and only count.
  const counting = audit((host) => host.onEvent('trouble', () => {}));
  for (const flags of [...misspelt, { audti: false }, { AUDIT: false }, {}]) {
    const { clock, node } = await bare(counting, { flags });
    await clock.run(node.stop());
  }
  t.is(lines.length, 3);
  for (const line of lines) t.regex(line, /^paxakos warn \[a\] no decoration .* "audti".*, use audit$/);
});

test('startNode: does not warn of a flag for a built-in decoration that is absent', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(undefined, { flags: { masterLeases: false, admin: false } });
  await cluster.stop('a');
  t.deepEqual(cluster.warnings, []);
});

for (const isAlone of [false, true])
  test(`startNode: a removed member says so after a restart, ${isAlone ? 'without' : 'with'} the others`, async (t) => {
    const cluster = await new MemberCluster().startAll(undefined);
    await cluster.clock.run(cluster.node('a').members.remove('c'));
    await cluster.clock.pass(1_000);
    for (const id of isAlone ? ['c', 'b', 'a'] : ['c']) await cluster.stop(id);
    cluster.warnings.length = 0;
    // A transport such as TCP reports the peers that it cannot reach.
    const lost = audit((host) => isAlone && host.reportTrouble({ type: 'disconnected', peer: 'a', reason: 'closed' }));
    await cluster.start('c', undefined, { decorations: [lost] });
    await cluster.clock.pass(90_000);
    const { problems } = await cluster.clock.run(cluster.node('c').health());
    t.regex(problems[0] ?? '', /^this node was removed/);
    t.true(cluster.warnings.length > 0);
    for (const line of cluster.warnings) t.regex(line, /was removed.*\. Stop it, or call members\.add/);
    for (const id of isAlone ? ['c'] : ['c', 'b', 'a']) await cluster.stop(id);
  });

test('startNode: a poll that appends goes on after an outage of 36 s, and its problem ends', async (t) => {
  let count = 0;
  const appending = audit(({ appendNoop, poll }) =>
    poll(async () => {
      await appendNoop();
      count += 1;
      return 1_000;
    }),
  );
  const cluster = await new MemberCluster().startAll(undefined);
  await cluster.restart('a', undefined, { decorations: [appending] });
  cluster.network.cut('a');
  await cluster.clock.pass(36_000);
  t.regex(cluster.warnings.join('\n'), /audit: poll has failed: no majority/);
  cluster.network.heal();
  count = 0;
  await cluster.clock.pass(20_000);
  t.true(count > 5);
  t.deepEqual((await cluster.clock.run(cluster.node('a').health())).problems, []);
});
