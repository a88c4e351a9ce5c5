// Goal: a start on an old copy of a directory loses no acknowledged write that a majority still has, and repeats no token or version (H116).
// Method: real nodes on real directories, which are copied while their nodes are stopped.
import { cpSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { systemClock } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { createNode, fsStorage, startNode, startReplica } from '../../src/index.ts';

const parts = { locks: true, maps: { stock: true }, logger: false } as const;
const jump = 2 ** 32;

const copy = (from: string, to: string): void => cpSync(from, to, { recursive: true });

function putBack(directory: string): void {
  rmSync(directory, { recursive: true });
  renameSync(`${directory}.copy`, directory);
}

function move(directory: string): void {
  copy(directory, `${directory}.copy`);
  putBack(directory);
}

function clusterOf(t: ExecutionContext, members: readonly string[], clock = systemClock) {
  const [folder, network] = [dataFolder(t), memoryNetwork()];
  const directory = (id: string): string => join(folder, id);
  const start = async (id: string, named = members) => {
    const node = await startNode({
      ...parts,
      schedules: true,
      clock,
      id,
      members: named,
      storage: directory(id),
      transport: network.transport(id),
    });
    t.teardown(() => node.stop());
    return node;
  };
  const startAll = async () => {
    const nodes = await Promise.all(members.map((id) => start(id)));
    return nodes as [Node, Node, Node];
  };
  type Node = Awaited<ReturnType<typeof start>>;
  return { directory, network, start, startAll };
}

type Member = Awaited<ReturnType<ReturnType<typeof clusterOf>['start']>>;

/** Resolves to a new token and a new version. */
async function step({ locks, maps }: Pick<Member, 'locks' | 'maps'>, value = 0): Promise<[number, number]> {
  const token = locks.using(crypto.randomUUID(), (lock) => lock.token);
  return await Promise.all([token, maps.stock.set('k', value).then(({ version }) => version)]);
}

const votes = (node: Member): boolean => node.participation.type === 'active';
const allVote = (...nodes: Member[]) => until('the votes', () => nodes.every(votes));
const stopAll = (nodes: Member[]) => Promise.all(nodes.map((node) => node.stop()));

for (const entrance of ['startNode', 'startReplica'])
  test(`H116 ${entrance}: the tokens and versions of a sole member jump once after a start on a copy`, async (t) => {
    const cluster = clusterOf(t, ['a']);
    const storage = cluster.directory('a');
    const run = async (): Promise<number[]> => {
      const node =
        entrance === 'startNode'
          ? await cluster.start('a')
          : await startReplica({
              ...parts,
              storage,
              members: ['a'],
              id: 'a',
              transport: `tcp+unix://${dirname(storage)}`,
            });
      try {
        return await step(node as Member);
      } finally {
        await node.stop();
      }
    };
    await run();
    copy(storage, `${storage}.copy`);
    t.true(Math.max(...(await run())) < 100, 'a restart on the original causes no jump');
    putBack(storage);
    const first = await run();
    t.true(Math.min(...first) > jump, first.join());
    t.true(Math.max(...(await run())) < Math.max(...first) + 100, 'a further restart causes no jump');
  });

test('H116 a copy stays noticed if its first start ends before the jump', async (t) => {
  const { directory, start } = clusterOf(t, ['a']);
  const first = await start('a');
  await step(first);
  await first.stop();
  move(directory('a'));
  const storage = fsStorage({ directory: directory('a') });
  await storage.open();
  await storage.close();
  t.true(Math.min(...(await step(await start('a')))) > jump);
});

test('H116 a voter on an old copy casts no vote, also after a restart, until a majority has confirmed it', async (t) => {
  const { directory, start, startAll } = clusterOf(t, ['a', 'b', 'c']);
  const [a, b, c] = await startAll();
  await step(a, 1);
  await c.maps.stock.get('k');
  await stopAll([b, c]);
  copy(directory('c'), `${directory('c')}.copy`);
  // Only a and c have the second write.
  const original = await start('c');
  await step(a, 2);
  await stopAll([a, original]);
  putBack(directory('c'));
  const lagging = await start('b');
  const onCopy = await start('c');
  await t.throwsAsync(lagging.maps.stock.get('k', { signal: AbortSignal.timeout(3_000) }));
  t.false(votes(onCopy));
  await onCopy.stop();
  const restarted = await start('c');
  t.false(votes(restarted));
  const back = await start('a');
  await allVote(restarted);
  await back.stop();
  t.like(await lagging.maps.stock.get('k'), { value: 2 });
  t.true(Math.max(...(await step(restarted))) < 100, 'nothing is lost, so nothing jumps');
});

test('H116 createNode: a voter that is killed on a copy has a new identity in its log', async (t) => {
  const [folder, network] = [dataFolder(t), memoryNetwork()];
  const make = () => ({ apply() {}, freeze: () => 0 });
  const start = async (id: string, name = id) => {
    const storage = fsStorage({ directory: join(folder, name) });
    const options = { id, members: ['a', 'b'], storage, transport: network.transport(id) };
    const node = await createNode({ ...options, state: { create: make, thaw: make } }).start();
    t.teardown(() => node.stop());
    return node;
  };
  const [a, b] = await Promise.all([start('a'), start('b')]);
  await a.append({ id: 'first', type: 'any' } as never);
  await b.stop();
  move(join(folder, 'b'));
  const moved = await start('b');
  // The files as a crash leaves them: without the snapshot of a stop, and without a sign of the copy.
  for (const name of readdirSync(join(folder, 'b')).filter((each) => /\.(seg|state)$/.test(each)))
    cpSync(join(folder, 'b', name), join(folder, 'killed', name));
  await moved.stop();
  const killed = await start('b', 'killed');
  await t.throwsAsync(a.append({ id: 'second', type: 'any' } as never, { signal: AbortSignal.timeout(2_000) }));
  t.deepEqual([killed.incarnation, killed.participation.type], [moved.incarnation, 'passive']);
  await killed.forceActive();
  await t.notThrowsAsync(a.append({ id: 'third', type: 'any' } as never));
});

test('H116 members that have all been moved keep their data, and need one forced vote on each of a majority', async (t) => {
  const { directory, startAll } = clusterOf(t, ['a', 'b', 'c']);
  const before = await startAll();
  await step(before[0], 7);
  await allVote(...before);
  await stopAll(before);
  for (const id of ['a', 'b', 'c']) move(directory(id));
  const [a, b, c] = await startAll();
  t.false([a, b, c].some(votes));
  await a.forceActive();
  await b.forceActive();
  await allVote(a, b, c);
  t.like(await c.maps.stock.get('k'), { value: 7 });
  await stopAll([a, b, c]);
  await allVote(...(await startAll()));
});

test('H116 the copy of a founder does not vote alone if its option names further members', async (t) => {
  const { directory, start } = clusterOf(t, ['a']);
  const first = await start('a');
  await step(first);
  await first.stop();
  move(directory('a'));
  t.false(votes(await start('a', ['a', 'b', 'c'])));
});

test('H116 after a forced vote, even a call that has waited on another member gets a higher token and version', async (t) => {
  const { directory, start, startAll } = clusterOf(t, ['a', 'b', 'c']);
  const [a, b, c] = await startAll();
  await allVote(a, b, c);
  await step(b);
  await a.maps.stock.get('k');
  await a.stop();
  for (let count = 0; count < 5; count += 1) await step(b);
  await stopAll([b, c]);
  rmSync(directory('b'), { recursive: true });
  const [survivor, empty] = await Promise.all([start('a'), start('b')]);
  await until('the log', () => empty.round > 0 && empty.round === survivor.round);
  const waiting = step(survivor);
  await empty.forceActive();
  const first = await waiting;
  t.true(Math.min(...first) > jump, first.join());
  await empty.forceActive();
  await empty.stop();
  await allVote(await start('b'));
  t.true(Math.max(...(await step(survivor))) < Math.max(...first) + 100, 'the jump happens once');
});

test('H116 a node that restarts between its forced vote and the jump makes up for the jump', async (t) => {
  const { directory, start, startAll } = clusterOf(t, ['a', 'b']);
  const [a, b] = await startAll();
  await step(a);
  await stopAll([a, b]);
  move(directory('b'));
  const alone = await start('b');
  await alone.forceActive();
  await alone.stop();
  const [, forced] = await startAll();
  t.true(Math.min(...(await step(forced))) > jump);
});

const dayMs = 86_400_000;

/** A cluster with a daily schedule, and a wall clock that stands at noon. */
function dailyCluster(t: ExecutionContext, members: readonly string[]) {
  let day = 20_000;
  const cluster = clusterOf(t, members, { ...systemClock, wallNow: () => (day + 0.5) * dayMs });
  const ran: number[] = [];
  /** Runs the schedule until it has dealt with today's tick. */
  const runToday = async (node: Member): Promise<void> => {
    const ending = new AbortController();
    const run = ({ scheduledAt }: { scheduledAt: Date }) => void ran.push(scheduledAt.getTime() / dayMs);
    const running = node.schedules.run('report', '0 0 * * *', run, { signal: ending.signal }).catch(() => {});
    await until('the tick', async () => {
      const status = (await node.schedules.list())[0];
      return Number(new Date(status?.nextAt ?? 0)) > day * dayMs && status?.running.length === 0;
    });
    ending.abort();
    await running;
  };
  return { ...cluster, ran, runToday, nextDay: () => ++day };
}

for (const origin of ['a new', 'a restored'])
  test(`H116 the sole member of ${origin} cluster runs no tick again on a copy, and runs the next one`, async (t) => {
    const { directory, network, nextDay, ran, runToday, start } = dailyCluster(t, ['a']);
    const live = async (): Promise<void> => {
      const node = await start('a');
      await runToday(node);
      await node.stop();
    };
    if (origin === 'a restored') {
      const place = { ...parts, id: 'a', members: ['a'], transport: network.transport('a') };
      const former = await start('a');
      await step(former);
      const starting = { as: 'founder', snapshot: await former.takeSnapshot() } as const;
      await former.stop();
      rmSync(directory('a'), { recursive: true });
      const restored = await startNode({ ...place, storage: directory('a'), starting });
      await step(restored as Member);
      await restored.stop();
    }
    await live();
    const expected: number[] = [];
    for (let restores = 0; restores < 2; restores += 1) {
      copy(directory('a'), `${directory('a')}.copy`);
      expected.push(nextDay());
      await live();
      putBack(directory('a'));
      await live();
      expected.push(nextDay());
      await live();
    }
    t.deepEqual(ran, expected);
  });

test('H116 no tick runs again after a forced vote', async (t) => {
  const { directory, nextDay, ran, runToday, start, startAll } = dailyCluster(t, ['a', 'b', 'c']);
  const [a, b, c] = await startAll();
  await allVote(a, b, c);
  await runToday(a);
  await a.stop();
  const today = nextDay();
  await runToday(b);
  await stopAll([b, c]);
  rmSync(directory('b'), { recursive: true });
  const [survivor, empty] = await Promise.all([start('a'), start('b')]);
  await until('the log', () => empty.round > 0 && empty.round === survivor.round);
  await Promise.all([runToday(survivor), empty.forceActive()]);
  const tomorrow = nextDay();
  await runToday(survivor);
  t.deepEqual(ran, [today, tomorrow]);
});
