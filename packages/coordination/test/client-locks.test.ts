// Goal: the locks and elections of a client have the guarantees of those of a member.
import test from 'ava';
import { collect, durationMs, startedCluster } from './client-cluster.ts';

test('locks: clients and members wait in one line, and each hand-over takes no time', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [v, w] = [await cluster.connect('v', 'b'), await cluster.connect('w', 'c')];
  const first = await clock.run(v.locks.take('x', { value: { port: 1 } }));
  const second = cluster.node('a').locks.take('x');
  await clock.pass(10);
  const places: number[] = [];
  const third = w.locks.take('x', { onPlace: (place) => places.push(place) });
  await clock.pass(3 * durationMs);
  t.deepEqual(await clock.run(w.locks.holdersOf('x')), [{ node: 'v', token: first.token, value: { port: 1 } }]);
  t.like(await clock.failure(w.locks.take('x', { waitMs: 0 })), { code: 'PAXAKOS_LEASE_TIMEOUT' });
  first.signal.onabort = () => void first.release();
  const before = clock.now;
  await clock.run(v.stop());
  t.false(first.isHeld);
  const middle = await clock.run(second);
  await clock.pass(1);
  await clock.run(middle.release());
  const last = await clock.run(third);
  t.true(clock.now - before < 10);
  t.true(first.token < middle.token && middle.token < last.token);
  t.deepEqual(places, [2, 1]);
  t.is(cluster.clockOf(v).pending, 0);
});

test('locks: a client that is cut off loses its lock before another one gets it', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const [v, w] = [await cluster.connect('v'), await cluster.connect('w')];
  // The answers are slow, so a validity that counted from their arrival would last too long.
  for (const id of cluster.ids) network.link(id, 'v').set({ delayMs: 700 });
  const lock = await clock.run(v.locks.take('x'));
  const appliedAt = clock.now - 1_400;
  network.cut('v');
  t.true(lock.expiresAt < appliedAt + durationMs);
  const next = await clock.run(w.locks.take('x'));
  t.true(lock.signal.aborted);
  t.true(next.token > lock.token);
});

test('locks: the waiting call of a paused client joins the line again after its claim was cleared', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const client = await cluster.connect('w');
  await clock.run((await clock.run(client.locks.take('y'))).release());
  const holder = await clock.run(cluster.node('a').locks.take('x'));
  network.pause('w');
  const waiting = client.locks.take('x');
  cluster.clockOf(client).freeze();
  await clock.pass(3 * durationMs);
  network.resume('w');
  await clock.run(client.locks.holdersOf('x'));
  await clock.run(client.locks.holdersOf('x'));
  cluster.clockOf(client).thaw();
  await clock.run(holder.release());
  t.true((await clock.run(waiting)).token > holder.token);
});

test('locks: a client gets an error and makes no claim if the members have no locks', async (t) => {
  const cluster = await startedCluster(7, { flags: { locks: false, elections: false } });
  const client = await cluster.connect('w');
  const { round } = cluster.node('a');
  await t.throwsAsync(cluster.clock.run(client.locks.take('x')), {
    code: 'PAXAKOS_INVALID',
    message: /switch locks on/,
  });
  t.is(cluster.node('a').round, round);
});

test('elections: a stopping client ends its job first; a watching client sees each leader', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [u, v, w] = [await cluster.connect('u'), await cluster.connect('v', 'b'), await cluster.connect('w', 'c')];
  const leaders = collect(u.elections.watch('cron'));
  const log: string[] = [];
  const runs: Promise<void>[] = [];
  for (const { id, elections } of [v, w]) {
    await clock.pass(10);
    const job = async ({ signal }: { readonly signal: AbortSignal }): Promise<void> => {
      log.push(`${id} begins`);
      await new Promise<void>((resolve) => signal.addEventListener('abort', () => clock.view().after(500, resolve)));
      log.push(`${id} ends`);
    };
    runs.push(elections.run('cron', job, { value: id }));
  }
  for (const client of [v, w, u]) {
    await clock.pass(10);
    await clock.run(client.stop());
  }
  await clock.run(Promise.all([...runs, leaders.end]));
  t.deepEqual(log, ['v begins', 'v ends', 'w begins', 'w ends']);
  t.deepEqual(
    leaders.items.map((leader) => leader?.value),
    [undefined, 'v', 'w', undefined],
  );
});
