// Goal: a client learns nothing about a schedule that `authorize` denies to it. Method: clients on a virtual clock.
import test from 'ava';
import { range, ScheduleCluster } from './schedule-cluster.ts';

test('P14 list and history hide a denied schedule, and its neighbours keep running', async (t) => {
  const cluster = new ScheduleCluster('clients');
  cluster.clientsOptions = {
    // A process must see the records of the schedules that it runs, even if it may not list them.
    authorize: ({ client, operation, name }) =>
      client !== 'x' || !(name.startsWith('billing') || (name === 'report' && operation === 'listSchedules')),
  };
  await cluster.begin();
  void cluster.join('y', { name: 'billing', job: () => Promise.reject(new Error('card 4111 declined')) });
  // From the 129th on, the schedules of a process try to share one watch.
  const own = range(100, 229).map((at) => `job ${at}`);
  for (const name of own) void cluster.join('x', { name, expression: '@yearly' });
  void cluster.join('x', { expression: '@yearly' });
  await cluster.passTo(1.5);
  await cluster.clock.run(cluster.worker('z').schedules.trigger('report'));
  await cluster.clock.until(() => cluster.calls.some(({ name }) => name === 'report'));
  const namesAt = async (id: string): Promise<string[]> => (await cluster.list(id)).map(({ name }) => name);
  t.deepEqual(await namesAt('x'), own);
  t.deepEqual(await namesAt('z'), ['billing', ...own, 'report']);
  await t.throwsAsync(cluster.clock.run(cluster.worker('x').schedules.history('billing')), {
    code: 'PAXAKOS_FORBIDDEN',
  });
});
