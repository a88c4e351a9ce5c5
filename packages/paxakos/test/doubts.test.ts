// Goal: a call that looks as if it were meant otherwise causes a warning. Method: a member and a client on a virtual clock.
import test from 'ava';
import { defineMember, type HandlerContext } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

for (const who of ['member', 'client'])
  test(`revoke: on a ${who}, a token that is undefined causes a warning, and no token none`, async (t) => {
    const cluster = await new MemberCluster(['a']).startAll(undefined);
    const { clock, warnings } = cluster;
    const { locks } = who === 'member' ? cluster.node('a') : await cluster.connect();
    await clock.run(locks.revoke('door'));
    t.deepEqual(warnings, []);
    await clock.run(locks.revoke('door', { token: undefined } as never));
    t.regex(warnings.join(), /revoke\("door"\) got the token undefined, so it ends every holder/);
  });

test('plan: a handler that makes a Date from Unix seconds causes one warning', async (t) => {
  const apply = (_: object, { plan }: HandlerContext) => plan('mail', 'k', { at: new Date(1_800_000_017) });
  const create = () => ({ apply, freeze: () => 0 });
  const member = defineMember({ state: { create, thaw: create } } as never);
  const cluster = await new MemberCluster(['a']).startAll(member, { schedules: true });
  for (const id of ['1', '2']) await cluster.clock.run(cluster.node('a').append({ id, type: 'order' }));
  await cluster.clock.pass(100);
  t.is(cluster.warnings.filter((line) => line.includes('and not 2027-01-15T08:00:17.000Z')).length, 1);
});
