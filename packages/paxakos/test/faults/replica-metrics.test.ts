// Goal: the metrics of a member show what its replicas do. Method: a real directory, socket and thread.
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';
import { keyvStore } from '../../src/stores.ts';

test('startReplica: /metrics counts the scheduled runs, the lock calls and the evictions of the host and of another replica', async (t) => {
  const port = await freePort();
  const options = {
    storage: dataFolder(t),
    schedules: true,
    maps: { 'my "cache"': true },
    admin: { port },
    logger: false,
  } as const;
  await using host = await startReplica(options);
  await using other = await startReplica({ ...options, canHost: false });
  const runFive = async ({ schedules }: typeof host, name: string): Promise<void> => {
    const ending = new AbortController();
    let runs = 0;
    await schedules.run(name, 100, () => ++runs === 5 && ending.abort(), { signal: ending.signal });
  };
  await Promise.all([runFive(host, 'a'), runFive(other, 'b')]);
  await host.locks.take('x');
  await t.throwsAsync(other.locks.take('x', { waitMs: 0 }));
  await host.maps['my "cache"'].setLimits({ keysMax: 2 });
  for (const [name, { maps }] of Object.entries({ host, other })) {
    const cache = keyvStore(maps['my "cache"'], { whenFull: 'evict', timeoutMs: livenessMs });
    for (const key of 'abc') await cache.set(name + key, 1);
  }
  const expected = [
    /^paxakos_map_evictions_total{.*map="my \\"cache\\"".*} 4$/m,
    /^paxakos_schedule_runs_total{.*"succeeded".*} 10$/m,
    /^paxakos_schedule_run_duration_seconds_count{.*} 10$/m,
    /^paxakos_lock_failures_total{.*LEASE_TIMEOUT.*} 1$/m,
    /^paxakos_lock_wait_duration_seconds_count{.*} 1$/m,
  ];
  let text = '';
  for (const end = performance.now() + livenessMs; performance.now() < end; await sleep(50)) {
    text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    if (expected.every((series) => series.test(text))) break;
  }
  for (const series of expected) t.regex(text, series);
});

test('startReplica: /metrics counts the runs of a replica under their kind of job', async (t) => {
  const port = await freePort();
  await using replica = await startReplica({ storage: dataFolder(t), schedules: true, admin: { port }, logger: false });
  void replica.schedules.handle('mail', () => {});
  await replica.schedules.plan('mail', 'a');
  const series = /^paxakos_job_kind_runs_total{.*kind="mail",outcome="succeeded"} 1$/m;
  let text = '';
  for (const end = performance.now() + livenessMs; performance.now() < end && !series.test(text); await sleep(50))
    text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  t.regex(text, series);
});
