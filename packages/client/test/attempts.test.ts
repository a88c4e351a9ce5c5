// Goal: the append of a client is one call with one encoding. Its member makes one attempt for each request, with the client's bytes.
// Method: a route below `clients` that fails attempts, and a codec that counts.
import { mock } from 'node:test';
import {
  type AnyLogEntry,
  type AppendError,
  DecorationAppendError,
  jsonCodec,
  LostError,
  type NodeOptions,
  OverloadedError,
  PassiveError,
  SessionExpiredError,
  UnacceptableError,
  UpgradeError,
} from '@paxakos/core';
import { MemberBus } from '@paxakos/link/internal/wire';
import test from 'ava';
import { type AddEntry, add, ClientCluster, collect, startedCluster } from './client-cluster.ts';

/** Starts a cluster that a leads, and a client of c. At c, the attempts of the client fail with the errors in `failures`. */
async function failing(
  prepare: (cluster: ClientCluster) => void = () => {},
  options: Pick<NodeOptions<never>, 'codec'> = {},
) {
  const cluster = new ClientCluster();
  const failures: AppendError[] = [];
  const attempts: string[] = [];
  cluster.installBelow = ({ aroundRoute, node }) =>
    aroundRoute((next) => ({
      begin(append, listener) {
        if (append.options?.session !== undefined) attempts.push(node.id);
        const failure = node.id === 'c' ? failures.shift() : undefined;
        if (failure !== undefined) throw failure;
        return next.begin(append, listener);
      },
    }));
  prepare(cluster);
  await cluster.startAll(options);
  const { clock } = cluster;
  await clock.run(cluster.node('a').append(add(0)));
  const client = await cluster.connect('w', 'c', options.codec ? { codec: options.codec } : {});
  cluster.network.setAll({ delayMs: 1 });
  await clock.run(client.append(add(0)));
  attempts.length = 0;
  return { cluster, clock, client, failures, attempts };
}

const lost = (effect: 'none' | 'unknown' = 'none'): LostError => new LostError(effect, undefined);

for (const [what, authorize] of Object.entries({ 'allows everything': undefined, 'asks authorize': () => true }))
  test(`encoding: only the client encodes its entries, if its member ${what}`, async (t) => {
    const encoded: string[] = [];
    const encode = (value: unknown): Uint8Array => {
      const { type } = Object(value) as Partial<AnyLogEntry>;
      if (type !== undefined) encoded.push(type);
      return jsonCodec.encode(value);
    };
    const prepare = (cluster: ClientCluster): void => {
      cluster.clientsOptions = authorize ? { authorize } : {};
    };
    const { cluster, clock, client, failures } = await failing(prepare, { codec: { ...jsonCodec, encode } });
    await clock.run(client.maps.stock.set('k', 0));
    encoded.length = 0;
    failures.push(lost(), lost('unknown'));
    await clock.run(client.append(add(2)));
    await clock.run(Promise.all([client.maps.stock.set('k', 1), client.maps.stock.set('l', 1)]));
    t.deepEqual(encoded, ['add', 'map/batch']);
    t.is(await cluster.sumAt('b'), 2);
  });

test('encoding: the log holds an entry as authorize has left it', async (t) => {
  const { cluster, clock, client } = await failing((each) => {
    each.clientsOptions = { authorize: ({ entry }) => Object.assign(entry ?? {}, { amount: 1 }) !== undefined };
  });
  const before = await cluster.sumAt('b');
  await clock.run(client.append(add(500)));
  t.is(await cluster.sumAt('b'), before + 1);
});

test('encoding: the log holds an entry as a wrapper has left it', async (t) => {
  const { cluster, clock, client } = await failing((each) => {
    each.installBelow = ({ aroundAppend }) =>
      aroundAppend(
        (next) =>
          (entry, ...rest) =>
            next(Object.assign(entry, { amount: 1 }), ...rest),
      );
  });
  const before = await cluster.sumAt('b');
  await clock.run(client.append(add(500)));
  t.is(await cluster.sumAt('b'), before + 1);
});

const setbacks: Readonly<Record<string, () => AppendError>> = {
  'a lost leadership': lost,
  'a lost leadership with an unknown effect': () => lost('unknown'),
  'a leader that does not answer': () => new DecorationAppendError('unknown', new Error('no answer')),
  'a member whose version is not known yet': () => new UpgradeError('add', 2, new Map([['b', undefined]])),
};

for (const [what, errorOf] of Object.entries(setbacks))
  test.serial(`attempts: after ${what}, the client tries again, and keeps its member and its watches`, async (t) => {
    const { cluster, clock, client, failures, attempts } = await failing();
    collect(client.maps.stock.watch('k'));
    await clock.pass(100);
    const send = mock.method(MemberBus.prototype, 'send');
    t.teardown(() => send.mock.restore());
    failures.push(errorOf(), errorOf(), errorOf());
    const startedAt = clock.now;
    const commit = await clock.run(client.append(add(1)));
    t.true(clock.now - startedAt < 100);
    const requests = send.mock.calls.map((call) => call.arguments[1]).filter((message) => 'payload' in message);
    t.deepEqual(
      requests.map(({ type }) => type),
      ['append', 'append', 'append', 'append'],
      'one request for each attempt',
    );
    t.deepEqual([attempts, client.member], [['c', 'c', 'c', 'c'], 'c']);
    t.deepEqual([await commit.applied(), await cluster.sumAt('b')], [1, 1]);
  });

test('attempts: an entry that waits for a majority keeps its round, and gets no second copy', async (t) => {
  const cluster = await startedCluster(7, { flags: { heartbeats: false, ensureLeadership: false } });
  const { clock, network } = cluster;
  const client = await cluster.connect('w', 'a');
  const { round } = await clock.run(client.append(add(0)));
  for (const id of ['b', 'c']) network.cut('w', id);
  for (const id of ['b', 'c']) network.link(id, 'a').set({ delayMs: 7_000 });
  const commit = await clock.run(client.append(add(1)));
  await clock.pass(20_000);
  t.deepEqual([commit.round, cluster.node('a').round], [round + 1, round + 1]);
});

test('attempts: an append ends with the last refusal if the version of a member stays unknown', async (t) => {
  const { cluster, clock, client, failures } = await failing();
  for (const id of ['a', 'b']) cluster.network.cut('w', id);
  failures.push(...Array.from({ length: 1_000 }, () => new UpgradeError('add', 2, new Map([['b', undefined]]))));
  const startedAt = clock.now;
  t.like(await clock.failure(client.append(add(1))), { code: 'PAXAKOS_UPGRADE', effect: 'none' });
  t.true(clock.now - startedAt > 29_000);
});

test('attempts: if all members fail, the client keeps its pace until the call ends', async (t) => {
  const { cluster, clock, client } = await failing((each) => {
    each.installBelow = ({ aroundRoute }) =>
      aroundRoute((next) => ({
        begin(append, listener) {
          if ((append.value as AddEntry | undefined)?.amount === 1) throw lost();
          return next.begin(append, listener);
        },
      }));
  });
  const failures = Promise.allSettled(Array.from({ length: 20 }, () => client.append(add(1))));
  await clock.pass(28_000);
  let moves = 0;
  client.on('memberChange', () => {
    moves += 1;
  });
  for (const failure of await clock.run(failures)) t.like(failure, { reason: { code: 'PAXAKOS_NO_QUORUM' } });
  t.true(moves <= 1, `${moves} moves`);
  await clock.pass(1_000);
  t.is(cluster.clockOf(client).pending, 0);
});

test('attempts: a final failure after a stall ends the append', async (t) => {
  let attempts = 0;
  const { clock, client } = await failing((cluster) => {
    cluster.installBelow = ({ aroundRoute }) =>
      aroundRoute((next) => ({
        begin(append, listener) {
          if ((append.value as AddEntry | undefined)?.amount !== 1) return next.begin(append, listener);
          attempts += 1;
          queueMicrotask(() => {
            listener.onStall(lost('unknown'));
            listener.onFailure(new SessionExpiredError());
          });
          return { cancel: () => {}, drop: () => {} };
        },
      }));
  });
  t.like(await clock.failure(client.append(add(1))), { code: 'PAXAKOS_SESSION_EXPIRED' });
  t.is(attempts, 2, 'one in each of two sessions');
});

test('attempts: the client moves at once if its member is overloaded', async (t) => {
  const { clock, client, failures, attempts } = await failing();
  failures.push(new OverloadedError(0));
  const startedAt = clock.now;
  await clock.run(client.append(add(1)));
  t.true(clock.now - startedAt < 100);
  t.not(client.member, 'c');
  t.deepEqual(attempts, ['c', client.member]);
});

test('attempts: the client pauses between its moves while all members are overloaded', async (t) => {
  let isOverloaded = false;
  let refusals = 0;
  const { clock, client } = await failing((cluster) => {
    cluster.installBelow = ({ aroundRoute }) =>
      aroundRoute((next) => ({
        begin(append, listener) {
          if (!isOverloaded || append.options?.session === undefined) return next.begin(append, listener);
          refusals += 1;
          throw new OverloadedError(0);
        },
      }));
  });
  isOverloaded = true;
  const appended = client.append(add(1));
  await clock.pass(2_000);
  t.true(refusals <= 50, `${refusals} refusals`);
  isOverloaded = false;
  await clock.run(appended, 500);
});

test('attempts: an append fails at once if a member is known to be too old for it', async (t) => {
  const { clock, client, failures, attempts } = await failing();
  failures.push(new UpgradeError('add', 2, new Map([['b', 1]])));
  t.like(await clock.failure(client.append(add(1))), { code: 'PAXAKOS_UPGRADE', effect: 'none' });
  t.deepEqual(attempts, ['c']);
});

for (const effect of ['none', 'unknown'] as const)
  test(`H51: a final failure has the effect '${effect}' if an earlier attempt had it`, async (t) => {
    const { clock, client, failures } = await failing();
    failures.push(lost(effect), lost(), new UnacceptableError(undefined));
    t.like(await clock.failure(client.append(add(1))), { code: 'PAXAKOS_UNACCEPTABLE', effect });
  });

test('attempts: the pauses grow, and an abort ends them and names the last failure', async (t) => {
  const { cluster, clock, failures, attempts } = await failing();
  // Each pause is as long as the policy allows.
  const client = await cluster.connect('v', 'c', { random: () => 0.999_999 });
  for (const id of ['a', 'b']) cluster.network.cut('v', id);
  failures.push(...Array.from({ length: 10_000 }, () => new PassiveError('none')));
  const abort = new AbortController();
  const appending = client.append(add(1), { signal: abort.signal });
  // A request and its answer take 1 ms each.
  for (const [at, pauseMs] of [10, 20, 40, 80, 160, 320, 640, 1_000, 1_000].entries()) {
    await clock.until(() => attempts.length === at + 1);
    const failedAt = clock.now;
    await clock.until(() => attempts.length === at + 2);
    t.is(Math.round(clock.now - failedAt), pauseMs + 2);
  }
  await clock.pass(10);
  abort.abort();
  const error = await clock.failure(appending);
  t.like(error, { code: 'PAXAKOS_ABORTED' });
  t.regex(String(error), /its last attempt failed: on node "c": this node cannot vote/);
  t.is(cluster.clockOf(client).pending, 1, 'only the last check on the member');
  await clock.pass(5_000);
  t.deepEqual([attempts.length, cluster.clockOf(client).pending], [10, 0]);
});

test('attempts: the delegatee function counts the attempts of a client', async (t) => {
  const seen: [number, string | undefined][] = [];
  const { cluster, client } = await failing((each) => {
    each.installFirst = ({ aroundRoute, node }) =>
      aroundRoute((next) => ({
        begin(append, listener) {
          if (node.id === 'b') throw new PassiveError('none');
          return next.begin(append, listener);
        },
      }));
    each.delegationOptions = {
      delegatee: ({ attempts, error }) => {
        seen.push([attempts, error?.code]);
        return attempts < 2 ? 'b' : 'a';
      },
    };
  });
  seen.length = 0;
  for (const amount of [1, 2]) await cluster.clock.run(client.append(add(amount)));
  const once = [
    [0, undefined],
    [1, 'PAXAKOS_PASSIVE'],
    [2, 'PAXAKOS_PASSIVE'],
  ];
  t.deepEqual(seen, [...once, ...once]);
  t.is(await cluster.sumAt('a'), 3);
});

test('attempts: a later append cancels one that the client has given up, and the member frees both', async (t) => {
  const { cluster, clock, client } = await failing((each) => {
    const authorize = ({ entry }: { entry?: object }) =>
      entry && 'amount' in entry && entry.amount === 7 ? new Promise<boolean>(() => {}) : true;
    each.clientsOptions = { authorize };
  });
  const abort = new AbortController();
  const hanging = client.append(add(7), { signal: abort.signal });
  await clock.pass(5);
  abort.abort();
  await clock.failure(hanging);
  const startedAt = clock.now;
  await clock.run(client.append(add(1)));
  t.true(clock.now - startedAt < 20);
  t.is(cluster.node('c').clients.requests, 1);
  await clock.run(client.stop());
  await clock.pass(5);
  t.deepEqual([cluster.node('c').clients.requests, await cluster.sumAt('a')], [0, 1]);
});

test('H53 attempts: a request that is sent again is in doubt only if its member may have forgotten the first copy', async (t) => {
  for (const [isRestarted, effect] of [
    [false, 'none'],
    [true, 'unknown'],
  ] as const) {
    const { cluster, clock, client, failures } = await failing();
    const { network } = cluster;
    for (const id of ['a', 'b']) network.cut('w', id);
    const lossy = network.link('w', 'c');
    lossy.set({ isCut: true });
    const appending = client.append(add(1)).catch((error: unknown) => error);
    await clock.pass(100);
    if (isRestarted) {
      await cluster.stop('c');
      await cluster.start('c');
    }
    failures.push(new UnacceptableError(undefined));
    lossy.set({ isCut: false });
    t.like(await clock.run(appending), { code: 'PAXAKOS_UNACCEPTABLE', effect });
  }
});
