// Goal: the lock, the consumer and the configuration store also run as clients, and survive the loss of a member. Method: run the same
// files as client processes, and check everything that they print.
import { freePort, natsServer } from '@paxakos/servers';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { ProgramCluster, programIds } from './program-cluster.ts';
import { accepted, usesIn } from './uses-in.ts';

const idsOf = (name: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `${name}${at}`);

/** Lets a client set the limit, and waits until all watchers use it. Each change has the next limit, so limit and version are equal. */
async function change(cluster: ProgramCluster, id: string, limit: number, watchers: readonly string[]): Promise<void> {
  cluster.type(id, String(limit));
  await untilSeen(cluster, limit, watchers);
}

async function untilSeen(cluster: ProgramCluster, limit: number, watchers: readonly string[]): Promise<void> {
  const hasSeen = (lines: readonly string[]): boolean =>
    watchers.every((watcher) => lines.includes(`${watcher} uses the limit ${limit} of version ${limit}`));
  await cluster.untilPrinted(`all watchers see ${limit}`, hasSeen, 0);
}

const copies = 17;

if (isVerifying)
  test(`programs: ${3 * copies - 1} client processes run the three programs over NATS, while each member is killed in turn`, async (t) => {
    const nats = await natsServer();
    t.teardown(() => nats[Symbol.asyncDispose]());
    // The locks have the default duration. With 2 s, the 34 sessions would need 50 renewals a second, too many for a starved machine.
    const cluster = new ProgramCluster(t, 'config', { bus: nats.url, lockMs: 10_000 });
    const [lockers, candidates, watchers] = [
      idsOf('lock', copies),
      idsOf('consumer', copies),
      idsOf('config', copies - 1),
    ];
    await change(cluster, 'a', 1, programIds);
    // The watchers start first, because the others keep the members busy.
    await cluster.startClients(watchers, 'config');
    await untilSeen(cluster, 1, watchers);
    await cluster.startClients(candidates, 'consumer');
    await cluster.untilPrinted('a client runs the job', (lines) => usesIn(lines).length > 0);
    await cluster.startClients(lockers, 'lock');
    const hasEachLocker = (lines: readonly string[]): boolean => {
      const users = new Set(usesIn(lines).map(({ id }) => id));
      return lockers.every((id) => users.has(id));
    };
    await cluster.untilPrinted('each client has had the lock', hasEachLocker, 0);
    let limit = 1;
    for (const member of programIds) {
      await cluster.end(member, 'SIGKILL');
      await change(cluster, 'config0', ++limit, watchers);
      await cluster.untilPrinted(
        'the lock and the job go on',
        (lines) => new Set(usesIn(lines).map(({ verb }) => verb)).size === 3,
      );
      cluster.start(member);
      await change(cluster, member, ++limit, programIds);
    }
    await cluster.untilPrinted('each client has its turn', hasEachLocker);
    const jobs = () => accepted(usesIn(cluster.lines).filter(({ verb }) => verb === 'runs'));
    const elected = jobs().at(-1)?.id as string;
    await cluster.end(elected, 'SIGKILL');
    await cluster.untilPrinted('another client runs the job', () => jobs().at(-1)?.id !== elected);
    const others = [...lockers, ...candidates, ...watchers].filter((id) => id !== elected);
    t.deepEqual([...new Set(await Promise.all(others.map((id) => cluster.end(id, 'SIGTERM'))))], [0]);
    t.is(cluster.errors, '');

    const all = usesIn(cluster.lines);
    const owners = new Map(all.map(({ token, id }) => [token, id]));
    t.true(
      all.every(({ token, id }) => owners.get(token) === id),
      'each token has one holder',
    );
    const uses = accepted(all.filter(({ verb }) => verb !== 'runs'));
    for (const [at, use] of uses.entries())
      if (use.verb === 'writes') t.deepEqual(uses[at - 1], { ...use, verb: 'reads' });
    const expected = Array.from({ length: limit }, (_, at) => `the limit ${at + 1} of version ${at + 1}`);
    for (const id of watchers)
      t.deepEqual(
        cluster.lines.filter((line) => line.startsWith(`${id} uses`)),
        expected.map((text) => `${id} uses ${text}`),
      );
    t.log(`${uses.length} uses of the lock accepted; ${new Set(jobs().map(({ token }) => token)).size} terms`);
  });

test('programs: a client runs over tcp without an address, and survives the loss of each member', async (t) => {
  const members = await Promise.all(programIds.map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
  const cluster = new ProgramCluster(t, 'config', { bus: `tcp://${members.join()}` });
  await change(cluster, 'a', 1, programIds);
  cluster.start('worker');
  await change(cluster, 'worker', 2, ['worker', ...programIds]);
  let limit = 2;
  for (const member of programIds) {
    await cluster.end(member, 'SIGKILL');
    await change(cluster, 'worker', ++limit, ['worker']);
    cluster.start(member);
    await change(cluster, member, ++limit, ['worker', ...programIds]);
  }
  t.is(await cluster.end('worker', 'SIGTERM'), 0);
});
