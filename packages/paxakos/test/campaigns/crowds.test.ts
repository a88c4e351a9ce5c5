// Goal: a member's locks overtake its own backlog of small entries, which keep their order and have a limit. Method: compare rounds, on
// a virtual clock.
import test from 'ava';
import { tally, times } from '../heavy/loads.ts';
import { type Caller, member, turn } from '../heavy/shelf.ts';
import { MemberCluster } from '../member-cluster.ts';

/** Starts two members. `count.ahead` is the number of further entries that one of them applies before the next entry of a lock. */
async function started(role: 'leader' | 'follower', more: object = {}) {
  const cluster = await new MemberCluster(['a', 'b']).startAll(member, { elections: true, ...more });
  const { clock, network } = cluster;
  network.setAll({ delayMs: 1 });
  await clock.run(cluster.node('a').append(turn()));
  await clock.pass(100);
  const own = cluster.node((cluster.node('a').status === 'leading') === (role === 'leader') ? 'a' : 'b');
  const node = own as unknown as Caller;
  await clock.run(Promise.all([node.locks.take('first'), node.append(turn())]));
  await clock.pass(100);
  const count = { turns: 0, ahead: Number.POSITIVE_INFINITY };
  own.on('apply', ({ entry }) => {
    if (entry?.type.startsWith('lease/')) count.ahead = Math.min(count.ahead, count.turns);
    else count.turns += 1;
  });
  return { clock, count, node, own };
}

for (const role of ['leader', 'follower'] as const)
  test.serial(`H113: a lock of the ${role} waits for a bounded number of its small entries`, async (t) => {
    const { clock, count, node } = await started(role);
    const commits = Promise.all(times(20_000, () => node.append(turn())));
    await clock.run(node.locks.take('second'));
    const rounds = (await clock.run(commits)).map(({ round }) => round);
    t.true(count.ahead <= 8_192, `${count.ahead}`);
    t.true(rounds.every((round, at) => round > (rounds[at - 1] ?? 0)));
  });

test.serial('H113: a large entry of many locks overtakes the small entries too', async (t) => {
  const { clock, count, node } = await started('leader');
  void times(12_000, () => node.append(turn()));
  await clock.run(Promise.all(times(100, (at) => node.locks.take(`${at}`.padEnd(60, 'x')))));
  t.true(count.ahead <= 8_192, `${count.ahead}`);
});

test.serial('H113: the waiting entries of another session do not put the backlog in front of a lock', async (t) => {
  const { clock, count, node, own } = await started('leader');
  const session = await clock.run(own.session());
  void times(20_000, () => node.append(turn()));
  for (const bytes of [5_000, 0]) void own.append(turn(0, bytes) as never, { session: session.next() });
  await clock.run(node.locks.take('second'));
  t.true(count.ahead <= 8_192, `${count.ahead}`);
});

test.serial('H113: a leader refuses the entries beyond its tuning.queuedBytesMax, and no lock', async (t) => {
  const limits = { tuning: { queuedBytesMax: 10_000 * 1_024 }, features: { delegation: { queuedBytesMax: 100_000 } } };
  const { clock, count, node } = await started('leader', limits);
  const counts = tally(20_000, () => node.append(turn()));
  await clock.run(node.locks.take('second'));
  const { ok = 0, ...failed } = await clock.run(counts);
  t.true(ok > 10_000 && ok <= 10_000 + 8_192, `${ok}`);
  t.deepEqual(failed, { PAXAKOS_OVERLOADED: 20_000 - ok });
  t.true(count.ahead <= 8_192, `${count.ahead}`);
});
