// Goal: the parts of a member reach its thread, and processes with another module, or with none, leave the data unharmed. Method: real
// directories, sockets and threads in one process.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import {
  type ClientRequest,
  connect,
  defineMember,
  type QueryCalls,
  type Replica,
  type ReplicaOptions,
  startNode,
  startReplica,
} from '../../src/index.ts';
import { MachineBus, newReplicaId } from '../../src/replica/machine-bus.ts';
import { bankWithFees, fee, member, pay, schemaOf } from '../bank.ts';

const bank = new URL('../bank.js', import.meta.url);
let starts = 0;

/** Starts a replica with a thread of its own, as another process would have: replicas with equal options share one. */
async function start(t: ExecutionContext, storage: string, more: Partial<ReplicaOptions> = {}) {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  const own = { snapshotEveryBytes: 2 ** 26 + starts++, logger: { warn: note, error: note } };
  const started: object = await startReplica({ storage, ...own, ...more });
  const replica = started as Replica<Record<string, unknown>> & QueryCalls;
  t.teardown(() => replica.stop());
  return Object.assign(replica, { says: (text: string) => lines.some((line) => line.includes(text)) });
}

function moduleWith(t: ExecutionContext, text: string): string {
  const file = join(dataFolder(t), 'member.mjs');
  const paxakos = new URL('../../src/index.js', import.meta.url).href;
  writeFileSync(file, `import * as paxakos from '${paxakos}'; import * as bank from '${bank.href}'; ${text}`);
  return file;
}

test('startReplica: a codec, authorize, a decoration, a recipe with a service and a transport run in the thread', async (t) => {
  const file = moduleWith(
    t,
    `import { deserialize, serialize } from 'node:v8';
    import { threadId } from 'node:worker_threads';
    import { defineRecipe } from '${import.meta.resolve('@paxakos/coordination')}';
    const empty = () => ({ entryTypes: [], apply() {}, freeze: () => null });
    let installedIn;
    const where = defineRecipe({
      name: 'where',
      services: () => ({ thread: { answer: async () => threadId } }),
      create: ({ link }) => ({ thread: async () => (await link.query('where/thread', null, { mode: 'stale' })).value }),
    });
    export const member = paxakos.defineMember({
      state: { create: empty, thaw: empty },
      queries: { echo: (_, value) => ({ value, installedIn }) },
      codec: { encode: serialize, decode: deserialize },
      authorize: ({ isLocal, operation }) => isLocal && operation === 'query',
      decorations: [where, paxakos.defineDecoration()({ name: 'note', install: () => ((installedIn = threadId), {}) })],
      transport: paxakos.tcpTransport({ listen: 'tcp://127.0.0.1:0' }),
    });`,
  );
  const members = [{ id: 'a', address: 'tcp://127.0.0.1:1' }];
  const replica = await start(t, dataFolder(t), { member: file, id: 'a', members });
  const { value, installedIn } = await replica.query('echo', new Date(5));
  t.deepEqual(value, new Date(5));
  t.true(installedIn > 0);
  t.is(await Reflect.get(replica, 'where').thread(), installedIn);
  await t.throwsAsync(replica.locks.take('x'), { code: 'PAXAKOS_FORBIDDEN' });
  t.false(replica.says('main thread'));
});

test('startReplica: a definition itself, or a module that has vanished, runs on the main thread with a warning', async (t) => {
  const given = await start(t, dataFolder(t), { member });
  t.is(await given.query('thread'), 0);
  t.true(given.says('pass the URL of its module'));
  const file = moduleWith(
    t,
    `export const { member } = bank; (await import('node:fs')).rmSync(new URL(import.meta.url));`,
  );
  const vanished = await start(t, dataFolder(t), { member: file });
  t.is(await vanished.query('thread'), 0);
  t.true(vanished.says('the thread cannot load the member module'));
});

const hangingIn = (t: ExecutionContext, work: string): string =>
  moduleWith(
    t,
    `import { isMainThread } from 'node:worker_threads';
    export const { member } = bank;
    if (!isMainThread) await new Promise(() => { ${work} });`,
  );

test('startReplica: names a module that hangs only in the thread, and its signal still ends the start', async (t) => {
  const lines: string[] = [];
  const limit = new AbortController();
  const logger = { warn: (_: object, line: string) => void lines.push(line), error: () => {} };
  const file = hangingIn(t, 'setInterval(() => {}, 1_000);');
  const starting = startReplica({ storage: dataFolder(t), member: file, logger, signal: limit.signal });
  await until('the warning', () => /not loaded the member module.*member\.mjs.*top-level await/.test(lines.join()));
  limit.abort();
  await t.throwsAsync(starting, { code: 'PAXAKOS_ABORTED' });
  t.notRegex(lines.join(), /main thread/);
});

test('startReplica: hosts on the main thread, and says why, if the thread exits in a top-level await', async (t) => {
  const replica = await start(t, dataFolder(t), { member: hangingIn(t, '') });
  t.is(await replica.query('thread'), 0);
  t.true(replica.says('member.mjs: make sure that each top-level await'));
});

test('startReplica: refuses a faulty module, and the parts of a definition as options', async (t) => {
  const storage = join(dataFolder(t), 'data');
  for (const [more, message] of [
    [{ member: join(storage, 'absent.js') }, /does not exist/],
    [{ member: moduleWith(t, 'throw new Error("broken")'), canHost: false }, /cannot be loaded \(broken\)/],
    [{ member: moduleWith(t, 'export const { state } = bank;') }, /exports no member definition/],
    [{ state: {} }, /^state .*defineMember/],
    [{ queries: {} }, /^queries .*defineMember/],
    [{ member: bank, maps: { config: true } }, /^maps\.config is also set in defineMember/],
  ] as const)
    await t.throwsAsync(startReplica({ storage, ...(more as object) }), { code: 'PAXAKOS_INVALID', message });
});

test('startReplica: a module that starts a replica does not start one in the thread', async (t) => {
  const file = moduleWith(
    t,
    `const problem = await paxakos.startReplica({}).catch(String);
    export const member = paxakos.defineMember({ state: bank.state, queries: { problem: () => problem } });`,
  );
  const replica = await start(t, dataFolder(t), { member: file });
  t.regex(await replica.query('problem'), /member starts a replica/);
});

for (const [end, more] of [
  ['a snapshot', {}],
  ['the log', { isKilled: true }],
] as const)
  test(`H100 startReplica: a process with an older module, or with none, leaves ${end} with a newer type to others`, async (t) => {
    const storage = dataFolder(t);
    // The thread ends without a final snapshot, as if its process were killed.
    const newer = moduleWith(
      t,
      `const { state, queries } = bank.newer;
      export const member = paxakos.defineMember({ state, queries: { ...queries, die: () => process.exit(1) } });`,
    );
    const host = await start(t, storage, { member: newer });
    const script = await start(t, storage, { canHost: false });
    await script.append(pay('ada', 5));
    await script.append(fee('ada'));
    // The host cannot write its verdicts, so the others find out only when they take over.
    mkdirSync(join(storage, 'replicas/census.note.new'));
    const others = [await start(t, storage, { member: bank }), await start(t, storage)];
    if ('isKilled' in more) await t.throwsAsync(host.query('die'));
    await host.stop();
    await until('the refusals', () => others.every((each) => each.says('leaves the member to another one')));
    t.true(others.every((each) => each.says('the option member')));
    const successor = await start(t, storage, { member: newer });
    t.deepEqual(await Promise.all([...others, script].map((each) => each.query('balance', 'ada'))), [4, 4, 4]);
    t.deepEqual(
      [...others, successor].map(({ isHost }) => isHost),
      [false, false, true],
    );
  });

test('H100 startReplica: a host that meets an entry which its module lacks leaves the member to another process', async (t) => {
  const folder = dataFolder(t);
  const [storage, cluster] = [join(folder, 'a'), { members: ['a', 'b'], transport: `tcp+unix://${folder}` }];
  // A node with a plain state holds no type back.
  const plain = {
    state: { create: bankWithFees, thaw: bankWithFees },
    locks: true,
    maps: { config: true },
    logger: false,
  } as const;
  const [host, other] = await Promise.all([
    start(t, storage, { ...cluster, id: 'a', member: bank }),
    startNode({ ...cluster, ...plain, id: 'b', storage: join(folder, 'b'), features: { delegation: false } }),
  ]);
  t.teardown(() => other.stop());
  await other.append(fee('ada'));
  await until('the refusal', () => host.says('leaves the member to another one: this node is outdated'));
  const successor = await start(t, storage, {
    ...cluster,
    id: 'a',
    member: moduleWith(t, 'export const member = bank.newer;'),
  });
  t.deepEqual([host.isHost, successor.isHost, await host.query('balance', 'ada')], [false, true, -1]);
});

test('startReplica: the first calls of a process with a module wait until the host without one has ended', async (t) => {
  const storage = dataFolder(t);
  const plain = await start(t, storage);
  const banker = await start(t, storage, { member: bank });
  await t.throwsAsync(plain.append(pay('ada', 5)), { code: 'PAXAKOS_UNKNOWN_ENTRY' });
  const watch = banker.watch('thread');
  const first = watch.next();
  await banker.locks.using('x', () => {});
  await plain.stop();
  t.true((await first).value > 0);
});

test('startReplica: an operator cannot set a value that the schema refuses, or misspell a map', async (t) => {
  const storage = dataFolder(t);
  const admin = { port: 0, token: 'secret' };
  const limits = schemaOf<number>((value) => typeof value === 'number');
  const replica = await start(t, storage, { member: bank, maps: { limits }, admin });
  const other = await start(t, storage, { maps: { flags: true }, canHost: false });
  const set = async (map: string, value: unknown, force = false): Promise<number> => {
    const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' };
    const body = JSON.stringify({ map, key: 'limit', value, force });
    return (await fetch(new URL('api/map/set', replica.admin.url), { method: 'POST', headers, body })).status;
  };
  for (const map of ['config', 'limits']) t.deepEqual([await set(map, 'ten'), await set(map, 10)], [400, 200]);
  t.deepEqual([await set('confg', 1), await set('flags', 1)], [404, 404]);
  // Another program of the machine has this map, and the host does not know whether it has a schema.
  await other.maps['flags']?.set('on', true);
  t.deepEqual([await set('flags', 1), await set('flags', 1, true)], [409, 200]);
  t.is((await replica.maps['limits']?.get('limit'))?.value, 10);
  t.false(replica.says('main thread'));
});

test('startReplica: the id of a replica tells its process and its member', async (t) => {
  const replica = await start(t, dataFolder(t), { id: 'b' });
  await replica.locks.take('report');
  const [lock] = await replica.locks.list();
  t.regex(`${lock?.holders[0]?.node}`, new RegExp(`^replica-${process.pid}-0062[0-9a-f]{12}$`));
});

test('P13 startReplica: authorize sees its own processes as proven, and nobody on the bus can pass for one', async (t) => {
  const authorize = ({ client, isProven, operation }: ClientRequest): boolean =>
    isProven && (client === 'admin' || ['read', 'watch', 'lock'].includes(operation));
  const transport = `tcp://a@127.0.0.1:${await freePort()}`;
  const place = { id: 'a', members: ['a'], transport };
  const replica = await start(t, dataFolder(t), { ...place, features: { clients: { authorize } }, maps: { m: true } });
  t.true(await replica.locks.using('report', (lock) => lock.isHeld));
  await t.throwsAsync(async () => await replica.maps['m']?.set('k', 1), { code: 'PAXAKOS_FORBIDDEN' });
  const stranger = await connect({ ...place, id: 'stranger', logger: false });
  t.teardown(() => stranger.stop());
  await t.throwsAsync(stranger.locks.take('report'), { code: 'PAXAKOS_FORBIDDEN' });
  // The member answers the id of a replica over its socket, so such a client is told apart only by what reaches the node.
  const delivered: string[] = [];
  let receive: (frame: Uint8Array) => void = () => {};
  const outer = {
    frameBytesMax: 2 ** 20,
    open: async (_: unknown, deliver: typeof receive) => {
      receive = deliver;
    },
    send() {},
    async close() {},
  };
  const bus = new MachineBus(outer, true);
  let sender = '';
  await bus.open({ id: 'a' }, () => void delivered.push(sender), 'paxakos');
  for (const id of [newReplicaId('a'), 'stranger']) {
    const sent = new AbortController();
    const send = (_: unknown, frame: Uint8Array): void => {
      sender = id;
      receive(frame);
      sent.abort();
    };
    const transport = { ...outer, open: async () => {}, send };
    await t.throwsAsync(connect({ id, members: ['a'], transport, signal: sent.signal, logger: false }));
  }
  t.deepEqual(new Set(delivered), new Set(['stranger']));
});

test('startReplica: rejects if create throws a value that is no error', async (t) => {
  const create = (): never => {
    throw 'no seats' as unknown;
  };
  const starting = start(t, dataFolder(t), { member: defineMember({ state: { create, thaw: create } }) });
  t.is(await starting.catch((thrown: unknown) => thrown), 'no seats');
});
