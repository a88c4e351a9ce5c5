// Goal: an operation of presence costs at most 1.5 times as much beside 4,000 present processes as beside 100. Method: put their sessions
// into the log, and count the steps of all members and of a client, each of which watches the group, while no time passes.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { startedCluster } from '../client-cluster.ts';
import { kinds } from '../lock-user.ts';

const stepsOf = stepCounter(['/packages/decorations/leaser/', '/packages/coordination/build/src/', '/packages/link/']);

function joinEntry(at: number): never {
  const [holder, names, limit] = [`p${at}`, ['paxakos/presence/api'], Number.MAX_SAFE_INTEGER];
  const claims = [{ names, claim: `${holder}/life/2`, limit, queue: true, value: ['12345678', 0, at] }];
  return { id: holder, type: 'lease/take', holder, session: `${holder}/life/1`, durationMs: 600_000, claims } as never;
}

test.serial('presence: no operation depends on the number of present processes', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const users = { member: cluster.node('c'), client: await cluster.connect('w', 'b') };
  const lengths = new Map<string, number>();
  for (const { id, presence } of [...cluster.nodes, users.client])
    void (async () => {
      for await (const entries of presence.watch('api')) lengths.set(id, entries.length);
    })();
  await clock.run(users.member.presence.join('small'));
  const costs: Record<string, number>[] = [];
  for (const [from, to] of [
    [0, 100],
    [100, 4_000],
  ] as const) {
    const entries = Array.from({ length: to - from }, (_, at) => joinEntry(from + at));
    await clock.run(Promise.all(entries.map((entry) => cluster.node('a').append(entry))));
    await clock.pass(20);
    t.deepEqual([...lengths.values()], [to, to, to, to]);
    const cost: Record<string, number> = {};
    for (const kind of kinds) {
      const { presence } = users[kind];
      const entry = await clock.run(presence.join('api', 0));
      const operations: Readonly<Record<string, (at: number) => Promise<unknown>>> = {
        'join and leave': () => presence.join('api').then(({ leave }) => leave()),
        update: (at) => entry.update(at),
        'list another group': () => presence.list('small'),
        'watch another group': () => presence.watch('small').next(),
      };
      for (const [name, operate] of Object.entries(operations)) {
        // Late reports on the last operation must not count towards this one.
        await clock.pass(20);
        cost[`${kind}: ${name}`] = await stepsOf(async () => {
          for (let at = 0; at < 16; at += 1) await clock.run(operate(at));
        });
      }
      await clock.run(entry.leave());
    }
    costs.push(cost);
  }
  for (const [name, cost] of Object.entries(costs[0] ?? {})) {
    const ratio = (costs[1]?.[name] as number) / cost;
    t.log(`${name}: ${ratio.toFixed(2)}`);
    t.true(ratio <= 1.5, name);
  }
});
