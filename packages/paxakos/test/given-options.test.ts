// Goal: no call takes a date, a duration or a signal for empty options, and each date can be a value of Temporal. Method: each call on a node and
// on a client, on a virtual clock.

import { runInNewContext } from 'node:vm';
import { admin } from '@paxakos/admin';
import { maps } from '@paxakos/coordination';
import { indefinitely } from '@paxakos/core';
import { connectTransport as connectWith } from '@paxakos/core/connect';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { natsTransport } from '@paxakos/transport-nats';
import { redisTransport } from '@paxakos/transport-redis';
import { zmqTransport } from '@paxakos/transport-zmq';
import '@paxakos/schedules';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { MemberCluster, type Untyped } from './member-cluster.ts';

const features = { schedules: true, elections: true, presence: true };
const nextWeek = Temporal.Instant.fromEpochMilliseconds(1_800_600_000_000);
const mistakes = [nextWeek, Temporal.Duration.from({ hours: 1 }), new AbortController().signal, new Date(), new Map()];
const none = (): void => {};

async function startCaller(entrance: string) {
  const create = () => ({ entryTypes: ['add'], apply: none, freeze: () => 0 });
  const member = defineMember({ state: { create, thaw: create }, maps: { map: true }, queries: { one: () => 1 } });
  const cluster = await new MemberCluster(['a']).startAll(member, features);
  const caller: Untyped =
    entrance === 'node' ? cluster.node('a') : await cluster.connect(member, 'x', { schedules: true });
  return { clock: cluster.clock, caller };
}

/** The arguments of each call before its options. */
const argumentsOf: Record<string, Record<string, unknown[]>> = {
  '': {
    append: [{ id: 'e', type: 'add' }],
    query: ['one', 0],
    watch: ['one', 0],
    health: [],
    read: [none],
    session: [],
    events: [],
    takeSnapshot: [],
    setConcurrency: [1],
  },
  members: { add: ['b'], remove: ['b'], replace: ['b', 'c'], promote: ['b'], setAddress: ['a', undefined] },
  maps: { transaction: [none], getLimits: [], setLimits: [{ keysMax: 100_000 }] },
  'maps.map': {
    get: ['k'],
    getMany: [['k']],
    getExpiry: ['k'],
    getOldest: [1],
    getClusterTime: [],
    getLimits: [],
    getSharedLimits: [],
    setLimits: [{ keysMax: 9 }],
    entries: [],
    watchEntries: [],
    set: ['k', 1],
    increment: ['k', 1],
    delete: ['k'],
    watch: ['k'],
  },
  locks: { take: ['k'], using: ['k', none], holdersOf: ['k'], list: [], watch: ['k'], revoke: ['k'] },
  elections: { run: ['k', none], leaderOf: ['k'], watch: ['k'] },
  presence: { join: ['k', 1], list: ['k'], watch: ['k'] },
  schedules: {
    run: ['k', '@yearly', none],
    list: [],
    history: ['k'],
    remove: ['k'],
    trigger: ['k'],
    pause: ['k'],
    resume: ['k'],
    plan: ['k', 'k'],
    cancel: ['k', 'k'],
    handle: ['k', none],
    retry: ['k', 'k'],
    runNow: ['k', 'k'],
    job: ['k', 'k'],
    jobs: ['k'],
    jobKinds: [],
    pauseKind: ['k'],
    resumeKind: ['k'],
  },
};

for (const entrance of ['node', 'client']) {
  test(`${entrance}: each call refuses options that are no plain object`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const inTransaction = (fn: (map: Untyped, jobs: Untyped) => unknown) =>
      caller.maps.transaction(({ map }: Untyped, jobs: Untyped) => fn(map, jobs));
    const calls: Record<string, (options: unknown) => Untyped> = {
      'transaction set': (options) => inTransaction((map) => map.set('k', 1, options)),
      'transaction delete': (options) => inTransaction((map) => map.delete('k', options)),
      'transaction entries': (options) => inTransaction((map) => map.entries(options)),
      'transaction plan': (options) => inTransaction((_, { plan }) => plan('k', 'k', options)),
    };
    for (const [path, methods] of Object.entries(argumentsOf)) {
      const api = path.split('.').reduce((owner, name) => (name === '' ? owner : owner[name]), caller);
      for (const [name, given] of Object.entries(methods))
        if (entrance === 'node' || typeof api?.[name] === 'function')
          calls[`${path}.${name}`] = (options) => api[name](...given, options);
    }
    const accepted = new Set<string>();
    for (const [name, call] of Object.entries(calls))
      for (const mistake of mistakes) {
        let message = '';
        (async () => {
          const result = await call(mistake);
          await result?.next?.();
        })().catch((error) => (message = `${error.code} ${error.message}`));
        await clock.pass(100);
        if (!/^PAXAKOS_INVALID .*plain object/.test(message)) accepted.add(name);
      }
    t.deepEqual([...accepted], []);
  });

  test(`${entrance}: options may be frozen, lack a prototype, or come from another realm or a class`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    class Lifetime {
      get ttlMs(): number {
        return 60_000;
      }
    }
    const lifetime = { ttlMs: 60_000 };
    const timed = [
      Object.freeze({ ...lifetime }),
      Object.assign(Object.create(null), lifetime),
      runInNewContext('({ ttlMs: 60000 })'),
      new Lifetime(),
      Object.create(lifetime),
    ];
    for (const [at, options] of timed.entries()) {
      await clock.run(caller.maps.map.set(`${at}`, 1, options));
      t.truthy((await clock.run<Untyped>(caller.maps.map.getExpiry(`${at}`))).expiresInMs);
    }
    for (const options of [Object.freeze({}), Object.create(null), runInNewContext('({})'), new AbortController()])
      t.like(await clock.run(caller.maps.map.get('0', options)), { value: 1 });
  });

  test(`${entrance}: plan and run take an Instant or a ZonedDateTime for a Date`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const { schedules, maps } = caller;
    for (const [key, at] of Object.entries({ instant: nextWeek, zoned: nextWeek.toZonedDateTimeISO('Asia/Tokyo') })) {
      await clock.run(schedules.plan('direct', key, { at }));
      await clock.run(maps.transaction((_: Untyped, { plan }: Untyped) => plan('joint', key, { at })));
      for (const kind of ['direct', 'joint'])
        t.like(await clock.run(schedules.job(kind, key)), { at: '2027-01-22T06:40:00.000Z' });
      void schedules.run(key, at, none);
    }
    await clock.pass(1_000);
    const expected = { nextAt: '2027-01-22T06:40:00.000Z' };
    t.like(await clock.run(schedules.list()), [expected, expected]);
    const withoutZone = Temporal.PlainDateTime.from('2030-01-01T12:00');
    for (const call of [schedules.plan('k', 'k', { at: withoutZone }), schedules.run('k', withoutZone, none)].map(
      (each) => each.catch((error: unknown) => error),
    ))
      t.like(await clock.run(call), { code: 'PAXAKOS_INVALID' });
  });
}

test('each factory refuses options that are no plain object', async (t) => {
  const connectTransport = (options: Untyped) => connectWith('memory://bus', options);
  const factories = [
    admin,
    maps,
    indefinitely,
    memoryNetwork,
    volatileStorage,
    connectTransport,
    natsTransport,
    redisTransport,
    zmqTransport,
  ];
  for (const factory of factories as ((options: Untyped) => unknown)[])
    await t.throwsAsync(async () => factory(nextWeek), {
      code: 'PAXAKOS_INVALID',
      message: /Temporal.Instant.*plain object/,
    });
});
