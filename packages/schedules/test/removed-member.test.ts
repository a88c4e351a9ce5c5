// Goal: a removed node that keeps running leaves its schedules to others. Method: a cluster on a virtual clock.
import test from 'ava';
import { scheduleCluster } from './campaigns/schedule-cluster.ts';

const exiled = { code: 'PAXAKOS_EXILED' };
const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);

for (const isHeard of [true, false])
  test(`removal: a schedule ends on the node, ${isHeard ? 'which' : 'although none of'} the members answer, and goes on elsewhere`, async (t) => {
    const cluster = await scheduleCluster('members');
    const running = errorOf(cluster.join('c'));
    await cluster.passTo(3.5);
    void cluster.join('b');
    await cluster.clock.run(cluster.node('a').members.remove('c'));
    await cluster.clock.pass(100);
    if (!isHeard) cluster.network.cut('c');
    t.like(await cluster.clock.run(running), exiled);
    await cluster.passTo(10.5);
    t.like(cluster.lastCall, { id: 'b', tick: 10 });
  });
