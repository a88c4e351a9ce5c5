// Goal: a client appends like a member, gets the same errors, and leaves nothing behind.
import { UnacceptableError, UnknownEntryError } from '@paxakos/core';
import test from 'ava';
import { add, ClientCluster, startedCluster } from './client-cluster.ts';

test('connect: a client appends through any member, gets the outcome, and does not become a member', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  for (const [at, member] of cluster.ids.entries()) {
    const client = await cluster.connect(`w${at}`, member);
    const commit = await clock.run(client.append(add(2)));
    t.deepEqual([await commit.applied(), commit.round], [2 * (at + 1), cluster.node(member).round]);
    t.deepEqual([client.member, client.clusterId], [member, cluster.node('a').clusterId]);
  }
  t.deepEqual(
    cluster.node('a').members.all.map(({ id }) => id),
    cluster.ids,
  );
  t.is(cluster.node('a').status, 'leading');
});

test('connect: refuses invalid options, and names them', async (t) => {
  const cluster = await startedCluster();
  const invalid = {
    transport: 'nats://x',
    members: [],
    cluster: '',
    clusterId: 'x',
    id: 'b',
    literalNames: 'false',
    locks: { durationMs: 0 },
    maps: { a: 1 },
    codec: {},
    clock: 1,
    random: 1,
    storage: 'x',
  };
  for (const [name, value] of Object.entries(invalid))
    await t.throwsAsync(
      cluster.connect('w', 'a', { transport: cluster.network.transport(name === 'id' ? 'b' : 'w'), [name]: value }),
      { code: 'PAXAKOS_INVALID', message: new RegExp(name) },
    );
});

test('connect: fails after 30 s if no member of the wanted cluster answers', async (t) => {
  const cluster = await startedCluster();
  for (const options of [{ cluster: 'other' }, { clusterId: '1'.repeat(32) }])
    await t.throwsAsync(cluster.connect('w', 'a', options), {
      code: 'PAXAKOS_TRANSPORT',
      message: /members a of .* answered within 30 s/,
    });
});

test('connect: finds a cluster that starts late, under its clean name or the typed one', async (t) => {
  for (const name of ['prod', 'prod\n']) {
    const cluster = new ClientCluster();
    const connecting = cluster.connecting('w', { members: ['a'], cluster: 'prod\n' });
    await cluster.clock.pass(9_000);
    await cluster.startAll({ cluster: name, literalNames: true });
    t.is((await cluster.clock.run(connecting)).clusterId, cluster.node('a').clusterId as string);
  }
});

test('connect: names literalNames if its transport cannot try a second name, and then reaches the cluster', async (t) => {
  const options = { cluster: 'prod\r', literalNames: true };
  const cluster = await startedCluster(7, options);
  const transport = Object.assign(cluster.network.transport('w'), { unopened: () => undefined });
  await t.throwsAsync(cluster.connect('w', 'a', { cluster: 'prod\r', transport }), {
    message: /if "prod\\r" is the exact name, set literalNames: true$/,
  });
  t.is((await cluster.connect('w', 'a', options)).clusterId, cluster.node('a').clusterId as string);
  await t.throwsAsync(cluster.connect('w2', 'x\u001b[2J'), { message: /^\P{Cc}+$/u });
});

test('append: an error arrives with its class, its data and its effect', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const unknown = await cluster.clock.failure(client.append({ id: 'x', type: 'sub' } as never));
  t.true(unknown instanceof UnknownEntryError);
  t.like(unknown, { entryType: 'sub', effect: 'none' });
  await t.throwsAsync(client.append({ type: 'add' } as never), { code: 'PAXAKOS_INVALID' });
  let isStrict = false;
  const strict = await startedCluster(7, {
    voter: { contemplateProposal: () => (isStrict ? { vote: 'nay', data: 'too much' } : { vote: 'yea' }) },
  });
  isStrict = true;
  const refusal = await strict.clock.failure((await strict.connect('w')).append(add(1)));
  t.true(refusal instanceof UnacceptableError);
  t.like(refusal, { data: 'too much', effect: 'none' });
});

test('append: a failure counts as unknown if an earlier copy may have taken effect', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  await cluster.clock.run(client.append(add(1)));
  cluster.network.link('a', 'w').set({ isCut: true });
  const error = await cluster.clock.failure(client.append({ id: 'x', type: 'sub' } as never));
  t.like(error, { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'unknown' });
});

test('append: without a majority, ends with its signal or after 30 s', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const client = await cluster.connect('w');
  await clock.run(client.append(add(1)));
  cluster.kill('b');
  cluster.kill('c');
  const abort = new AbortController();
  clock.view().after(100, () => abort.abort());
  t.like(await clock.failure(client.append(add(1), { signal: abort.signal })), {
    code: 'PAXAKOS_ABORTED',
    effect: 'unknown',
  });
  const error = await clock.failure(client.append(add(1)));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'unknown' });
  t.regex((error as Error).message, /none of the members a, b, c completed/);
});

test('stop: ends watches and calls; an idle or stopped client has no timer, and the member forgets it', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { clients } = cluster.node('a');
  const client = await cluster.connect('w');
  await clock.run(client.append(add(1)));
  await clock.pass(1_000);
  t.is(cluster.clockOf(client).pending, 0);
  const next = client.maps.config.watch().next();
  await clock.pass(1_000);
  t.deepEqual([clients.count, clients.requests], [1, 1]);
  await clock.run(client.stop());
  t.true((await next).done);
  await t.throwsAsync(client.append(add(1)), { code: 'PAXAKOS_SHUT_DOWN' });
  await t.throwsAsync(client.locks.take('x'), { code: 'PAXAKOS_STOPPED' });
  await clock.pass(1);
  t.deepEqual([cluster.clockOf(client).pending, clients.requests], [0, 0]);
  await clock.pass(30_000);
  t.is(clients.count, 0);
  t.is(await cluster.stop('a'), 0);
});

test('on: a client emits trouble, and reports a listener that throws', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const seen: unknown[] = [];
  client.on('trouble', ({ trouble }) => {
    seen.push(trouble.type);
    throw new Error('test');
  });
  client.on('hookError', ({ hook }) => seen.push(hook));
  const stranger = cluster.network.transport('x');
  await stranger.open({ id: 'x' }, () => {}, 'paxakos');
  stranger.send([{ id: 'w' }], new Uint8Array(3));
  await cluster.clock.pass(1);
  t.deepEqual(seen, ['refused', "on('trouble')"]);
  t.throws(() => client.on('apply' as never, () => {}), { code: 'PAXAKOS_INVALID' });
});

test('connect: reads ids, members and the cluster as people type them', async (t) => {
  const cluster = await startedCluster();
  const clusterId = ` ${cluster.node('a').clusterId?.toUpperCase()}\r`;
  const typed = { id: '"w"\n', members: '"a, b, c"'.split(','), cluster: " 'paxakos' ", clusterId };
  const client = await cluster.connect('w', 'a', typed);
  t.like(await cluster.clock.run(client.health()), { problems: [], members: { length: 3 } });
  t.is(client.id, 'w');
  const refused = [
    [{ members: [{ id: 'a', adress: 'tcp://h:1' }] }, /adress is misspelt/],
    [{ id: 'a\n' }, /not the id of a member/],
    [{ cluster: 'paxakos\u200b' }, /invisible/],
  ] as const;
  for (const [options, message] of refused)
    await t.throwsAsync(cluster.connect('v', 'a', options), { code: 'PAXAKOS_INVALID', message });
});

test('connect: schedules need their option', async (t) => {
  const cluster = await startedCluster();
  await t.throwsAsync(cluster.connect('w', 'a', { schedules: 'yes' as never }), {
    message: /schedules.*true or false/,
  });
  const { schedules } = await cluster.connect('w', 'a', { presence: true });
  await t.throwsAsync(schedules.list(), { code: 'PAXAKOS_INVALID', message: /pass schedules: true/ });
});
