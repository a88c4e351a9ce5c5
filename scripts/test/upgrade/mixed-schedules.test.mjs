// Goal: both releases share a schedule, its pause and its history (H41). Method: a client of one release runs the schedule and pauses it.
// Then only the member, which has the other release, runs it.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import * as present from 'paxakos';
import { importPrevious } from '../../releases/releases.mjs';

for (const old of ['member', 'client'])
  test(`H41: no tick runs twice or in a pause, if the ${old} has the previous release`, async (t) => {
    const folder = dataFolder(t);
    const former = await importPrevious(folder);
    const [{ startNode }, { connect }] = old === 'member' ? [former, present] : [present, former];
    const shared = { members: [{ id: 'a' }], transport: `tcp+unix://${folder}`, schedules: true, logger: false };
    const node = await startNode({ ...shared, id: 'a', storage: join(folder, 'data') });
    const client = await connect(shared);
    t.teardown(() => client.stop().finally(() => node.stop()));
    const ticks = [];
    const job = ({ scheduledAt }) => ticks.push(Number(scheduledAt));
    const options = { missed: 'all' };
    const twoMore = () => {
      const count = ticks.length;
      return until('two more ticks', () => ticks.length >= count + 2);
    };

    const withdrawal = new AbortController();
    const running = client.schedules.run('report', 500, job, { ...options, signal: withdrawal.signal });
    await twoMore();
    await client.schedules.pause('report');
    const pausedAt = Date.now();
    withdrawal.abort();
    await running;
    void node.schedules.run('report', 500, job, options);
    await node.schedules.list();
    await sleep(1_500);
    const resumedAt = Date.now();
    await client.schedules.resume('report');
    await twoMore();

    t.false(ticks.some((tick) => tick > pausedAt && tick < resumedAt));
    t.is(new Set(ticks).size, ticks.length);
    const nodes = (await client.schedules.history('report')).map((run) => run.node);
    t.deepEqual([nodes[0], nodes.at(-1)], ['a', client.id]);
  });
