// Goal: nodes and clients work while a test fakes the timers, and advancing the timers moves their clock. Method: install the fake timers
// that Jest and Vitest use. The installation test of `scripts` runs both test runners themselves.

import { volatileStorage } from '@paxakos/core/memory';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import { install } from '@sinonjs/fake-timers';
import test, { type ExecutionContext } from 'ava';
import { connect, startNode, startReplica } from '../../src/index.ts';

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const options = { members, locks: true, maps: { config: true }, logger: false } as const;

function fakeTimers(t: ExecutionContext) {
  const timers = ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate'] as const;
  // Jest also fakes `nextTick`, but in a copy of `process`. Here, that would stop the streams of Node.js.
  const clock = install({ now: Date.now(), toFake: [...timers, 'queueMicrotask', 'performance', 'Date'] });
  t.teardown(() => clock.uninstall());
  return clock;
}

test.serial(
  'fake timers: three nodes and a client work over TCP and on disk, although no time is advanced',
  async (t) => {
    const addresses = await Promise.all(members.map(async ({ id }) => `${id}@127.0.0.1:${await freePort()}`));
    const [transport, folder] = [`tcp://${addresses.join()}`, dataFolder(t)];
    const clock = fakeTimers(t);
    const nodes = [];
    for (const { id } of members)
      nodes.push(await startNode({ ...options, id, transport, storage: `${folder}/${id}` }));
    const client = await connect({ members, transport, maps: options.maps });
    await client.locks.using('report', () => client.maps.config.set('limit', 10));
    for (const node of nodes) t.is((await node.maps.config.get('limit'))?.value, 10);
    for (const each of [client, ...nodes]) await each.stop();
    t.is(clock.countTimers(), 0);
  },
);

test.serial(
  'fake timers: advancing them expires a key, and a lock outlasts that unless its node is paused',
  async (t) => {
    const clock = fakeTimers(t);
    const alone = { ...options, id: 'a', members: [{ id: 'a' }], transport: 'memory:advance' };
    await using node = await startNode({ ...alone, locks: { durationMs: 120_000 } });
    const lock = await node.locks.take('report');
    await node.maps.config.set('limit', 10, { ttlMs: 300_000 });
    await clock.tickAsync(150_000);
    t.is((await node.maps.config.get('limit'))?.value, 10);
    await clock.tickAsync(155_000);
    t.is(await node.maps.config.get('limit'), undefined);
    t.true(lock.isHeld);
    clock.tick(120_000);
    t.true(lock.signal.aborted);
  },
);

test.serial('fake timers: a write that an advance overtakes is not reported as slow', async (t) => {
  const clock = fakeTimers(t);
  const storage = volatileStorage();
  await using node = await startNode({ ...options, id: 'a', members: ['a'], transport: 'memory:write', storage });
  await node.maps.config.set('limit', 1);
  const troubles: string[] = [];
  node.on('trouble', ({ trouble }) => troubles.push(trouble.type));
  const append = storage.append.bind(storage);
  const written = new Promise((resolve) => void setTimeout(resolve, 8_000));
  storage.append = (records) => written.then(() => append(records));
  await Promise.all([node.maps.config.set('limit', 2), clock.tickAsync(20_000)]);
  t.deepEqual(troubles, []);
});

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];

const starts = {
  'a replica': async (t: ExecutionContext, logger: object) => [
    await startReplica({ storage: dataFolder(t), schedules: true, maps: options.maps, logger: logger as never }),
  ],
  'three nodes': (_: ExecutionContext, logger: object) =>
    Promise.all(
      members.map(({ id }) =>
        startNode({ ...options, id, transport: 'memory:nightly', schedules: true, logger: logger as never }),
      ),
    ),
};

for (const [name, start] of Object.entries(starts))
  test.serial(`fake timers: the schedules of ${name} run on time, and an advance leaps in between`, async (t) => {
    const clock = fakeTimers(t);
    clock.setSystemTime(Date.parse('2027-01-01T12:00Z'));
    const lines: string[] = [];
    const note = (_: unknown, line: string): void => void lines.push(line);
    const all = await start(t, { error: note, warn: note, info: () => {}, debug: () => {} });
    t.teardown(() => Promise.all(all.map((each) => each.stop())).then(() => {}));
    const [{ locks, maps, schedules }] = all as [(typeof all)[number]];
    const runs: string[] = [];
    const stamp = (what: string): void => void runs.push(`${what} ${new Date().toISOString().slice(8, 16)}`);
    const calls = all.map((each) =>
      each.schedules.run('nightly', '0 3 * * *', () => stamp('nightly'), { missed: 'skip' }),
    );
    const sleep = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, hourMs));
    calls.push(schedules.run('once', new Date('2027-01-02T09:00Z'), () => sleep().then(() => stamp('slept'))));
    const lock = await locks.take('held', { durationMs: 60_000 });
    const waiting = locks.take('held', { waitMs: hourMs }).catch((error) => error.code);
    await maps.config.set('hour', 1, { ttlMs: hourMs });
    await maps.config.set('week', 1, { ttlMs: 7 * dayMs });
    const nextTimerId = (): number => Number(setTimeout(() => {}));
    const firstId = nextTimerId();
    await clock.tickAsync(2 * dayMs + 15 * hourMs);
    t.deepEqual(runs, ['nightly 02T03:00', 'slept 02T10:00', 'nightly 03T03:00', 'nightly 04T03:00']);
    // Without leaps, one node alone sets over a million timers.
    const timers = nextTimerId() - firstId;
    t.true(timers < 50_000, `${timers} timers`);
    t.true(lock.isHeld);
    t.is(await waiting, 'PAXAKOS_LEASE_TIMEOUT');
    const keys = async (): Promise<string[]> => (await maps.config.entries()).map(({ key }) => key);
    t.deepEqual(await keys(), ['week']);
    await lock.release();
    calls.push(schedules.run('minutely', minuteMs, () => stamp('minutely')));
    await clock.tickAsync(2 * minuteMs);
    t.deepEqual(runs.slice(4), ['minutely 04T03:01', 'minutely 04T03:02']);
    t.deepEqual(lines, []);
    await Promise.all([...all.map((each) => each.stop()), ...calls]);
  });

test.serial('fake timers: an advance ends although the majority is gone, and no tick runs', async (t) => {
  const clock = fakeTimers(t);
  const start = ({ id }: { id: string }) => startNode({ ...options, id, transport: 'memory:outage', schedules: true });
  const [a, ...others] = await Promise.all(members.map(start));
  await using node = a as NonNullable<typeof a>;
  let runs = 0;
  void node.schedules.run('hourly', hourMs, () => (runs += 1));
  await clock.tickAsync(hourMs);
  await Promise.all(others.map((other) => other.stop()));
  await clock.tickAsync(3 * hourMs);
  t.is(runs, 1);
});

test.serial(
  'fake timers: if they hide their clock, a node moves only with them, and has the same results',
  async (t) => {
    const realImmediate = setImmediate;
    const clock = fakeTimers(t);
    for (const fake of [setTimeout, clearInterval]) Reflect.deleteProperty(fake, 'clock');
    async function work(): Promise<unknown> {
      await using node = await startNode({
        ...options,
        id: 'a',
        members: ['a'],
        transport: 'memory:hidden',
        schedules: true,
      });
      await node.maps.config.set('brief', 1, { ttlMs: 1_000 });
      await node.locks.using('report', () => node.maps.config.set('limit', 10));
      const at = new Date(Date.now() + 5_000);
      await node.schedules.plan('mail', 'a', { at });
      const ranAt = await new Promise<Date>((resolve) => void node.schedules.handle('mail', () => resolve(new Date())));
      return [ranAt >= at, await node.maps.config.get('brief'), (await node.maps.config.get('limit'))?.value];
    }
    const result = work();
    while (await Promise.race([result.then(() => false), new Promise((resolve) => realImmediate(resolve, true))]))
      await clock.tickAsync(10);
    t.deepEqual(await result, [true, undefined, 10]);
  },
);
