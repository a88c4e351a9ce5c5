// Goal: a member definition behaves alike through `startNode`, `connect` and `startReplica`. Method: each case runs against each entrance,
// with real sockets, directories and threads. `docs/guides/own-state.md` lists the differences.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import type { MemberClient } from '../../src/client/connect.ts';
import { connect, type QueryError, startNode, startReplica } from '../../src/index.ts';
import { fee, member, pay } from '../bank.ts';

type Entrance = Pick<MemberClient<typeof member>, 'query' | 'watch' | 'maps' | 'locks' | 'schedules' | 'presence'> & {
  append(entry: ReturnType<typeof pay>): Promise<{ applied(): Promise<number> }>;
  on(type: 'trouble', listener: (event: { trouble: { reason?: string | undefined } }) => void): () => void;
  stop(): Promise<unknown>;
};

const folder = mkdtempSync(join(tmpdir(), 'paxakos-entrances-'));
const running: Entrance[] = [];
const common = { schedules: true, logger: false } as const;

async function node(transport: string): Promise<Entrance> {
  const started = await startNode({
    ...common,
    member,
    presence: true,
    id: 'a',
    members: ['a'],
    transport,
    storage: false,
  });
  running.push(started);
  return started;
}

const starts: Readonly<Record<string, (name: string) => Promise<Entrance>>> = {
  startNode: (name) => node(`memory:entrances-${name}`),
  async connect() {
    const transport = `tcp://a@127.0.0.1:${await freePort()}`;
    await node(transport);
    return await connect({ ...common, member, members: ['a'], transport });
  },
  startReplica: (name) =>
    startReplica<typeof member>({
      ...common,
      member: new URL('../bank.js', import.meta.url),
      storage: join(folder, name),
    }),
};

test.after.always(async () => {
  for (const each of running.reverse()) await each.stop();
  rmSync(folder, { recursive: true });
});

const failureOf = async (t: ExecutionContext, call: Promise<unknown>): Promise<QueryError> =>
  (await t.throwsAsync(call, { code: 'PAXAKOS_QUERY' })) as QueryError;

/** Each case has accounts of its own, so the cases of an entrance share one member. */
const cases: Readonly<Record<string, (t: ExecutionContext, it: Entrance) => Promise<void>>> = {
  async 'an append has its outcome, and the next query sees it'(t, it) {
    t.is(await (await it.append(pay('ada', 5))).applied(), 5);
    for (const cents of [10, 15, 20]) {
      await it.append(pay('ada', 5));
      t.is(await it.query('balance', 'ada'), cents);
    }
    t.is(await it.query('balance', 'ada', { consistency: 'stale' }), 20);
    t.deepEqual(await it.query('statement', { ids: ['ada'] }), [{ id: 'ada', cents: 20 }]);
    t.is(await it.query('nothing'), undefined);
  },

  async 'the member refuses an entry that its schema or its state does not accept'(t, it) {
    await t.throwsAsync(it.append(pay('bob', 0.5)), { code: 'PAXAKOS_INVALID', message: /refused by its schema/ });
    await t.throwsAsync(it.append(fee('bob') as never), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
    t.is(await it.query('balance', 'bob'), 0);
  },

  async 'a faulty query harms only its caller'(t, it) {
    await it.append(pay('cy', -1));
    const thrown = await failureOf(t, it.query('overdrawn', 'cy'));
    t.like(thrown, {
      query: 'overdrawn',
      reason: 'thrown',
      message: 'the query "overdrawn" has thrown: cy is overdrawn',
    });
    t.like(thrown.cause, { name: 'RangeError', code: 'OVERDRAWN' });
    for (const [name, message] of [
      ['promising', /returns a promise/],
      ['unstorable', /the codec cannot encode/],
      ['huge', /up to 1 MiB/],
    ] as const) {
      const error = await failureOf(t, it.query(name));
      t.is(error.reason, 'result');
      t.regex(error.message, message);
    }
    for (const id of ['cy', 'other']) t.like(await failureOf(t, it.query('mutating', id)), { reason: 'mutation' });
    t.is(await it.query('balance', 'cy'), -1);
  },

  async 'a wrong call is refused'(t, it) {
    const query = it.query.bind(it) as (...given: unknown[]) => Promise<unknown>;
    for (const [given, message] of [
      [['balanse', 'ada'], /"balanse" does not exist on the member: .*its queries are: balance,/],
      [['constructor'], /does not exist/],
      [[undefined], /^query: name/],
      [['balance', 'x'.repeat(2 ** 16)], /up to 63 KiB/],
      [['balance', () => {}], /only data can be encoded/],
      [['balance', 'ada', 'bob'], /takes one argument/],
      [['balance', 'ada', { consistency: 'lease' }], /^query\.consistency/],
      [['balance', 'ada', { timeoutMs: 1 }], /timeoutMs/],
    ] as const)
      await t.throwsAsync(query(...given), { code: 'PAXAKOS_INVALID', message });
    await t.throwsAsync(it.query('balance', 'ada', { signal: AbortSignal.abort() }), { code: 'PAXAKOS_ABORTED' });
    await t.throwsAsync(it.watch('balanse' as 'nothing').next(), { code: 'PAXAKOS_INVALID' });
  },

  async 'a watch yields each different result, and the latest to a slow reader'(t, it) {
    const ending = new AbortController();
    const watch = it.watch('balance', 'dee', { signal: ending.signal });
    t.is((await watch.next()).value, 0);
    const next = watch.next();
    for (const entry of [pay('dee', 0), pay('else', 1), pay('dee', 1)]) await it.append(entry);
    t.is((await next).value, 1);
    for (let times = 0; times < 5; times += 1) await (await it.append(pay('dee', 1))).applied();
    t.is((await watch.next()).value, 6);
    const last = watch.next();
    ending.abort();
    t.true((await last).done);
  },

  async 'a watch throws once its query does'(t, it) {
    const watch = it.watch('overdrawn', 'eve');
    t.is((await watch.next()).value, false);
    const failing = failureOf(t, watch.next());
    await it.append(pay('eve', -1));
    t.is((await failing).reason, 'thrown');
  },

  async 'a transaction with an aborted signal has no effect, and an append inside one throws'(t, it) {
    const aborted = it.maps.transaction(({ config }) => config.set('aborted', 1), { signal: AbortSignal.abort() });
    t.like(await t.throwsAsync(aborted), { code: 'PAXAKOS_ABORTED', effect: 'none' });
    await t.throwsAsync(
      it.maps.transaction(() => void it.append(pay('fay', 1))),
      { message: /^append was called in a transaction/ },
    );
    await t.throwsAsync(
      it.maps.transaction(() => void it.schedules.pause('none')),
      { message: /^schedules\.pause was called in a transaction/ },
    );
  },

  async 'the maps of the definition check their values, beside locks, presence and schedules'(t, it) {
    await t.throwsAsync(it.maps.config.set('limit', 'ten' as never), { code: 'PAXAKOS_INVALID' });
    await it.locks.using('limit', () => it.maps.config.set('limit', 10));
    t.is((await it.maps.config.get('limit'))?.value, 10);
    t.deepEqual([await it.presence.list('workers'), await it.schedules.list()], [[], []]);
  },
};

for (const [name, start] of Object.entries(starts)) {
  let shared: Promise<Entrance> | undefined;
  const startShared = async (): Promise<Entrance> => {
    const it = await start('shared');
    running.push(it);
    return it;
  };
  for (const [title, run] of Object.entries(cases))
    test(`${name}: ${title}`, async (t) => {
      shared ??= startShared();
      await run(t, await shared);
    });

  test(`${name}: a stop ends a watch, and refuses later queries`, async (t) => {
    const it = await start('stopped');
    const watch = it.watch('balance', 'ada');
    await watch.next();
    const next = watch.next();
    await it.stop();
    t.true((await next).done);
    await t.throwsAsync(it.query('balance', 'ada'), {
      code: name === 'startNode' ? 'PAXAKOS_STOPPED' : 'PAXAKOS_SHUT_DOWN',
    });
  });
}
