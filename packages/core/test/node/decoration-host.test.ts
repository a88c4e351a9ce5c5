// Tests of `InternalHost`, the object through which a decoration uses its node: events, votes, channels, timers and commits.
// Everything that a decoration starts through its host ends when the node stops.

import test from 'ava';
import { jsonCodec, type VoteSeen } from '../../src/index.ts';
import { defineInternalDecoration, type InternalHost } from '../../src/internal/index.ts';
import { flushMicrotasks } from './test-clock.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add, setMembers } from './test-state.ts';

/** Returns a decoration that only exposes its host. */
function opened(name = 'opened'): { readonly hosts: InternalHost[]; readonly options: StartOptions } {
  const hosts: InternalHost[] = [];
  const decoration = defineInternalDecoration()({
    name,
    install(host) {
      hosts.push(host);
      return {};
    },
  });
  return { hosts, options: { build: (builder) => builder.with(decoration) } };
}

async function withHosts(): Promise<{ cluster: TestCluster; hosts: readonly InternalHost[] }> {
  const cluster = new TestCluster();
  const { hosts, options } = opened();
  await cluster.startAll(options);
  return { cluster, hosts };
}

const hostOf = (hosts: readonly InternalHost[], index: number): InternalHost => {
  const host = hosts[index];
  if (host === undefined) throw new Error(`no decoration was installed at node ${index}`);
  return host;
};

test('host: provides the node, its clock and randomness, and a signal that is aborted when the node stops', async (t) => {
  const { cluster, hosts } = await withHosts();
  const a = hostOf(hosts, 0);
  t.is(a.node.id, 'a');
  t.is(a.clock.now(), cluster.clock.now);
  t.true(a.random() < 1);
  t.false(a.signal.aborted);
  await cluster.stop('a');
  t.true(a.signal.aborted);
  await cluster.stopAll();
});

test("host: provides the node's codec", async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  const { hosts, options } = opened();
  const codec = { ...jsonCodec };
  await cluster.start('a', { ...options, codec });
  t.is(hostOf(hosts, 0).codec, codec);
  await cluster.stopAll();
});

test('sendHeartbeat: the members answer, and learn who leads, without a new entry in the log', async (t) => {
  const { cluster, hosts } = await withHosts();
  const a = hostOf(hosts, 0);
  const votes: VoteSeen[] = [];
  a.onVote((vote) => votes.push(vote));
  a.sendHeartbeat();
  await cluster.append('a', add());
  await cluster.clock.pass(500);
  t.deepEqual(
    votes.filter(({ kind }) => kind === 'support'),
    [],
    'node a did not lead yet when it sent the first heartbeat',
  );
  const seen: unknown[] = [];
  cluster.node('c').on('directive', ({ kind, leader, rounds }) => seen.push([kind, leader, rounds]));
  cluster.network.link('b', 'a').set({ delayMs: 40 });
  const sentAt = cluster.clock.now;
  a.sendHeartbeat();
  a.sendHeartbeat([{ id: 'b' }]);
  await cluster.clock.pass(100);
  t.deepEqual(
    votes.filter(({ kind }) => kind === 'support').map(({ voter, requestedAt }) => [voter, requestedAt]),
    [
      ['c', sentAt],
      ['b', sentAt],
      ['b', sentAt],
    ],
  );
  t.true((a.mandate()?.supportedAt ?? 0) >= sentAt + 40);
  t.deepEqual(seen, [['lead', 'a', { from: 2, to: 1 }]]);
  t.is(cluster.node('a').committed, 1);
  await cluster.stopAll();
});

test('channel: carries bytes only between instances of the same decoration on different nodes', async (t) => {
  const cluster = new TestCluster();
  const { hosts, options } = opened();
  const other = opened('other');
  const heard: string[] = [];
  for (const id of cluster.ids) {
    const build = (builder: Parameters<NonNullable<StartOptions['build']>>[0]) =>
      other.options.build?.(options.build?.(builder) as never) as never;
    await cluster.start(id, { build });
  }
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  for (const [name, all] of Object.entries({ opened: hosts, other: other.hosts }))
    for (const host of all)
      for (const channel of ['news', 'gossip'])
        host
          .channel(channel)
          .onMessage(({ id }, bytes) => heard.push(`${host.node.id} ${name}/${channel} ${id} ${bytes.join()}`));
  const bytes = new Uint8Array([1, 2]);
  hostOf(hosts, 0)
    .channel('news')
    .send([{ id: 'b' }, { id: 'c' }], bytes);
  bytes.fill(9);
  await flushMicrotasks();
  t.deepEqual(heard.sort(), ['b opened/news a 1,2', 'c opened/news a 1,2']);
  await cluster.stopAll();
});

test('H65: reportError: emits a hookError event that names the decoration and the hook', async (t) => {
  const { cluster, hosts } = await withHosts();
  const error = new Error('option broke');
  const { reportError } = hostOf(hosts, 1);
  reportError('intervalMs', error);
  t.deepEqual(cluster.events('b', 'hookError'), [{ type: 'hookError', hook: 'opened: intervalMs', error }]);
  await cluster.stopAll();
});

test('H65: a listener for channel messages or votes is reported if it throws or rejects', async (t) => {
  const { cluster, hosts } = await withHosts();
  const cause = new Error('listener broke');
  const b = hostOf(hosts, 1);
  b.channel('news').onMessage(() => {
    throw cause;
  });
  b.channel('news').onMessage((async () => {
    throw cause;
  }) as never);
  hostOf(hosts, 0).onVote(() => {
    throw cause;
  });
  hostOf(hosts, 0).onVote((async () => {
    throw cause;
  }) as never);
  hostOf(hosts, 0)
    .channel('news')
    .send([{ id: 'b' }], new Uint8Array(1));
  await flushMicrotasks();
  t.deepEqual(
    cluster.events('b', 'hookError').map(({ hook, error }) => [hook, error]),
    [
      ['channel opened/news', cause],
      ['channel opened/news', cause],
    ],
  );
  t.is(await cluster.append('a', add()), 1);
  t.true(cluster.events('a', 'hookError').every(({ hook }) => hook === 'opened: onVote'));
  t.true(cluster.events('a', 'hookError').length >= 4);
  await cluster.stopAll();
});

test('poll: calls the function after startup and after each returned delay, until it returns undefined', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  const at: number[] = [];
  let release = (): void => {};
  let status: string | undefined;
  const polling = defineInternalDecoration()({
    name: 'polling',
    install({ node, poll, clock }) {
      poll(async () => {
        status ??= node.status;
        at.push(clock.now());
        if (at.length === 3)
          await new Promise<void>((resolve) => {
            release = resolve;
          });
        return at.length < 5 ? 100 : undefined;
      });
      t.deepEqual(at, [], 'poll must not call the function during the installation');
      return {};
    },
  });
  await cluster.start('a', { build: (builder) => builder.with(polling) });
  await cluster.clock.pass(1_000);
  t.deepEqual(at, [0, 100, 200]);
  t.is(status, 'following');
  release();
  await cluster.clock.pass(1_000);
  t.deepEqual(at, [0, 100, 200, 1_100, 1_200]);
  t.is(cluster.pending('a'), 0);
  await cluster.stopAll();
});

test('dueTimer: fires at the current due time, even if that time has changed, and ends when the node stops', async (t) => {
  const { cluster, hosts } = await withHosts();
  const { clock, dueTimer } = hostOf(hosts, 0);
  const began = clock.now();
  const at: number[] = [];
  let dueAt = began + 500;
  const timer = dueTimer(
    () => dueAt,
    () => {
      at.push(clock.now() - began);
      dueAt = at.length < 3 ? clock.now() + 300 : Number.POSITIVE_INFINITY;
    },
  );
  await cluster.clock.pass(1_000);
  t.deepEqual(at, [], 'the timer must not fire before arm() is called');
  dueAt = began + 1_400;
  timer.arm();
  t.is(timer.armedFor, began + 1_400);
  dueAt = began + 1_200;
  timer.armSoon();
  await cluster.clock.pass(100);
  t.is(timer.armedFor, began + 1_200);
  dueAt = began + 1_250;
  await cluster.clock.pass(900);
  t.deepEqual(at, [1_250, 1_550, 1_850]);
  t.is(timer.armedFor, Number.POSITIVE_INFINITY);
  dueAt = clock.now() + 100;
  timer.arm();
  await cluster.stopAll();
  await cluster.clock.pass(1_000);
  t.is(at.length, 3);
});

const cause = new Error('it broke');
const failingLoops: Readonly<Record<string, (host: InternalHost, call: () => number) => void>> = {
  'poll: a function that throws': ({ poll }, call) => poll(call),
  'poll: a function that rejects': ({ poll }, call) => poll(async () => call()),
  'dueTimer: a failing onDue': ({ clock, dueTimer }, call) => {
    let dueAt = clock.now();
    const onDue = (): void => {
      timer.arm();
      dueAt = clock.now() + call();
    };
    const timer = dueTimer(() => dueAt, onDue);
    timer.armSoon();
  },
};

for (const [title, start] of Object.entries(failingLoops))
  test(`H65: ${title} is reported, and is called again after a backoff that ends with a success`, async (t) => {
    const { cluster, hosts } = await withHosts();
    const host = hostOf(hosts, 0);
    const codes = async () => (await cluster.clock.run(cluster.node('a').health())).details.map(({ code }) => code);
    const times: number[] = [];
    start(host, () => {
      times.push(host.clock.now());
      if (times.length <= 7 || times.length === 9) throw cause;
      return times.length === 8 ? 50 : 1e6;
    });
    await cluster.clock.pass(10_000);
    t.deepEqual(await codes(), ['loopEnded']);
    await cluster.clock.pass(100_000);
    t.deepEqual(
      times.slice(1).map((time, at) => time - (times[at] as number)),
      [1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000, 50, 1_000],
    );
    t.deepEqual(await codes(), []);
    t.deepEqual(
      cluster.events('a', 'hookError').map(({ hook, error }) => [hook, error]),
      Array(8).fill([`opened: ${title.split(':')[0]}`, cause]),
    );
    await cluster.stopAll();
  });

test('H65: dueTimer: a failing dueAt is not called again during its backoff, and a stop ends the backoff', async (t) => {
  const { cluster, hosts } = await withHosts();
  let calls = 0;
  const broken = (): number => {
    calls += 1;
    throw cause;
  };
  const timer = hostOf(hosts, 0).dueTimer(broken, () => {});
  timer.arm();
  timer.arm();
  await cluster.clock.pass(900);
  t.is(calls, 1);
  await cluster.clock.pass(200);
  t.is(calls, 2);
  await cluster.clock.run(cluster.node('a').stop());
  t.is(cluster.pending('a'), 0);
  await cluster.stopAll();
});

test('H65: poll: reports an invalid delay, and does not spin', async (t) => {
  const { cluster, hosts } = await withHosts();
  hostOf(hosts, 0).poll(() => Number.NaN);
  await cluster.clock.pass(900);
  t.like(cluster.events('a', 'hookError'), [{ hook: 'opened: poll', error: { code: 'PAXAKOS_INVALID' } }]);
  t.is(cluster.events('a', 'hookError').length, 1);
  await cluster.stopAll();
});

test('H64: poll: ends when the node stops, even during a call', async (t) => {
  const { cluster, hosts } = await withHosts();
  const a = hostOf(hosts, 0);
  let calls = 0;
  let release = (): void => {};
  a.poll(() => {
    calls += 1;
    return 10;
  });
  a.poll(async () => {
    calls += 1;
    await new Promise<void>((resolve) => {
      release = resolve;
    });
    return 10;
  });
  await cluster.clock.pass(15);
  const before = calls;
  await cluster.clock.run(cluster.node('a').stop());
  t.is(cluster.pending('a'), 0);
  release();
  a.poll(() => {
    calls += 1;
    return 10;
  });
  await cluster.clock.pass(1_000);
  t.is(calls, before);
  t.is(cluster.pending('a'), 0);
  await cluster.stopAll();
});

test('eject: discards the state with a reason, even from within an apply event', async (t) => {
  const { cluster, hosts } = await withHosts();
  hostOf(hosts, 2).onEvent('apply', ({ round }) => {
    if (round === 2) void hostOf(hosts, 2).eject('round 2 smelled');
  });
  await cluster.append('a', add());
  await cluster.append('a', add());
  await cluster.append('a', add());
  await cluster.clock.until(() => cluster.node('c').status === 'disoriented');
  t.deepEqual(cluster.events('c', 'eject'), [{ type: 'eject', reason: 'round 2 smelled', round: 2 }]);
  t.is(cluster.ledger('c').log.length, 2);
  await cluster.stopAll();
});

test('appendNoop: appends a system entry that the state never sees', async (t) => {
  const { cluster, hosts } = await withHosts();
  const commit = await cluster.clock.run(hostOf(hosts, 0).appendNoop());
  t.is(commit.round, 1);
  t.is(await cluster.clock.run(commit.applied()), undefined);
  const refused = hostOf(hosts, 1).appendNoop({ leadership: 'require', retry: () => undefined });
  t.like(await cluster.clock.failure(refused), { code: 'PAXAKOS_LOST' });
  await cluster.level();
  t.deepEqual(cluster.logs(), [[], [], []]);
  await cluster.stopAll();
});

test('aroundVoter: asks the last decoration first, and skips decorations that lack the hook', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  const asked: string[] = [];
  const layer = (name: string, passes: boolean) =>
    defineInternalDecoration()({
      name,
      install({ aroundVoter }) {
        aroundVoter((next) =>
          passes
            ? {
                contemplateProposal(proposal) {
                  asked.push(name);
                  return next.contemplateProposal(proposal);
                },
              }
            : {
                contemplateCandidate(candidacy) {
                  asked.push(`${name} candidate`);
                  return next.contemplateCandidate(candidacy);
                },
                contemplateProposal: () => {
                  asked.push(name);
                  return { vote: 'nay', data: name };
                },
              },
        );
        return {};
      },
    });
  const voter = {
    contemplateCandidate: () => {
      asked.push('application candidate');
      return { vote: 'yea' } as const;
    },
    contemplateProposal: () => {
      asked.push('application');
      return { vote: 'yea' } as const;
    },
    observeCommit: () => {},
  };
  await cluster.start('a', { voter, build: (builder) => builder.with(layer('low', false)).with(layer('top', true)) });
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  t.like(await cluster.clock.failure(cluster.node('a').append(add())), { code: 'PAXAKOS_UNACCEPTABLE', data: 'low' });
  t.deepEqual(asked, ['low candidate', 'application candidate', 'top', 'low']);
  await cluster.stopAll();
});

test('openRounds and mandate: return the open rounds, their clusters and the current leadership', async (t) => {
  const cluster = new TestCluster({ window: 4 });
  const { hosts, options } = opened();
  await cluster.start('a', options);
  const a = hostOf(hosts, 0);
  t.deepEqual(a.openRounds(), { from: 1, to: 0, committed: 0, clusters: [] });
  t.is(a.mandate(), undefined);
  for (const id of ['b', 'c']) await cluster.start(id, options);
  await cluster.append('a', add());
  t.is(a.mandate()?.number.node, 'a');
  t.is(a.mandate()?.holdsThrough, 5);
  t.like(a.openRounds(), { from: 2, to: 5, committed: 1 });
  const members = (): readonly (readonly string[])[] =>
    a.openRounds().clusters.map((each) => each.members.map(({ id }) => id));
  t.deepEqual(members(), [['a', 'b', 'c']]);
  await cluster.append('a', setMembers('a', 'b'));
  await cluster.clock.until(() => a.openRounds().from === 6);
  t.deepEqual(members(), [['a', 'b']], 'no-ops have used up the rounds before the change');
  t.is(a.openRounds().clusters[0]?.incarnations.get('b'), cluster.node('b').incarnation);
  await cluster.level('a', 'b');
  await cluster.append('b', add());
  t.is(hostOf(hosts, 1).mandate()?.number.node, 'b');
  t.is(hostOf(hosts, 1).mandate()?.inheritedThrough, 5, 'node a has filled the rounds before the change with no-ops');
  t.is(a.mandate(), undefined, 'node a has promised the number of b, so it no longer leads');
  await cluster.stop('b');
  t.is(hostOf(hosts, 1).mandate(), undefined);
  await cluster.stopAll();
});

test('an append made while a decoration is being installed waits until the node has started', async (t) => {
  const cluster = new TestCluster({ ids: ['a'], disks: true });
  const committed: number[] = [];
  const eager = defineInternalDecoration()({
    name: 'eager',
    install({ appendNoop }) {
      void appendNoop().then(({ round }) => committed.push(round));
      return new Promise<object>((resolve) => setImmediate(() => resolve({})));
    },
  });
  for (let life = 1; life <= 2; life += 1) {
    await cluster.start('a', { build: (builder) => builder.with(eager) });
    await cluster.clock.until(() => committed.length === life);
    t.is(cluster.events('a', 'init')[0]?.round, life === 1 ? 0 : 2);
    t.is(await cluster.append('a', add()), life);
    await cluster.stop('a');
  }
  t.deepEqual(committed, [1, 3]);
});
