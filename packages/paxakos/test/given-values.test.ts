// Goal: a call stores the value that it was given, or refuses it, and each stated size fits. Method: each call on a node and on a client, on a
// virtual clock.
import '@paxakos/schedules';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { MemberCluster, type Untyped } from './member-cluster.ts';

const KiB = 1024;
const MiB = KiB * KiB;
const invalid = { code: 'PAXAKOS_INVALID' };
const slowly = { '~standard': { version: 1, vendor: 'test', validate: async (value: unknown) => ({ value }) } };
const options = { schedules: true, elections: true, presence: true, jobs: { slow: slowly, plain: true } };
const entry = (value?: unknown) => ({ id: crypto.randomUUID(), type: 'echo', value });

async function startCaller(entrance: string) {
  const create = () => ({ entryTypes: ['echo'], apply: ({ value }: Untyped) => value?.length, freeze: () => 0 });
  const member = defineMember({
    state: { create, thaw: create },
    maps: { plain: true, slow: slowly as Untyped },
    queries: {
      bytes: (_, length: number) => new Uint8Array(length).fill(7),
      text: (_, length: number) => 'x'.repeat(length),
      length: (_, given: string | Uint8Array) => given.length,
    },
  });
  const cluster = await new MemberCluster(['a']).startAll(member, options);
  const caller: Untyped =
    entrance === 'node'
      ? cluster.node('a')
      : await cluster.connect(member, 'x', { schedules: true, jobs: options.jobs });
  return { clock: cluster.clock, caller };
}

for (const entrance of ['node', 'client']) {
  test(`H136: ${entrance}: set and plan store the value of their moment, although a schema is asynchronous`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const bytes = new Uint8Array(1);
    const list = Array.from({ length: 150_000 }, () => 0);
    const calls = [1, 2, 3].flatMap((number) => {
      bytes[0] = number;
      list[0] = number;
      return [
        caller.maps.slow.set(`bytes ${number}`, bytes),
        caller.maps.slow.set(`list ${number}`, list),
        caller.schedules.plan('slow', `${number}`, { data: list }),
        // This kind has no schema, but waits for the plan before it.
        caller.schedules.plan('plain', `${number}`, { data: list }),
      ];
    });
    await clock.run(Promise.all(calls));
    const values = await clock.run<Untyped[]>(caller.maps.slow.entries({ prefix: '' }));
    t.deepEqual(
      values.map(({ value }) => value[0]),
      [1, 2, 3, 1, 2, 3],
    );
    for (const kind of ['slow', 'plain'])
      for (const number of [1, 2, 3])
        t.is((await clock.run<Untyped>(caller.schedules.job(kind, `${number}`))).data[0], number, kind);
  });

  test(`H136: ${entrance}: a plan of a job's own run stores the data of its moment`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const at = new Date('8000-01-01');
    let isDone = false;
    await clock.run(caller.schedules.plan('plain', 'k'));
    void caller.schedules.handle('plain', async () => {
      const data = [1];
      // The second plan meets a conflict, and so writes again later.
      const plans = [1, 2].map(() => caller.schedules.plan('plain', 'k', { at, data }));
      data[0] = 2;
      await Promise.all(plans);
      isDone = true;
    });
    await clock.until(() => isDone);
    t.like(await clock.run(caller.schedules.job('plain', 'k')), { data: [1] });
  });

  test(`H136: ${entrance}: raw JSON is refused, like a bigint`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const value = { id: JSON.rawJSON('1234567890123456789') };
    const calls = {
      set: () => caller.maps.plain.set('k', value),
      'set with a schema': () => caller.maps.slow.set('k', value),
      transaction: () => caller.maps.transaction(({ plain }: Untyped) => plain.set('k', value)),
      plan: () => caller.schedules.plan('plain', 'k', { data: value }),
      'plan in a transaction': () =>
        caller.maps.transaction((_: Untyped, { plan }: Untyped) => plan('plain', 'k', { data: value })),
      append: () => caller.append(entry(value)),
      query: () => caller.query('length', value),
      lock: () => caller.locks.take('k', { value }),
      presence: () => caller.presence.join('k', value),
    };
    const accepted: string[] = [];
    for (const [name, call] of Object.entries(calls))
      if ((await clock.run<Untyped>(call().catch((error: unknown) => error)))?.code !== invalid.code)
        accepted.push(name);
    t.deepEqual(accepted, []);
    t.like(await clock.failure(caller.elections.run('k', () => {}, { value })), invalid);
  });

  test(`${entrance}: bytes and text of each stated size fit`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    for (const name of ['bytes', 'text']) {
      const of = (length: number) => (name === 'text' ? 'x'.repeat(length) : new Uint8Array(length).fill(7));
      for (const length of [800_000, MiB]) t.deepEqual(await clock.run(caller.query(name, length)), of(length));
      t.deepEqual((await clock.run<Untyped>(caller.watch(name, MiB).next())).value, of(MiB));
      t.like(await clock.failure(caller.query(name, MiB + 2 * KiB)), { code: 'PAXAKOS_QUERY' });
      t.is(await clock.run(caller.query('length', of(63 * KiB))), 63 * KiB);
      t.regex(((await clock.failure(caller.query('length', of(64 * KiB)))) as Error).message, /up to 63 KiB/);
      await clock.run(caller.maps.plain.set('k', of(1_023 * KiB)));
      t.like(await clock.run(caller.maps.plain.get('k')), { value: of(1_023 * KiB) });
      t.regex(((await clock.failure(caller.maps.plain.set('k', of(MiB)))) as Error).message, /up to 1,023 KiB/);
      const commit = await clock.run<Untyped>(caller.append(entry(of(16 * MiB - KiB))));
      t.is(await clock.run(commit.applied()), 16 * MiB - KiB);
    }
  });

  test(`H132: ${entrance}: open calls are refused once they hold too many bytes, until they have ended`, async (t) => {
    const { clock, caller } = await startCaller(entrance);
    const text = 'x'.repeat(1_000_000);
    const calls = {
      set: () => caller.maps.plain.set('k', text),
      'set with a schema': () => caller.maps.slow.set('k', text),
      transaction: () => caller.maps.transaction(({ plain }: Untyped) => plain.set('k', text)),
      plan: () => caller.schedules.plan('slow', 'k', { data: text }),
      append: () => caller.append(entry(text)),
      query: () => caller.query('length', text.slice(0, 62_500)),
    };
    for (const [name, call] of Object.entries(calls)) {
      const length = name === 'query' ? 4_000 : 250;
      const results = await clock.run(Promise.allSettled(Array.from({ length }, call)));
      const refusals = results.filter((result) => result.status === 'rejected');
      for (const { reason } of refusals) t.like(reason, { code: 'PAXAKOS_OVERLOADED', effect: 'none' }, name);
      t.true(refusals.length > 0.4 * length, name);
      t.true(
        results.slice(0, 0.25 * length).every(({ status }) => status === 'fulfilled'),
        name,
      );
      await clock.run(call());
    }
  });
}
