// Tests of `append`: the requested rounds, the `leadership` option, retries, and invalid arguments.
import test from 'ava';
import {
  backoff,
  type Codec,
  defineDecoration,
  indefinitely,
  jsonCodec,
  type NoQuorumError,
  never,
  type RetryContext,
} from '../../src/index.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { add, setWindow } from './test-state.ts';

test('append: resolves to a commit with the round, and every call to applied() returns the outcome', async (t) => {
  const cluster = await startedCluster();
  const commit = await cluster.clock.run(cluster.node('a').append(add(5)));
  t.is(commit.round, 1);
  t.is(await cluster.clock.run(commit.applied()), 5);
  t.is(await commit.applied(), 5);
  await cluster.stopAll();
});

test('append: entries that are appended in one turn of the event loop take consecutive rounds, in order', async (t) => {
  const cluster = await startedCluster();
  const entries = Array.from({ length: 50 }, () => add());
  const commits = await cluster.clock.run(Promise.all(entries.map((entry) => cluster.node('a').append(entry))));
  t.deepEqual(
    commits.map(({ round }) => round),
    entries.map((_, index) => index + 1),
  );
  await cluster.level();
  for (const log of cluster.logs())
    t.deepEqual(
      log,
      entries.map(({ id }) => id),
    );
  await cluster.stopAll();
});

test('append: places an entry in one of the requested rounds, or fails with ConvergedError if all of them are committed', async (t) => {
  const cluster = await startedCluster();
  const a = cluster.node('a');
  const commit = await cluster.clock.run(a.append(add(), { round: { from: 7, to: 9 } }));
  t.is(commit.round, 7);
  // The state cannot apply this entry until the rounds before it contain entries, too.
  for (let count = 0; count < 6; count += 1) await cluster.clock.run(a.append(add()));
  await cluster.clock.run(commit.applied());
  t.is(cluster.ledger('a').log.length, 7);
  const late = a.append(add(100), { round: { to: 1 } });
  t.like(await cluster.clock.failure(late), { code: 'PAXAKOS_CONVERGED', effect: 'none', caughtUp: true });
  t.true((await cluster.clock.run(a.append(add(), { round: { from: 2, to: 30 } }))).round >= 8);
  await cluster.stopAll();
});

test('append: refuses invalid rounds, options and entries', async (t) => {
  const cluster = await startedCluster();
  const a = cluster.node('a');
  for (const round of [{ from: 0 }, { from: 3, to: 2 }, { to: 1.5 }, { from: 2 ** 53 }])
    t.like(await cluster.clock.failure(a.append(add(), { round })), { code: 'PAXAKOS_INVALID' });
  const wrong = [{ leadership: 'high' }, { retry: 5 }, { signal: 'stop' }];
  for (const options of wrong)
    t.regex(
      String(await cluster.clock.failure(a.append(add(), options as never))),
      new RegExp(`${Object.keys(options)[0]} is .*: pass `),
    );
  t.regex(String(await cluster.clock.failure(a.append({ type: 'add', value: 1 } as never))), /entry\.id is undefined/);
  t.regex(String(await cluster.clock.failure(a.append({ id: 'x', value: 1 } as never))), /entry\.type is undefined/);
  t.regex(String(await cluster.clock.failure(a.append(undefined as never))), /entry is undefined/);
  t.is(cluster.node('a').committed, 0);
  await cluster.stopAll();
});

test("leadership 'require': if the node does not lead, an append fails, and the node does not bid for leadership", async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const options = { leadership: 'require', retry: never } as const;
  const error = await cluster.clock.failure(cluster.node('b').append(add(), options));
  t.like(error, { code: 'PAXAKOS_LOST', effect: 'none', leader: 'a' });
  t.is(cluster.node('a').status, 'leading');
  t.is(await cluster.append('a', add(), options), 2);
  await cluster.stopAll();
});

test("leadership 'check': an append fails with ConvergedError if other nodes know that its round is committed", async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  const options = { leadership: 'check', retry: never } as const;
  const lost = await cluster.clock.failure(cluster.node('b').append(add(), options));
  t.like(lost, { code: 'PAXAKOS_LOST', effect: 'none', leader: 'a' });
  cluster.network.link('a', 'c').set({ isCut: true });
  await cluster.append('a', add());
  await cluster.clock.pass(100);
  const error = await cluster.clock.failure(cluster.node('c').append(add(), { ...options, round: { from: 2 } }));
  t.like(error, { code: 'PAXAKOS_CONVERGED', effect: 'none' });
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test("leadership 'check': an append fails with NoQuorumError if no majority answers", async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  const options = { leadership: 'check', retry: never } as const;
  const error = await cluster.clock.failure(cluster.node('c').append(add(), options));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.deepEqual(
    (error as NoQuorumError).communicationErrors.map(({ node }) => node),
    ['a', 'b'],
  );
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('never: this retry policy permits only one attempt', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const startedAt = cluster.clock.now;
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry: never }));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.true(cluster.clock.now - startedAt < 4_000);
  await cluster.stopAll();
});

test('backoff: this policy retries an append until elapsedMsMax has passed', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const startedAt = cluster.clock.now;
  const entry = add();
  const error = await cluster.clock.failure(
    cluster.node('a').append(entry, { retry: backoff({ elapsedMsMax: 10_000 }) }),
  );
  t.like(error, { code: 'PAXAKOS_NO_QUORUM' });
  t.true(cluster.clock.now - startedAt > 6_000);
  t.true(cluster.clock.now - startedAt < 14_000);
  cluster.network.heal();
  t.is(await cluster.append('a', add(2)), 2);
  await cluster.stopAll();
});

test('indefinitely: this policy retries an append until its entry is committed, and the entry takes effect once', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const outcome = cluster.node('a').append(add(4), { retry: indefinitely() });
  await cluster.clock.pass(120_000);
  cluster.network.heal();
  t.is(await cluster.clock.run((await cluster.clock.run(outcome)).applied()), 4);
  await cluster.level();
  t.deepEqual(
    cluster.logs().map((log) => log.length),
    [1, 1, 1],
  );
  await cluster.stopAll();
});

test('retry: a custom policy is called after each failed attempt, and decides whether to continue', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const seen: RetryContext[] = [];
  const retry = (context: RetryContext): number | undefined => {
    seen.push(context);
    return seen.length < 3 ? 500 : undefined;
  };
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry }));
  t.is(error, seen[2]?.error);
  t.deepEqual(
    seen.map(({ attempts }) => attempts),
    [1, 2, 3],
  );
  t.true((seen[2]?.elapsedMs ?? 0) >= 2 * 500);
  t.true((seen[0]?.random() ?? 1) < 1);
  await cluster.stopAll();
});

test('H65: retry: if a policy throws or returns an invalid delay, the append ends and the error is reported', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const cause = new Error('policy broke');
  const policies = [
    () => {
      throw cause;
    },
    () => -1,
    () => Number.NaN,
    () => Promise.reject(cause),
  ];
  for (const retry of policies) {
    const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry: retry as never }));
    t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  }
  const reported = cluster.events('a', 'hookError');
  t.deepEqual(
    reported.map(({ hook }) => hook),
    ['retry', 'retry', 'retry', 'retry'],
  );
  t.is(reported[0]?.error, cause);
  cluster.network.heal();
  t.is(await cluster.append('b', add()), 1);
  await cluster.stopAll();
});

test('H62: append: changes to the entry object after the call do not affect the committed entry', async (t) => {
  const cluster = await startedCluster();
  const bytes = new Uint8Array([1, 2, 3]);
  const entry = { id: 'scribbled', type: 'bytes', bytes } as const;
  const appended = cluster.node('a').append(entry);
  bytes.fill(255);
  Object.assign(entry, { id: 'other' });
  const commit = await cluster.clock.run(appended);
  t.is(await cluster.clock.run(commit.applied()), 6);
  await cluster.level();
  t.deepEqual(cluster.logs(), [['scribbled'], ['scribbled'], ['scribbled']]);
  await cluster.stopAll();
});

test('append: rejects with the error that the codec threw, with and without decorations', async (t) => {
  const error = new RangeError('too large');
  const codec: Codec = {
    encode(value) {
      if ((value as { readonly value?: number }).value === 7) throw error;
      return jsonCodec.encode(value);
    },
    decode: (bytes) => jsonCodec.decode(bytes),
  };
  const passing = (name: string) =>
    defineDecoration()({
      name,
      install({ aroundAppend }) {
        aroundAppend((next) => (entry, options) => next(entry, options));
        return {};
      },
    });
  const cluster = new TestCluster({ ids: ['a', 'b'] });
  await cluster.start('a', { codec });
  await cluster.start('b', { codec, build: (builder) => builder.with(passing('inner')).with(passing('outer')) });
  await cluster.clock.until(() => cluster.nodes.every(({ participation }) => participation.type === 'active'));
  for (const id of cluster.ids) {
    t.is(await cluster.clock.failure(cluster.node(id).append(add(7))), error, id);
    await cluster.append(id, add());
  }
  await cluster.level();
  t.is(cluster.ledger('a').log.length, 2);
  await cluster.stopAll();
});

test('P9: concurrent appends succeed with a window of one round, and the window can change while the cluster runs', async (t) => {
  const cluster = await startedCluster({ window: 1 });
  const appendMany = async (count: number): Promise<void> => {
    const all = Array.from({ length: count }, () => cluster.node('a').append(add()));
    await cluster.clock.run(Promise.all(all));
    await cluster.level();
  };
  await appendMany(20);
  await cluster.append('a', setWindow(64));
  await appendMany(200);
  await cluster.append('a', setWindow(1));
  await appendMany(200);
  t.is(await cluster.append('b', add()), 421);
  await cluster.level();
  const [first, ...others] = cluster.logs();
  for (const log of others) t.deepEqual(log, first);
  await cluster.stopAll();
});
