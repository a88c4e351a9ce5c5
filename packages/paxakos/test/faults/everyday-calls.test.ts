// Goal: everyday calls keep their word under traffic and with careless input, at each entrance. Method: one real cluster of two replicas and a
// node, with a client. The members of the replicas run on threads, so they go on while this thread is blocked.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '@paxakos/servers';
import { collect, until } from '@paxakos/testing';
import test from 'ava';
import { connect, type Replica, startNode, startReplica } from '../../src/index.ts';
import { keyvStore, sessionStore } from '../../src/stores.ts';

type Entrance = Pick<
  Replica<{ sessions: unknown; cache: unknown; config: unknown }>,
  'maps' | 'locks' | 'elections' | 'schedules' | 'stop'
>;

const names = ['startReplica', 'startNode', 'connect'] as const;
const folder = mkdtempSync(join(tmpdir(), 'paxakos-everyday-'));
const patient = { timeoutMs: 600_000 };
const maps = { sessions: true, cache: true, config: true } as const;
/** Each line of the logs, with its fields as pino would write them. */
const logged: string[] = [];
const log = (fields: object, line: string): void => void logged.push(`${line} ${JSON.stringify(fields)}`);
let entrances: Record<(typeof names)[number], Entrance>;
let other: Entrance;
let cluster: { readonly members: string[]; readonly transport: string };

test.before(async () => {
  const members = ['a', 'b', 'c'];
  const addresses: string[] = [];
  for (const id of members) addresses.push(`${id}@127.0.0.1:${await freePort()}`);
  cluster = { members, transport: `tcp://${addresses.join(',')}` };
  const common = { ...cluster, maps, schedules: true, logger: { warn: log, error: log } } as const;
  const [a, b, c] = await Promise.all([
    startReplica({ ...common, id: 'a', storage: join(folder, 'a') }),
    startReplica({ ...common, id: 'b', storage: join(folder, 'b') }),
    startNode({ ...common, id: 'c', elections: true, storage: join(folder, 'c') }),
  ]);
  entrances = { startReplica: a, startNode: c as never, connect: await connect(common) };
  other = b;
  await other.maps.config.set('ready', true);
});

test.after.always(async () => {
  for (const each of [entrances.connect, entrances.startNode, entrances.startReplica, other]) await each.stop();
  rmSync(folder, { recursive: true });
});

/** Calls `step` again and again until `work` has ended. */
async function during<Result>(work: Promise<Result>, step: (count: number) => Promise<unknown>): Promise<Result> {
  let isOver = false;
  const repeat = async (): Promise<void> => {
    for (let count = 1; !isOver; count += 1) await step(count);
  };
  const [result] = await Promise.all([work.finally(() => (isOver = true)), repeat()]);
  return result;
}

for (const name of names) {
  test.serial(`${name}: sessionStore.clear ends the sessions that another process touches meanwhile`, async (t) => {
    const [store, busy] = [
      sessionStore(entrances[name].maps.sessions, patient),
      sessionStore(other.maps.sessions, patient),
    ];
    const set = promisify<string, object, unknown>(busy.set.bind(busy));
    const touch = promisify<string, object, unknown>(busy.touch.bind(busy));
    const ids = Array.from({ length: 3_100 }, (_, at) => `${1_000 + at}`);
    const visit = (count: number) => ({ cookie: { maxAge: 3_600_000 + 2_000 * count } });
    await Promise.all(ids.map((id) => set(id, visit(0))));
    const touchSome = (count: number) => Promise.all(ids.slice(-20).map((id) => touch(id, visit(count))));
    await during(promisify(store.clear.bind(store))(), touchSome);
    t.is(await promisify(busy.length.bind(busy))(), 0);
  });

  test.serial(`${name}: keyvStore.delete ends although another process keeps setting the key`, async (t) => {
    const { cache } = entrances[name].maps;
    const busy = keyvStore(other.maps.cache, patient);
    let overwrites = 0;
    const get: typeof cache.get = async (...args) => {
      const item = await cache.get(...args);
      if (++overwrites <= 20) await busy.set('hot', overwrites);
      return item;
    };
    await busy.set('hot', 0);
    const overtaken = new Proxy(cache, {
      get: (_, call) => (call === 'get' ? get : Reflect.get(cache, call).bind(cache)),
    });
    t.true(await keyvStore(overtaken, patient).delete('hot'));
    t.is(overwrites, 1);
    t.is(await busy.get('hot'), undefined);
  });
}

test.serial(
  'each entrance: a watch of one key survives 5,500 other changes while its process is blocked',
  async (t) => {
    const ending = new AbortController();
    t.teardown(() => ending.abort());
    await other.maps.config.set('watched', 0);
    for (const name of names) await entrances[name].maps.config.get('watched');
    const watches = names.map((name) =>
      collect(entrances[name].maps.config.watch('watched', { signal: ending.signal })),
    );
    await until('the watches have begun', () => watches.every(({ items }) => items.length === 1));
    const writer = `
    const { connect } = await import(${JSON.stringify(new URL('../../src/index.js', import.meta.url))});
    const client = await connect({ ...${JSON.stringify(cluster)}, maps: { config: true }, logger: false });
    const fill = (name, length) => Promise.all(Array.from({ length }, (_, at) => client.maps.config.set(name + at, at)));
    await fill('before', 500);
    await client.maps.config.set('watched', 1);
    await fill('after', 5_000);
    await client.stop();`;
    execFileSync(process.execPath, ['--input-type=module', '--eval', writer]);
    for (const [at, { items, end }] of watches.entries()) {
      const ended = await Promise.race([
        end,
        until('the change arrives', () => ending.signal.aborted || items.length === 2),
      ]);
      t.deepEqual([ended, items.map(({ value }) => value)], [undefined, [0, 1]], names[at]);
    }
  },
);

for (const name of names) {
  test.serial(`${name}: a lock that is named twice is taken once`, async (t) => {
    const { locks } = entrances[name];
    const holders = await locks.using(['a', 'b', 'a'], async (lock) => {
      t.deepEqual(lock.names, ['a', 'b']);
      t.deepEqual(await locks.using(['b', 'c', 'c', 'b'], ({ names }) => names, { reentrant: true }), ['b', 'c']);
      return other.locks.holdersOf('a');
    });
    t.is(holders.length, 1);
    await using cart = await locks.take(Array.from({ length: 200 }, (_, at) => `item/${at % 64}`));
    t.is(cart.names.length, 64);
  });

  test.serial(`${name}: a refusal of a lock names the call and its own cause`, async (t) => {
    const { locks, elections } = entrances[name];
    const many = Array.from({ length: 65 }, (_, at) => `${at}`);
    for (const [given, options, problem] of [
      [[], {}, ': name is an empty list: pass at least one name'],
      [[1, 2], {}, ': name[0] is 1: pass a string of 1 to 1,024 characters'],
      [['a', 'a', ''], {}, ': name[2] is "": pass a string of 1 to 1,024 characters'],
      [['a', ['b']], {}, ': name[1] is an array: pass a string of 1 to 1,024 characters'],
      [['x'.repeat(1_025)], {}, ': name[0] has 1025 characters: pass a string of 1 to 1,024 characters'],
      [many, {}, ': name has 65 different names: pass at most 64, or use a coarser lock'],
      [undefined, {}, ': name is undefined: pass a string of 1 to 1,024 characters, or an array of such strings'],
      ['a', { limit: 0 }, '.limit is 0: pass an integer of 1 or more'],
    ] as const) {
      const refusal = (call: string) => ({ code: 'PAXAKOS_INVALID', message: call + problem });
      const calls = async (): Promise<void> => {
        await t.throwsAsync(locks.take(given as never, options), refusal('take'));
        await t.throwsAsync(locks.using(given as never, t.fail as never, options), refusal('using'));
      };
      await calls();
      await locks.using('outer', calls);
    }
    await t.throwsAsync(elections.run('e', t.fail as never, { durationMs: -1 }), { message: /^run\.durationMs is -1/ });
  });
}

for (const name of names)
  test.serial(
    `${name}: a failed job shows the status and the error of a response, its key, and no token`,
    async (t) => {
      const { schedules } = entrances[name];
      const ending = new AbortController();
      const headers = { authorization: 'Bearer hunter2' };
      const response = {
        status: 402,
        error: 'card declined',
        accessToken: 'hunter2',
        config: { headers },
        data: 'hunter2',
      };
      const options = { failed: 'retry', attemptsMax: 2, backoffMs: 1, signal: ending.signal } as const;
      const handling = schedules.handle(name, () => Promise.reject(response), options);
      const linesOf = (): string[] => logged.filter((line) => line.startsWith(`the handler of the jobs "${name}"`));
      await Promise.all(['ada', 'bob'].map((key) => schedules.plan(name, key)));
      await until('both jobs are given up', () => linesOf().filter((line) => line.includes('gives up')).length === 2);
      ending.abort();
      await handling;
      const text = '{ status: 402, error: "card declined", … }';
      t.like(await schedules.jobs(name), [{ error: text }, { error: text }]);
      for (const key of ['ada', 'bob'])
        for (const sequel of ['is retried, with attempt 2 of 2', 'is not retried, because attempt 2 was its last one'])
          t.true(
            linesOf().some(
              (line) => line.includes(`has thrown (${text}`) && line.includes(`The job "${key}" ${sequel}`),
            ),
            linesOf().join('\n'),
          );
      t.regex(linesOf().join('\n'), /"err":\{"status":402,"error":"card declined"\}/);
      t.notRegex(logged.join('\n'), /hunter2|\[object/);
    },
  );
