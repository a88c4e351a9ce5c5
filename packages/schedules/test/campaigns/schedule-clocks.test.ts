// Goal: no wrong clock, step of the clocks or change of daylight saving time repeats a tick, or stops a schedule. Method: members and
// clients on a virtual clock.
import test from 'ava';
import { dateAt, kinds, range, scheduleCluster } from './schedule-cluster.ts';

const hourMs = 3_600_000;

for (const kind of kinds) {
  test(`${kind}: the wrong clock of one member, or of any client, changes nothing`, async (t) => {
    const cluster = await scheduleCluster(kind);
    for (const id of ['x', 'y', 'z']) cluster.skews.set(id, 24 * hourMs);
    cluster.joinAll({ missed: 'all' });
    for (const id of ['a', 'b'])
      for (const skewMs of [hourMs, -hourMs, 0]) {
        cluster.skews.set(id, skewMs);
        await cluster.clock.pass(2_000);
      }
    await cluster.passTo(15.9);
    t.deepEqual(cluster.ticks, range(1, 15));
    t.true(cluster.calls.every(({ tick, startedAt }) => startedAt >= tick));
    t.true(cluster.warnings.some((text) => /the clock of "." is 3600 s ahead of the majority/.test(text)));
  });

  test(`${kind}: if all clocks are an hour ahead for a while, the schedule returns with them, and repeats no tick`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: '*/2 * * * * *' });
    await cluster.passTo(3);
    cluster.step(hourMs);
    await cluster.passTo(3_609);
    cluster.step(-hourMs);
    await cluster.passTo(19);
    t.true(
      [2, 3_608, 18].every((tick) => cluster.ticks.includes(tick)),
      cluster.ticks.join(),
    );
    t.true(cluster.warnings.some((text) => text.includes('clocks went back')));
    cluster.step(hourMs - 24_000);
    await cluster.passTo(3_613);
    t.is(cluster.lastCall.tick, 3_612);
    t.is(new Set(cluster.ticks).size, cluster.calls.length);
  });

  test(`${kind}: a pause while a process reads the time is not taken for a step of the clocks`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.network.setAll({ delayMs: 10 });
    cluster.joinAll();
    await cluster.passTo(2.9);
    const { id } = cluster.lastCall;
    await cluster.clock.until(
      () => cluster.seconds > 3 && cluster.ids.some((to) => cluster.network.queuedFrames(to) > 0),
    );
    await cluster.clock.pass(kind === 'members' ? 5 : 15);
    cluster.pause(id);
    await cluster.passTo(18.5);
    cluster.resume(id);
    await cluster.passTo(20.9);
    t.deepEqual(
      cluster.warnings.filter((text) => text.includes('clock')),
      [],
    );
    t.is(new Set(cluster.ticks).size, cluster.calls.length);
  });
}

test('members: if all clocks step back, no tick runs again', async (t) => {
  for (const stepMs of [3_000, 15_000]) {
    const cluster = await scheduleCluster('members');
    cluster.joinAll();
    await cluster.passTo(20.5);
    cluster.step(-stepMs);
    await cluster.passTo(23.5);
    t.deepEqual(cluster.ticks, range(1, 23));
  }
});

test('daylight saving: 02:30 runs once in the night that lacks it, and once in the night that has it twice', async (t) => {
  const cluster = await scheduleCluster('members');
  cluster.joinAll({ expression: '30 2 * * *', timeZone: 'Europe/Berlin', missed: 'skip', lateMs: 60_000 });
  for (const time of ['03-28T00:30', '03-28T01:00', '03-28T01:30', '10-31T00:30', '10-31T01:30', '11-01T01:30']) {
    await cluster.clock.pass(500);
    cluster.originMs = Date.parse(`2027-${time}Z`) - cluster.clock.now;
    await cluster.clock.pass(6_000);
  }
  t.deepEqual(
    cluster.calls.map(({ scheduledAt }) => scheduledAt.toISOString().slice(5, 16)),
    ['03-28T01:00', '10-31T00:30', '11-01T01:30'],
  );
});

for (const fromSecond of [0, 20])
  test(`a member whose clock is two hours ahead from second ${fromSecond} on calls nothing overdue that is not`, async (t) => {
    const cluster = await scheduleCluster('members');
    const problemsOf = async (id: string) => (await cluster.clock.run(cluster.node(id).health())).problems.join();
    if (fromSecond === 0) cluster.skews.set('c', 2 * hourMs);
    void cluster.join('a', { expression: '0 * * * *' });
    await cluster.clock.run(cluster.worker('a').schedules.plan('mail', 'later', { at: dateAt(1_800) }));
    await cluster.passTo(20);
    cluster.skews.set('c', 2 * hourMs);
    await cluster.passTo(45);
    t.notRegex(`${await problemsOf('c')} ${cluster.warnings.join()}`, /overdue/);
    t.like(await cluster.clock.run(cluster.worker('c').schedules.jobKinds()), [{ due: 0, isOverdue: false }]);
    await cluster.clock.run(cluster.worker('a').schedules.plan('late', 'untaken', { at: dateAt(-100) }));
    await cluster.passTo(65);
    t.regex(await problemsOf('c'), /overdue work: jobs of the kind "late"[^,]*$/);
  });
