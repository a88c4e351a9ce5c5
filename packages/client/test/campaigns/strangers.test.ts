// Goal: whatever a process sends to the client channel, a member stays within its limits and repeats no append (rules P11, P13 and P14).
// Method: send hand-made messages.
import { jsonCodec, overTransport } from '@paxakos/core';
import { TicketIssuer } from '@paxakos/core/internal';
import { randomId } from '@paxakos/core/plugin-kit';
import {
  type ClientMessage,
  decodeClientMessage,
  decodeMemberMessage,
  encodeClientMessage,
  encodeMemberMessage,
  type MemberMessage,
} from '@paxakos/link/internal/wire';
import test from 'ava';
import * as fc from 'fast-check';
import { type ClientCluster, collect, startedCluster } from '../client-cluster.ts';

/** Opens a process that sends to member a. It names the cluster only if `isPinned` is true. */
async function stranger(cluster: ClientCluster, id: string, isPinned = true) {
  const communicator = overTransport(cluster.network.transport(id), { cluster: 'paxakos' });
  const received: (MemberMessage | undefined)[] = [];
  await communicator.open({ id }, randomId(cluster.random), (_, message) => {
    if (message.type === 'channel') received.push(decodeMemberMessage(message.bytes));
  });
  if (isPinned) communicator.setCluster(cluster.node('a').clusterId as string);
  const post = (message: ClientMessage): void =>
    communicator.send([{ id: 'a' }], {
      type: 'channel',
      channel: 'clients/clients/calls',
      bytes: encodeClientMessage(message),
    });
  /** Resolves to the answers. */
  const send = async (...messages: readonly ClientMessage[]) => {
    for (const message of messages) post(message);
    await cluster.clock.pass(5);
    return received.splice(0);
  };
  return { communicator, post, send };
}

function appendOf(cluster: ClientCluster, stamp = 0, entry: object = { type: 'add', amount: 1 }): ClientMessage {
  const ticket = new TicketIssuer(cluster.random, cluster.node('a').round, true).next();
  return {
    type: 'append',
    id: 1,
    floor: 1,
    stamp,
    ticket,
    entryId: 'x',
    payload: jsonCodec.encode(entry),
  };
}

function queryOf(id: number, service: string, request: unknown): ClientMessage {
  return {
    type: 'query',
    id,
    floor: 0,
    stamp: 0,
    service,
    minRound: 0,
    isLinearizable: false,
    payload: jsonCodec.encode(request),
  };
}

const waitingQuery = (id: number, key = ''): ClientMessage => queryOf(id, 'maps/changes', { map: 'm', key, after: 0 });

test('P13: a process that has not named the cluster gets only a welcome', async (t) => {
  const cluster = await startedCluster();
  const { send } = await stranger(cluster, 'w', false);
  const [welcome] = await send({ type: 'hello' });
  t.like(welcome, { type: 'welcome', isServing: true });
  t.deepEqual(await send(appendOf(cluster, welcome?.stamp), waitingQuery(2)), []);
  t.deepEqual([await cluster.sumAt('a'), cluster.node('a').clients.count], [0, 0]);
});

test('P11: a copy of an append that has failed without effect never takes effect, however late it arrives', async (t) => {
  let isStrict = false;
  const cluster = await startedCluster(7, {
    voter: { contemplateProposal: () => ({ vote: isStrict ? 'nay' : 'yea' }) },
  });
  const { send } = await stranger(cluster, 'w');
  const append = appendOf(cluster, (await send({ type: 'hello' }))[0]?.stamp);
  isStrict = true;
  const failed = [{ answer: { type: 'failure', error: { effect: 'none' } } }];
  t.like(await send(append), failed);
  isStrict = false;
  t.like(await send(append), failed);
  await send({ type: 'probe', floor: 2, last: 1, open: [] }, append);
  await cluster.clock.pass(31_000);
  t.is(cluster.node('a').clients.count, 0);
  await send(append);
  t.is(await cluster.sumAt('a'), 0);
});

test('P11: a copy of an append does not take effect after its client has said goodbye', async (t) => {
  const cluster = await startedCluster();
  const { send } = await stranger(cluster, 'w');
  const append = appendOf(cluster, (await send({ type: 'hello' }))[0]?.stamp);
  await send({ type: 'goodbye' }, append);
  t.deepEqual([await cluster.sumAt('a'), cluster.node('a').clients.count], [0, 0]);
});

for (const [what, amount] of Object.entries({
  'an infinite number': '1e999',
  'too many levels': `${'['.repeat(600)}${']'.repeat(600)}`,
}))
  test(`P13: a member refuses an entry that its codec decodes, but could not store in a snapshot: ${what}`, async (t) => {
    const cluster = await startedCluster();
    const { send } = await stranger(cluster, 'w');
    const append = appendOf(cluster, (await send({ type: 'hello' }))[0]?.stamp);
    const payload = new TextEncoder().encode(`{"type":"add","amount":${amount}}`);
    const answers = await send({ ...append, payload } as ClientMessage);
    t.like(answers, [{ answer: { error: { code: 'PAXAKOS_INVALID', effect: 'none' } } }]);
    t.is(await cluster.sumAt('a'), 0);
  });

test('P13: a member refuses an entry of locks if the locks are switched off', async (t) => {
  const cluster = await startedCluster(7, { flags: { locks: false, elections: false } });
  const { send } = await stranger(cluster, 'w');
  const stamp = (await send({ type: 'hello' }))[0]?.stamp;
  const { round } = cluster.node('a');
  const answers = await send(appendOf(cluster, stamp, { type: 'lease/end', session: 's' }));
  t.like(answers, [{ answer: { error: { code: 'PAXAKOS_INVALID', effect: 'none' } } }]);
  t.is(cluster.node('a').round, round);
});

test('P13: a client ignores the messages of another client', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const { communicator } = await stranger(cluster, 'v');
  const bytes = encodeMemberMessage({ type: 'welcome', applied: 1e9, stamp: 0, isServing: true, members: [] });
  communicator.send([{ id: 'w' }], { type: 'channel', channel: 'clients/clients/calls', bytes });
  await cluster.clock.pass(5);
  t.is(await cluster.clock.run(client.maps.config.get('k', { consistency: 'stale' })), undefined);
});

test('P14: a member limits the number and the size of the requests, and frees them when their client is silent', async (t) => {
  const cluster = await startedCluster();
  const { clients } = cluster.node('a');
  const many = await stranger(cluster, 'v');
  t.like(await many.send(...Array.from({ length: 16_385 }, (_, id) => waitingQuery(id))), [{ isServing: false }]);
  t.is(clients.requests, 16_384);
  await many.send({ type: 'probe', floor: 0, last: 20_000, open: [7] });
  t.is(clients.requests, 1);
  const large = await stranger(cluster, 'w');
  for (let id = 0; id < 70; id += 1) await large.send(waitingQuery(id, 'k'.repeat(1_040_000)));
  t.is(clients.requests, 66);
  await cluster.clock.pass(30_000);
  t.deepEqual([clients.count, clients.requests], [0, 0]);
});

test('H113: a member that is full of calls has room for renewals, and for modest clients', async (t) => {
  const cluster = await startedCluster();
  const { send } = await stranger(cluster, 'w');
  for (let id = 2; id < 70; id += 1) await send(waitingQuery(id, 'k'.repeat(1_040_000)));
  const [refusal] = await send(waitingQuery(70));
  t.like(refusal, { isServing: false });
  t.like(await send(appendOf(cluster, refusal?.stamp)), [{ answer: { type: 'value' } }]);
  const client = await cluster.connect('v');
  await cluster.clock.run(client.maps.config.set('k', 'x'.repeat(100_000)));
  t.is(client.member, 'a');
});

test('H113: a member that is full of watches refuses only new ones, and says so', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const client = await cluster.connect('v');
  const { items } = collect(client.maps.stock.watch('k'));
  await clock.pass(500);
  const { send } = await stranger(cluster, 'w');
  for (let id = 0; id < 66; id += 1)
    await send({ ...waitingQuery(id, 'k'.repeat(1_040_000)), watch: { answers: 0 } } as ClientMessage);
  await t.throwsAsync(clock.run(client.maps.stock.watch('new').next()), { code: 'PAXAKOS_OVERLOADED' });
  for (const value of [1, 2, 3]) await clock.run(client.maps.stock.set('k', value)).then(() => clock.pass(10));
  t.deepEqual([items.length, client.member], [3, 'a']);
  t.like(await clock.run(client.health()), { isHealthy: true, details: [{ code: 'watchesFull' }] });
});

test('P14: a member knows at most 4,096 clients', async (t) => {
  const cluster = await startedCluster();
  for (let count = 0; count < 4_097; count += 1)
    (await stranger(cluster, 'w')).post({ type: 'probe', floor: 0, last: 0, open: [] });
  t.like((await (await stranger(cluster, 'v')).send({ type: 'hello' }))[0], { isServing: false });
  t.is(cluster.node('a').clients.count, 4_096);
});

test('P14: a malformed query gets an error, and causes no error in the member', async (t) => {
  const cluster = await startedCluster();
  const { send } = await stranger(cluster, 'w');
  for (const service of ['locks/session', 'locks/holders', 'maps/keys', 'maps/page', 'maps/changes', 'constructor'])
    for (const request of [null, 7, [null], { name: 1, session: 1, map: 'm', key: 'k', after: 0.5 }])
      t.like(await send(queryOf(1, service, request)), [{ answer: { error: { code: 'PAXAKOS_INVALID' } } }]);
  t.deepEqual([cluster.events('a', 'hookError'), cluster.node('a').clients.requests], [[], 0]);
});

test('messages: decoding never throws, whatever the bytes are', async (t) => {
  const bytes = fc
    .array(fc.oneof(fc.nat(4), fc.nat(255)), { maxLength: 40 })
    .map((rest) => new Uint8Array([1, ...rest]));
  const decode = (each: Uint8Array): void => void [decodeClientMessage(each), decodeMemberMessage(each)];
  await t.notThrowsAsync(() => fc.assert(fc.property(bytes, decode), { numRuns: 2_000 }));
});

test('P16: a member refuses a lease entry of another version and a payload that is not an object, and keeps applying', async (t) => {
  const cluster = await startedCluster();
  const { send } = await stranger(cluster, 'w');
  const [welcome] = await send({ type: 'hello' });
  const end = { type: 'lease/end', session: 'w/life/1' };
  const payloads = [{ ...end, version: 2 }, { ...end, version: { toString: 0 } }, 'text'].map((value) =>
    jsonCodec.encode(value),
  );
  for (const [index, payload] of payloads.entries()) {
    const [answer] = await send({ ...appendOf(cluster, welcome?.stamp), id: index + 1, payload } as ClientMessage);
    t.like(answer, { answer: { type: 'failure', error: { code: 'PAXAKOS_INVALID' } } });
  }
  t.true(cluster.nodes.every(({ status }) => status === 'leading' || status === 'following'));
});

test('P16: a member spreads long answers over time, and answers all queries', async (t) => {
  const cluster = await startedCluster();
  const maps = (
    cluster.node('a') as unknown as { maps: Record<string, { set(key: string, value: string): Promise<unknown> }> }
  ).maps;
  const [map = ''] = Object.keys(maps);
  await cluster.clock.run(maps[map]?.set('k', 'x'.repeat(70_000)) as Promise<unknown>);
  const { send } = await stranger(cluster, 'w');
  const queries = Array.from({ length: 100 }, (_, id) => queryOf(id + 1, 'maps/changes', { map, key: 'k', after: 0 }));
  const first = await send(...queries);
  t.true(first.length > 0 && first.length < 60, `${first.length} answers at once`);
  const received = new Set<number>();
  for (let [answers, turns] = [first, 0]; received.size < 100 && turns < 100; turns += 1) {
    for (const answer of answers) if (answer !== undefined && 'id' in answer) received.add(answer.id);
    answers = await send({ type: 'receipt', floor: 0, last: 100, received: [...received] });
  }
  t.is(received.size, 100);
});
