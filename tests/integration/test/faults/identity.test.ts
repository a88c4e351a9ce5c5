// Goal: program options, names and copies of disks do not change who a node is, or whether it votes (rules P9 and P13 to P16).
// Method: nodes in their own processes over one NATS server. Each test repeats a common mistake of operators, and then compares
// the logs.
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { brokers } from './fault-brokers.ts';
import { type IdentityOptions, IdentityProcess } from './identity-process.ts';

const founders = ['a', 'b', 'c'];

/** Returns a function that starts a node. The directories of these nodes are in `folder`. */
function launcher(t: ExecutionContext, bus: string, folder: string = dataFolder(t)) {
  return (id: string, given: Partial<IdentityOptions> = {}) =>
    IdentityProcess.start(t, { id, members: founders, data: join(folder, id), bus, ...given });
}

/** Fails if the nodes have different logs, or if an acknowledged entry is missing or occurs twice. */
async function areOneLog(t: ExecutionContext, nodes: readonly IdentityProcess[]): Promise<void> {
  const rounds = await Promise.all(nodes.map(async (node) => (await node.look()).round));
  const target = Math.max(...rounds);
  const all = await Promise.all(nodes.map((node) => node.shows('has caught up', ({ round }) => round >= target)));
  const [first] = all;
  for (const { texts } of all) t.deepEqual(texts, first?.texts);
  const acknowledged = nodes.flatMap((node) => [...node.acknowledged]);
  for (const [text] of acknowledged) t.is(first?.texts.filter((other) => other === text).length, 1, text);
  const owners = new Map(acknowledged.map(([text, round]) => [round, text]));
  t.is(owners.size, acknowledged.length, 'no round was acknowledged for two entries');
}

if (isVerifying)
  test('H75: changing the members and window options has no effect once a cluster is founded', async (t) => {
    const { url } = await brokers.NATS.start(t);
    const start = launcher(t, url);
    const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
    await a.commit('first');
    await a.kill();
    const edited = { members: ['a', 'b', 'c', 'd', 'e'], concurrency: 4 };
    const rest = [await start('a', edited), await start('d', edited), await start('e', edited)] as const;
    await rest[0].commit('second');
    await until('the edited node reports the difference', () =>
      rest[0].troubles.some((text) => text.includes('members')),
    );
    // First, only a, d and e run. They are three of the five members in the edited options, but only a is one of the three members
    // in the log. Then, only b and c run. So the two groups cannot communicate.
    for (const node of [b, c]) node.pause();
    for (const node of rest) node.append('A');
    await sleep(3_000);
    t.deepEqual(
      rest.map((node) => node.acknowledged.has('A')),
      [false, false, false],
    );
    for (const node of rest) node.pause();
    for (const node of [b, c]) node.resume();
    await b.commit('B');
    for (const node of rest) node.resume();
    await until('the append of A ends', () => rest[0].hasAnswered('A'));
    await rest[0].commit('last');
    t.deepEqual((await b.look()).members, founders);
    await areOneLog(t, [rest[0], b, c]);
  });

if (isVerifying)
  test('H71: two clusters with the same name and members ignore each other and report the clash', async (t) => {
    const buses = [await brokers.NATS.start(t), await brokers.NATS.start(t)] as const;
    const folders = [dataFolder(t), dataFolder(t)] as const;
    const clusters = await Promise.all(
      buses.map(({ url }, index) => Promise.all(founders.map((id) => launcher(t, url, folders[index])(id)))),
    );
    await Promise.all(clusters.map((nodes, index) => nodes[0]?.commit(`${index}`)));
    await Promise.all((clusters[1] ?? []).map((node) => node.kill()));
    const ours = clusters[0] as IdentityProcess[];
    const theirs = await Promise.all(founders.map((id) => launcher(t, buses[0].url, folders[1])(id)));
    for (let count = 0; count < 6; count += 1)
      await Promise.all([ours[count % 3]?.commit(`0.${count}`), theirs[count % 3]?.commit(`1.${count}`)]);
    for (const [index, nodes] of [ours, theirs].entries()) {
      await areOneLog(t, nodes);
      const { texts } = await (nodes[0] as IdentityProcess).look();
      t.true(texts.every((text) => text.startsWith(`${index}`)));
    }
    for (const node of [...ours, ...theirs])
      await until('each node reports the other cluster', () =>
        node.troubles.some((text) => text.includes('another cluster')),
      );
  });

test('H72: a second set of processes with the same ids and empty disks fails, and the first set continues to vote', async (t) => {
  const { url } = await brokers.NATS.start(t);
  const first = await Promise.all(founders.map((id) => launcher(t, url)(id)));
  await first[0]?.commit('before');
  const { round } = await (first[0] as IdentityProcess).look();
  const second = await Promise.all(founders.map((id) => launcher(t, url, dataFolder(t))(id)));
  await until('each newcomer fails', () => second.every(({ failure }) => failure !== undefined));
  t.deepEqual(new Set(second.map(({ failure }) => failure)), new Set(['PAXAKOS_OCCUPIED']));
  for (const node of first) {
    const { participation, status } = await node.look();
    t.is(participation, 'active');
    t.not(status, 'failed');
  }
  t.true(((await first[0]?.look())?.round ?? 0) < round + 10, 'the newcomers must not make the log grow');
  await first[1]?.commit('after');
  await areOneLog(t, first);
});

if (isVerifying)
  test('H74: the second of two processes with the same id fails, and the first one continues to vote', async (t) => {
    const { url } = await brokers.NATS.start(t);
    const start = launcher(t, url);
    const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
    await a.commit('before');
    const second = await launcher(t, url, dataFolder(t))('c');
    await until('the second process fails', () => second.failure !== undefined);
    t.is(second.failure, 'PAXAKOS_OCCUPIED');
    await c.commit('after');
    t.is((await c.look()).participation, 'active');
    await areOneLog(t, [a, b, c]);
  });

test('H73: a node that runs on a copied disk alongside the original is detected, and no log diverges', async (t) => {
  const { url } = await brokers.NATS.start(t);
  const folder = dataFolder(t);
  const start = launcher(t, url, folder);
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  await a.commit('before');
  await c.kill();
  const copied = join(dataFolder(t), 'c');
  // Without its lock files, the copy goes unnoticed, like a clone of the whole volume. A socket cannot be copied.
  await cp(join(folder, 'c'), copied, { recursive: true, filter: (path) => !/\.sock$|claim-\d+$/.test(path) });
  const startBoth = () => Promise.all([start('c'), start('c', { data: copied })]);
  const idle = await startBoth();
  await until('one of the idle copies fails', () => idle.some(({ failure }) => failure !== undefined));
  t.deepEqual(
    idle.flatMap(({ failure }) => failure ?? []),
    ['PAXAKOS_CLONED'],
  );
  await Promise.all(idle.map((node) => node.kill()));
  const both = await startBoth();
  const load = (async () => {
    for (let count = 0; count < 20; count += 1) await b.commit(`${count}`);
  })();
  await a.kill();
  const again = await start('a');
  await until('one of the copies fails', () => both.some(({ failure }) => failure !== undefined));
  await load;
  await again.commit('after');
  // Under load, one copy may vote before the other has announced itself. The slower one then lacks a vote, like any older copy (H9).
  for (const { failure } of both)
    t.true([undefined, 'PAXAKOS_CLONED', 'PAXAKOS_ROLLED_BACK'].includes(failure), failure);
  t.deepEqual([again.failure, b.failure], [undefined, undefined], 'the other nodes are not affected');
  await areOneLog(t, [again, b, ...both.filter(({ failure }) => failure === undefined)]);
});

test('H9, H43: a killed node whose log has a zeroed end learns from its peer that it has lost votes', async (t) => {
  const { url } = await brokers.NATS.start(t);
  const folder = dataFolder(t);
  const start = launcher(t, url, folder);
  // By default, a short pause inside `apply` causes a snapshot. The storage itself would then refuse the log.
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c', { snapshotEveryBytes: 2 ** 30 })]);
  await a.commit('before');
  // From now on, each commit needs the vote of c.
  await b.kill();
  await a.commit('kept');
  const segment = join(folder, 'c', 'log-0000000000000001.seg');
  const end = (await readFile(segment)).findLastIndex((byte) => byte !== 0) + 1;
  for (let count = 0; count < 5; count += 1) await a.commit(`${count}`);
  await c.kill();
  await writeFile(segment, (await readFile(segment)).fill(0, end));
  // On a slow machine, the sync mark may already cover the zeroed records, like a snapshot.
  for (const name of await readdir(join(folder, 'c')))
    if (name.startsWith('synced-')) await rm(join(folder, 'c', name));
  const again = await start('c');
  await until('c fails', () => again.failure !== undefined);
  t.is(again.failure, 'PAXAKOS_ROLLED_BACK');
});
