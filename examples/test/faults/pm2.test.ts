// Goal: a service with `startReplica` loses nothing under pm2. Method: the real pm2 in cluster mode, with a home of its own, under load.
import { freePort } from '@paxakos/servers';
import { Starvation } from '@paxakos/testing';
import test from 'ava';
import { Pm2Daemon } from './pm2-daemon.ts';
import { healthAt, ReplicaSite, replicaProgram } from './replica-site.ts';

test('H100 pm2: a reload and scaling lose no request, tick or lock, and kills lose no write', async (t) => {
  const [site, starvation] = [new ReplicaSite(t), new Starvation(t)];
  const [port, pm2] = [await freePort(), new Pm2Daemon(t, site)];
  const env = { ...site.envOf({ storage: 'data' }), PORT: String(port) };
  const running = (): number[] => pm2.running();
  await pm2.start(replicaProgram, 'app', 3, env);
  await pm2.untilReady(3);
  const first = running();
  let endLoad = site.load(() => port);
  for (const [count, ...args] of [
    ['3', 'reload', 'app'],
    ['5', 'scale', 'app', '5'],
    ['1', 'scale', 'app', '1'],
    ['3', 'scale', 'app', '3'],
  ]) {
    await site.nextTick();
    await pm2.run(args, env);
    await pm2.untilReady(Number(count));
  }
  await site.nextTick();
  t.deepEqual(starvation.unexcused(await endLoad()), []);
  t.false(running().some((pid) => first.includes(pid)));
  site.checkEveryTick();
  t.log(`${site.acknowledged.length} requests and ${site.all('tick').length} ticks before the kills`);

  const { host } = await healthAt(port);
  t.true(running().includes(host?.pid as number));
  for (const victims of [() => [host?.pid as number], running]) {
    endLoad = site.load(() => port);
    await site.write(port);
    pm2.kill(victims());
    await pm2.untilReady(3);
    // pm2 never answers a connection that it has passed to a dying process, so this does not wait for the loops.
    void endLoad();
  }
  await site.nextTick();
  await site.checkSafety(port);
  t.deepEqual(starvation.unexcused(site.lostLocks()), []);
});
