// Goal: queries and appends that overlap share their work, and nothing else. Method: counts, on a virtual clock.
import { defineDecoration, jsonCodec, optional } from '@paxakos/core';
import test from 'ava';
import { type ClientRequest, defineMember } from '../src/index.ts';
import { member, pay, state } from './bank.ts';
import { MemberCluster } from './member-cluster.ts';

const times = <Item>(length: number, item: (at: number) => Item): Item[] => Array.from({ length }, (_, at) => item(at));
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.catch(({ code }: { code: string }) => code);

/** Returns a function that counts how often it was called without a microtask in between. */
function stretches(): { readonly lengths: number[]; count(): void } {
  const lengths: number[] = [];
  let length = 0;
  const end = (): void => {
    lengths.push(length);
    length = 0;
  };
  return { lengths, count: () => void (++length === 1 && queueMicrotask(end)) };
}

test('query: the calls of one turn share a request', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member, {
    features: { clients: { authorize: () => new Promise(() => {}) } },
  });
  const client = await cluster.connect();
  const calls = times(128, (at) => codeOf(client.query('balance', `${at}`)));
  await cluster.clock.pass(10);
  t.like(cluster.node('a'), { clients: { requests: 2 } });
  await cluster.clock.run(client.stop());
  t.deepEqual(new Set(await Promise.all(calls)), new Set(['PAXAKOS_SHUT_DOWN']));
});

test('query: each call of a turn has its own result, error and signal', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(member);
  await cluster.clock.run(cluster.node('a').append(pay('ada', -5)));
  for (const caller of [cluster.node('a'), await cluster.connect()]) {
    const leaving = new AbortController();
    const calls = [
      caller.query('balance', 'ada', { signal: leaving.signal }),
      ...times(2, () => caller.query('statement', { ids: ['ada'] })),
      ...['overdrawn', 'huge', 'mutating', 'missing', 'nothing', 'balance'].map((name) => caller.query(name, 'ada')),
      caller.query('overdrawn', 'bob'),
    ];
    queueMicrotask(() => leaving.abort());
    const [aborted, one, other, ...rest] = await cluster.clock.run(Promise.all(calls.map(codeOf)));
    t.deepEqual([aborted, one, other], ['PAXAKOS_ABORTED', ...times(2, () => [{ id: 'ada', cents: -5 }])]);
    t.not(one, other);
    t.deepEqual(rest, [...times(3, () => 'PAXAKOS_QUERY'), 'PAXAKOS_INVALID', undefined, -5, false]);
  }
});

test('query: a stale call does not lend its state to a linearizable one, and no two share an error', async (t) => {
  const cluster = await new MemberCluster().startAll(member);
  cluster.network.partition(['a', 'b'], ['c']);
  const calls = (['stale', 'linearizable', 'linearizable'] as const).map((consistency) =>
    cluster
      .node('c')
      .query('balance', 'ada', { consistency })
      .catch((error: unknown) => error),
  );
  const [stale, one, other] = await cluster.clock.run(Promise.all(calls));
  t.is(stale, 0);
  t.like(one, { code: 'PAXAKOS_NO_QUORUM' });
  t.deepEqual(one, other);
  t.not(one, other);
});

test('H114: query: a refused call, and one whose verdict never comes, hold no other call back', async (t) => {
  const authorize = ({ argument }: ClientRequest) => (argument === 'eve' ? new Promise(() => {}) : argument === 'ada');
  const cluster = await new MemberCluster(['a']).startAll(member, { features: { clients: { authorize } } });
  const client = await cluster.connect();
  const results: Record<string, unknown> = {};
  for (const id of ['eve', 'bob', 'ada'])
    void codeOf(client.query('balance', id)).then((result) => Object.assign(results, { [id]: result }));
  await cluster.clock.pass(1_000);
  t.deepEqual(results, { bob: 'PAXAKOS_FORBIDDEN', ada: 0 });
});

/** So large that no query has a trial on a copy. */
const large = { entryTypes: ['pay'], apply() {}, freeze: () => 'x'.repeat(200_000) };
const withQuery = (read: (state: unknown, at: number) => unknown) =>
  defineMember({ state: { create: () => large, thaw: () => large }, queries: { read } });

test('query: large results come a few at a time, and each query runs once', async (t) => {
  const runs = stretches();
  const read = (_: unknown, at: number): string => {
    runs.count();
    return `${at}`.padEnd(200_000);
  };
  const cluster = await new MemberCluster(['a']).startAll(withQuery(read));
  for (const caller of [cluster.node('a'), await cluster.connect()]) {
    const results = await cluster.clock.run(Promise.all(times(12, (at) => caller.query('read', at))));
    t.deepEqual(
      results.map(Number),
      times(12, (at) => at),
    );
    // The first query of a member joins no batch.
    t.deepEqual(runs.lengths.splice(0), caller === cluster.node('a') ? [1, 3, 3, 3, 2] : [3, 3, 3, 3]);
  }
});

test('H114: query: the lock of another process gets through between slow queries', async (t) => {
  let runs = 0;
  const cluster = new MemberCluster(['a']);
  const view = cluster.clock.view();
  await cluster.startAll(
    withQuery(() => ++runs),
    { clock: { ...view, now: () => view.now() + runs * 50 } },
  );
  const holder = await cluster.connect();
  await cluster.clock.run(holder.locks.using('report', () => {}));
  for (const caller of [cluster.node('a'), await cluster.connect()]) {
    const before = runs;
    const queries = Promise.all(times(60, (at) => caller.query('read', at)));
    const passed = await cluster.clock.run(holder.locks.using('report', () => runs - before));
    t.true(passed < 10, `${passed} queries came first`);
    t.is(new Set(await cluster.clock.run(queries)).size, 60);
  }
});

test('append: the entries of a client keep their bytes, their order, and a round each', async (t) => {
  let encoded = 0;
  const encode = (value: unknown): Uint8Array => {
    if (Object(value).type === 'pay') encoded += 1;
    return jsonCodec.encode(value);
  };
  const cluster = await new MemberCluster(['a']).startAll(defineMember({ state }), { codec: { ...jsonCodec, encode } });
  const client = await cluster.connect();
  const { round } = await cluster.clock.run(client.append(pay('ada', 0)));
  encoded = 0;
  const commits = await cluster.clock.run(Promise.all(times(50, () => client.append(pay('ada', 1)))));
  const results = await Promise.all(commits.map(async (commit) => [commit.round - round, await commit.applied()]));
  t.deepEqual(
    results,
    times(50, (at) => [at + 1, at + 1]),
  );
  t.is(encoded, 0);
});

test('H114: append: an abort reaches neither an append beside it nor a later one', async (t) => {
  const signals: AbortSignal[] = [];
  const holding = defineDecoration()({
    name: 'holding',
    needs: { clients: optional<{ guard(check: (entry: object, caller: { signal: AbortSignal }) => unknown): void }>() },
    install({ uses, clock }): object {
      uses.clients?.guard((entry, { signal }) => {
        signals.push(signal);
        return new Promise((resolve) => clock.after(1_000, () => resolve(entry)));
      });
      return {};
    },
  });
  const cluster = await new MemberCluster(['a']).startAll(member, { decorations: [holding] });
  const [{ clock }, client] = [cluster, await cluster.connect()];
  const appendAll = (signal: AbortSignal) =>
    Promise.all(
      times(3, (at) =>
        codeOf(client.append(pay('ada', 1), at === 0 ? { signal } : {}).then((commit) => commit.applied())),
      ),
    );
  t.deepEqual(await clock.run(appendAll(new AbortController().signal)), [1, 2, 3]);
  const leaving = new AbortController();
  const second = appendAll(leaving.signal);
  await clock.pass(100);
  leaving.abort();
  t.deepEqual(await clock.run(second), ['PAXAKOS_ABORTED', 4, 5]);
  t.deepEqual(await clock.run(appendAll(new AbortController().signal)), [6, 7, 8]);
  // The two appends behind the aborted one have named it as their predecessor, and so were sent twice.
  t.deepEqual([signals.length, new Set(signals).size], [11, 4]);
});

test('append: what one client says of its fields does not apply to the next append', async (t) => {
  const validate = (fields: unknown) => ({ value: { to: 'ada', cents: Number(Object(fields).cents) } });
  const dropping = defineMember({ state, schemas: { pay: { '~standard': { version: 1, validate } } } });
  const cluster = await new MemberCluster(['a']).startAll(dropping);
  const [defined, plain] = [await cluster.connect(dropping), await cluster.connect()];
  await cluster.clock.run(defined.append(pay('ada', 1)));
  const commit = await cluster.clock.run(plain.append({ ...pay('ada', 1), note: 'dropped' }));
  t.is(Number(await commit.applied()), 2);
});
