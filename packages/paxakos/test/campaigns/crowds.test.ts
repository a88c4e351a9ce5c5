// Goal: a member's locks overtake its own backlog of small entries, which keep their order. Method: compare rounds, on a virtual clock.
import test from 'ava';
import { times } from '../heavy/loads.ts';
import { type Caller, member, turn } from '../heavy/shelf.ts';
import { MemberCluster } from '../member-cluster.ts';

for (const id of ['a', 'b'])
  test.serial(`H113: a lock of member ${id} waits for a bounded number of its small entries`, async (t) => {
    const cluster = await new MemberCluster(['a', 'b']).startAll(member, { elections: true });
    const { clock, network } = cluster;
    network.setAll({ delayMs: 1 });
    const node = cluster.node(id) as unknown as Caller;
    await clock.run(Promise.all([node.locks.take('first'), node.append(turn())]));
    await clock.pass(100);
    let [turns, ahead] = [0, Number.POSITIVE_INFINITY];
    cluster.node(id).on('apply', ({ entry }) => {
      if (entry?.type.startsWith('lease/')) ahead = Math.min(ahead, turns);
      else turns += 1;
    });
    const commits = Promise.all(times(20_000, () => node.append(turn())));
    await clock.run(node.locks.take('second'));
    const rounds = (await clock.run(commits)).map((commit) => Reflect.get(commit, 'round') as number);
    t.true(ahead <= 8_192, `${ahead}`);
    t.true(rounds.every((round, at) => round > (rounds[at - 1] ?? 0)));
  });
