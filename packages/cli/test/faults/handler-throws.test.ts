// Goal: if a handler throws, every process and command says where, the data can be saved, and a reload with the correction ends the
// outage. Method: real directories, sockets and threads, with a faulty and a corrected member module.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect, type QueryCalls, type ReplicaOptions, startNode, startReplica } from 'paxakos';
import { ran } from '../run-command.ts';

const told = /entry of type "book" in round \d+ could not be applied \(RangeError: unlucky, at .*seats\.mjs:\d+/;
const fault = { code: 'PAXAKOS_DISORIENTED', message: told };
let serial = 0;

/** The faulty handler changes its state before it throws. */
function seats(t: ExecutionContext, isCorrected: boolean): string {
  const file = join(dataFolder(t), 'seats.mjs');
  const text = `import { applyWith, defineMember } from '${import.meta.resolve('paxakos')}';
    const seats = (free) => ({ freeze: () => free, apply: applyWith({ book({ count }) {
      free -= count;
      if (count === 13 && ${!isCorrected}) throw new RangeError('unlucky');
      return free;
    } }) });
    export const member = defineMember({ state: { create: () => seats(100), thaw: seats }, queries: { free: (state) => state.freeze() } });`;
  writeFileSync(file, text);
  return file;
}

const book = async (caller: { append(entry: never): Promise<{ applied(): unknown }> }, count: number) =>
  await (await caller.append({ id: `e${serial++}`, type: 'book', count } as never)).applied();

const free = (caller: object) => (caller as QueryCalls).query('free');

const alone = (storage: string) =>
  ({ id: 'a', members: ['a'], transport: `memory:${storage}`, storage, logger: false }) as const;

function log() {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  return { logger: { warn: note, error: note }, hasTold: () => lines.some((line) => told.test(line)) };
}

/** Starts a replica with a thread of its own, as another process would have. */
async function start(t: ExecutionContext, options: ReplicaOptions) {
  const { logger, hasTold } = log();
  const own = { logger, snapshotEveryBytes: 2 ** 26 + serial++, schedules: true };
  const replica = await startReplica({ ...own, ...options, maps: { m: true } });
  t.teardown(() => replica.stop());
  return Object.assign(replica, { hasTold });
}

test('H105 a handler throws: replicas and commands name it, a backup works, and a reload ends the outage', async (t) => {
  const [storage, folder, member] = [dataFolder(t), dataFolder(t), seats(t, false)];
  const cli = (...args: string[]) => ran(t, [...args, '--data', storage]);
  const [host, heir] = [await start(t, { storage, member }), await start(t, { storage, member })];
  const idle = await start(t, { storage, canHost: false });
  const [seen, ends]: [unknown[], unknown[]] = [[], []];
  const follow = (values: AsyncIterable<unknown>): void =>
    void (async () => {
      for await (const value of values) seen.push(Object(value).value ?? value);
    })().catch((error) => ends.push(error));
  follow(heir.watch('free'));
  await heir.maps.m.set('k', 1);
  t.is(await book(heir, 60), 40);
  let terms = 0;
  const reading = async (): Promise<void> => {
    seen.push(`term ${++terms}`);
    await until('the outage', heir.hasTold);
    await heir.maps.m.get('k');
  };
  heir.elections.run('reader', reading).catch((error) => ends.push(error));
  await until('the first term', () => terms > 0);

  await t.throwsAsync(book(heir, 13), fault);
  // These begin during the outage, and must outlast it.
  follow(heir.maps.m.watch('late'));
  follow(host.watch('free'));
  heir.schedules.run('job', '* * * * * *', () => void seen.push('run')).catch((error) => ends.push(error));
  heir.elections.run('boss', () => void seen.push('term')).catch((error) => ends.push(error));
  const calls = [free(host), book(heir, 1), heir.maps.m.get('k'), heir.maps.m.set('k', 2)];
  await Promise.all(calls.map((call) => t.throwsAsync(call, fault)));
  await t.throwsAsync(heir.locks.take('x', { waitMs: 0 }), { message: told });
  await until('each log', () => [host, heir, idle].every((each) => each.hasTold()));
  t.like(await idle.health({ waitMs: 3_000 }), { isHealthy: false, details: [{ code: 'handlerThrew' }] });
  for (const args of [['status'], ['map', 'get', 'm', 'k'], ['locks', 'list']]) {
    const { code, out, err } = await cli(...args);
    t.not(code, 0);
    t.regex(out + err, told);
    t.notRegex(out, /catching up/);
  }
  t.regex((await cli('ready')).err, /a handler has thrown in round \d+/);

  const [file, restored] = [join(folder, 'backup'), join(folder, 'restored')];
  t.like(await cli('backup', file), { code: 0 });
  t.like(await ran(t, ['restore', file, '--data', restored, '--yes']), { code: 0 });
  const copy = await start(t, { storage: restored, member });
  t.deepEqual([await free(copy), (await copy.maps.m.get('k'))?.value], [40, 1]);

  const corrected = await start(t, { storage, member: seats(t, true) });
  t.deepEqual([corrected.isHost, await free(corrected), await free(host)], [true, 27, 27]);
  await idle.maps.m.set('late', 'set');
  await until(
    'the watches and the jobs',
    () => ends.length > 0 || [27, 'set', 'run', 'term', 'term 2'].every((each) => seen.includes(each)),
  );
  t.deepEqual(ends, []);
});

if (isVerifying)
  test('H105 a handler throws on three members: each node and client names it, and one correction serves again', async (t) => {
    const [folder, member] = [dataFolder(t), seats(t, false)];
    const cluster = { members: ['a', 'b', 'c'], transport: `tcp+unix://${folder}`, member, logger: false } as const;
    const node = async (id: string, module = member) => {
      const started = await startNode({ ...cluster, id, member: module, storage: join(folder, id), locks: true });
      t.teardown(() => started.stop());
      return started;
    };
    const [a, b, c] = await Promise.all([node('a'), node('b'), node('c')]);
    await using client = await connect(cluster);
    t.is(await book(client, 60), 40);
    t.like(await t.throwsAsync(book(a, 13), fault), { entryType: 'book', cause: { message: 'unlucky' } });
    await until('all have thrown', () => [b, c].every(({ status }) => status === 'disoriented'));
    await Promise.all(
      [a, b, c, client].flatMap((each) => [t.throwsAsync(free(each), fault), t.throwsAsync(book(each, 0), fault)]),
    );
    t.regex((await b.health()).problems.join(), told);
    const { logger, hasTold } = log();
    const connecting = connect({ ...cluster, logger });
    await until('the log of a new client', hasTold);

    await a.stop();
    await node('a', seats(t, true));
    await using late = await connecting;
    t.is(await free(late), 27);
    await until('the others have its state', () => [b, c].every(({ status }) => status !== 'disoriented'));
    t.deepEqual([await free(client), await free(b)], [27, 27]);
  });

test('H105 a handler throws: a snapshot has each earlier entry once, also those that only the disk has', async (t) => {
  const member = seats(t, false);
  // Without the guard, the node stores no snapshot between these entries.
  const options = { ...alone(dataFolder(t)), member, flags: { editGuard: false }, tuning: { recentBytesMax: 256 } };
  const first = await startNode(options);
  await book(first, 10);
  await first.stop();
  await using node = await startNode(options);
  await using client = await connect({ members: ['a'], transport: options.transport, logger: false });
  for (let count = 0; count < 20; count += 1) await book(count % 2 === 0 ? node : client, 1);
  await t.throwsAsync(book(node, 13), fault);
  await t.throwsAsync(free(client), fault);
  await using copy = await startNode({
    ...alone(dataFolder(t)),
    member,
    starting: { as: 'founder', snapshot: await node.takeSnapshot({ consistency: 'stale' }) },
  });
  t.is(await free(copy), 70);
});

test('H105 a handler throws: a snapshot is right although all results of create share an object', async (t) => {
  const initial = { free: 100 };
  const thaw = (data: typeof initial) => ({
    freeze: () => ({ ...data }),
    apply({ count }: { id: string; type: string; count: number }): void {
      data.free -= count;
      if (count === 13) throw new RangeError('unlucky');
    },
  });
  const state = { create: () => thaw(initial), thaw };
  await using node = await startNode({ ...alone(dataFolder(t)), state });
  await Promise.all([book(node, 60), t.throwsAsync(book(node, 13))]);
  const starting = { as: 'founder', snapshot: await node.takeSnapshot({ consistency: 'stale' }) } as const;
  await using copy = await startNode({ ...alone(dataFolder(t)), state, starting });
  t.deepEqual(await copy.read((seen) => seen.freeze(), { consistency: 'linearizable' }), { free: 40 });
});
