// Goal: a call that looks as if it were meant otherwise is refused. Method: a member and a client on a virtual clock.
import test from 'ava';
import { defineMember, type HandlerContext, type Schedules } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

for (const who of ['member', 'client'])
  test(`revoke: on a ${who}, a token that is undefined is refused, and ends no holder`, async (t) => {
    const cluster = await new MemberCluster(['a']).startAll(undefined);
    const { clock } = cluster;
    const { locks } = who === 'member' ? cluster.node('a') : await cluster.connect();
    const lock = await clock.run(locks.take('door'));
    await t.throwsAsync(clock.run(locks.revoke('door', { token: undefined } as never)), { code: 'PAXAKOS_INVALID' });
    t.true(lock.isHeld);
    t.is((await clock.run(locks.revoke('door'))).length, 1);
  });

test('plan: the job of a handler that makes a Date from Unix seconds fails, and does not run', async (t) => {
  const apply = (_: object, { plan }: HandlerContext) => plan('mail', 'k', { at: new Date(1_800_000_017) });
  const create = () => ({ apply, freeze: () => 0 });
  const member = defineMember({ state: { create, thaw: create } } as never);
  const cluster = await new MemberCluster(['a']).startAll(member, { schedules: true });
  const { schedules } = cluster.node('a') as unknown as { readonly schedules: Schedules };
  let runs = 0;
  void schedules.handle('mail', () => void runs++, { failed: 'retry' });
  await cluster.clock.run(cluster.node('a').append({ id: '1', type: 'order' }));
  await cluster.clock.pass(1_000);
  const job = await cluster.clock.run(schedules.job('mail', 'k'));
  t.deepEqual([runs, job?.state], [0, 'failed']);
  t.regex(`${job?.error}`, /and not 2027-01-15T08:00:17.000Z/);
});
