// Goal: `health()` and the errors of appends say what is wrong, with names and times.
import test from 'ava';
import { type AppendError, type Health, overTransport, type RetryPolicy, type Transport } from '../../src/index.ts';
import { type StartOptions, startedCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const healthOf = (cluster: TestCluster, id: string): Promise<Health> => cluster.clock.run(cluster.node(id).health());

test('health: a cluster with a majority is healthy, and names the member that does not answer', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  const from = cluster.clock.now;
  t.like(await healthOf(cluster, 'b'), { isHealthy: true, problems: [], hasQuorum: true, leader: 'a', lagRounds: 0 });
  t.true(cluster.clock.now - from < 250, 'the check ends once all members have answered');
  cluster.kill('c');
  await cluster.clock.pass(3_000);
  const { isHealthy, members } = await healthOf(cluster, 'b');
  t.true(isHealthy);
  t.like(members, [
    { id: 'a', hasAnswered: true },
    { id: 'c', hasAnswered: false, silentMs: 3_250 },
  ]);
  await cluster.stopAll();
});

test('health: a leader whose peers have died reports that it has no quorum, and since when', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await healthOf(cluster, 'a');
  cluster.kill('b');
  cluster.kill('c');
  t.like(await healthOf(cluster, 'a'), { isHealthy: false, hasQuorum: false });
  await cluster.clock.pass(3_700);
  t.deepEqual((await healthOf(cluster, 'a')).problems, [
    'no majority of a, b, c (2 needed): no answer from b, c for 4.2 s',
  ]);
  const error = (await cluster.clock.failure(cluster.node('a').append(add()))) as AppendError;
  t.regex(error.message, /^no majority of a, b, c \(2 needed\): no answer from b, c for 3\d\.\d s$/);
  t.like((await healthOf(cluster, 'a')).lastErrors, [{ code: 'PAXAKOS_NO_QUORUM' }]);
  await cluster.stopAll();
});

test('health: a member that has lost its disk does not count towards the quorum', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  cluster.kill('b');
  await cluster.restart('c');
  await cluster.clock.pass(5_000);
  t.false((await healthOf(cluster, 'a')).hasQuorum);
  await cluster.stopAll();
});

test('H116 health: members without their disks are no fault of the network, and the errors name the remedy', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  cluster.kill('b');
  await cluster.restart('c');
  await cluster.clock.pass(10_000);
  // The return of b would be enough.
  t.regex(
    (await healthOf(cluster, 'a')).problems.join(),
    /^no majority [^;]*: no answer from b for .*; not counted: c$/,
  );
  await cluster.restart('b');
  await cluster.clock.pass(10_000);
  const cause = /^b, c run on copies or on new directories.*"paxakos force-active".* on 1 of them/;
  for (const id of ['a', 'b']) {
    const { details } = await healthOf(cluster, id);
    t.like(details, [{ code: 'noVotes' }, { code: 'noMajority' }]);
    t.regex(`${details[0]?.message} ${details[0]?.remedy}`, cause);
    t.notRegex(JSON.stringify(details), /no answer|network/);
    t.regex(((await cluster.clock.failure(cluster.node(id).append(add()))) as AppendError).message, cause);
  }
  await cluster.stopAll();
});

test('health: names the missing founders, and works after the node has stopped', async (t) => {
  const cluster = new TestCluster();
  const a = await cluster.start('a');
  t.like(await healthOf(cluster, 'a'), {
    isFounded: false,
    problems: ['the cluster has not formed yet: no message from b, c'],
  });
  await cluster.stopAll();
  t.like(await a.health(), { isHealthy: false, status: 'stopped' });
  await t.throwsAsync(a.health({ waitMs: -1 }), { code: 'PAXAKOS_INVALID' });
});

test('health: reports a majority that abstains', async (t) => {
  const cluster = await startedCluster(
    {},
    { voter: { contemplateCandidate: () => ({ vote: 'abstain', data: 'no' }) } },
  );
  await cluster.clock.failure(cluster.node('a').append(add()));
  const { hasQuorum, problems } = await healthOf(cluster, 'a');
  t.true(hasQuorum);
  t.regex(problems.join(), /abstained: /);
  await cluster.stopAll();
});

test('append: an aborted append says what it waited for', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  cluster.network.partition(['a'], ['b'], ['c']);
  const controller = new AbortController();
  const errors = ['a', 'b'].map((id) =>
    cluster
      .node(id)
      .append(add(), { signal: controller.signal })
      .then(() => '', String),
  );
  await cluster.clock.pass(100);
  controller.abort();
  const [leader, follower] = await cluster.clock.run(Promise.all(errors));
  t.regex(String(leader), /while it waited for a majority of a, b, c to accept its entry/);
  t.regex(String(follower), /while it waited for a majority of a, b, c to elect this node/);
  await cluster.stopAll();
});

test('append: the stack of an error shows the caller', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const placeOrder = async (): Promise<void> => {
    await cluster.node('a').append(add());
  };
  t.regex(((await cluster.clock.failure(placeOrder())) as Error).stack ?? '', /at async placeOrder .*health\.test/);
  await cluster.stopAll();
});

test('health: names a member that is down, and says how many more may fail', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b', 'c', 'd', 'e'] });
  cluster.kill('e');
  await cluster.clock.pass(1_000);
  t.regex((await healthOf(cluster, 'a')).problems.join(), /^no answer from e for [\d.]+ s, so only 1 more may fail$/);
  cluster.kill('d');
  await cluster.clock.pass(1_000);
  const health = await healthOf(cluster, 'a');
  t.like(health, { isHealthy: true, hasQuorum: true, details: [{ code: 'memberDown' }] });
  t.regex(health.problems.join(), /^no answer from d, e for [\d.]+ s, so no further member may fail$/);
  await cluster.stopAll();
});

const renamed = (cluster: TestCluster): Transport => {
  const inner = cluster.network.transport('c');
  return {
    frameBytesMax: inner.frameBytesMax,
    open: (self, deliver) => inner.open(self, deliver, 'paxakos'),
    send: (to, frame) => inner.send(to, frame),
    close: () => inner.close(),
  };
};

const misconfigured: Record<string, [(cluster: TestCluster) => StartOptions, RegExp]> = {
  'other members': [
    () => ({ members: ['a', 'b', 'c', 'd'].map((id) => ({ id })) }),
    /c is refused: .*"d".*same members/,
  ],
  'members without its own id': [() => ({ members: [{ id: 'a' }, { id: 'b' }] }), /c is refused: .*add its own id/],
  'another cluster name': [
    (cluster) => ({ cluster: 'other', transport: renamed(cluster) }),
    /c is refused: .*"other", and not "paxakos"/,
  ],
};

for (const [title, [optionsOf, cause]] of Object.entries(misconfigured))
  test(`health: gives the cause if a founder has ${title}`, async (t) => {
    const cluster = new TestCluster();
    await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', optionsOf(cluster))]);
    await cluster.clock.pass(60_000);
    const problems = (await healthOf(cluster, 'a')).problems.join();
    t.regex(problems, cause);
    t.notRegex(problems, /no message from c/);
    await cluster.stopAll();
  });

test('createNode: refuses a missing storage, unless it is intended or the bus is in memory', async (t) => {
  const codesOf = async (options: (cluster: TestCluster) => StartOptions) => {
    const cluster = new TestCluster({ ids: ['c'] });
    await cluster.startAll(options(cluster));
    const { details, isHealthy } = await healthOf(cluster, 'c');
    await cluster.stopAll();
    return [isHealthy, ...details.map(({ code }) => code)];
  };
  const storage = undefined as never;
  const refusal = { code: 'PAXAKOS_INVALID', message: /^storage is missing/ };
  await t.throwsAsync(
    codesOf((cluster) => ({ storage, transport: renamed(cluster) })),
    refusal,
  );
  const over = (transport: Transport) => ({
    storage,
    transport: undefined as never,
    communicator: overTransport(transport, { cluster: 'paxakos' }),
  });
  await t.throwsAsync(
    codesOf((cluster) => over(renamed(cluster))),
    refusal,
  );
  t.deepEqual(await codesOf((cluster) => over(cluster.network.transport('c'))), [true]);
  t.deepEqual(await codesOf((cluster) => ({ storage: false, transport: renamed(cluster) })), [true]);
  t.deepEqual(await codesOf(() => ({ storage })), [true]);
});

test('append: an attempt that is repeated captures no stack, and other errors keep theirs', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const stacks: (string | undefined)[] = [];
  const retry: RetryPolicy = ({ attempts, error }) => {
    stacks.push(error.stack, new Error('other').stack);
    return attempts < 2 ? 0 : undefined;
  };
  await cluster.clock.failure(cluster.node('a').append(add(), { retry }));
  t.deepEqual(
    stacks.map((stack) => stack?.includes('\n    at ')),
    [false, true, false, true],
  );
  await cluster.stopAll();
});
