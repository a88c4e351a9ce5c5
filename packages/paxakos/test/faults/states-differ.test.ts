// Goal: a difference that only an operator can resolve shows at each place where operators look. Method: two members whose `apply` is not
// deterministic, with a client, the probe and the metrics; and two replicas.
import { setTimeout as sleep } from 'node:timers/promises';
import type { LogEntry } from '@paxakos/core';
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import { connect, defineMember, startNode, startReplica } from '../../src/index.ts';

/** Returns a state that is the same on all members, until an entry makes it the id of its member. */
function lastApplier(id: string) {
  let value = '';
  const apply = (_entry: LogEntry<'any'>): void => {
    value = id;
  };
  return { apply, freeze: () => value };
}

test('H61 startReplica: rejects on each founder if their first states differ', async (t) => {
  const common = { members: ['a', 'b'], transport: 'memory:first-states', logger: false } as const;
  const start = async (id: string) => {
    const create = () => ({ apply() {}, freeze: () => id });
    const member = defineMember({ state: { create, thaw: create } });
    await (await startReplica({ ...common, id, member, storage: dataFolder(t) })).stop();
  };
  const refusal = { code: 'PAXAKOS_INVALID', message: /^state\.create returns another state/ };
  await Promise.all(['a', 'b'].map((id) => t.throwsAsync(start(id), refusal)));
});

test('different states show in the health of members and clients, in the probe, in the metrics and in the log', async (t) => {
  const common = { members: ['a', 'b'], transport: 'memory:states-differ' };
  const lines: string[] = [];
  const note = (_fields: object, line: string): void => void lines.push(line);
  const start = async (id: string) => {
    const create = () => lastApplier(id);
    const node = await startNode({
      ...common,
      id,
      storage: false,
      locks: true,
      state: { create, thaw: create },
      admin: { port: 0 },
      features: { verify: { intervalMs: 100 }, clients: { authorize: () => false } },
      logger: { warn: note, error: note },
    });
    t.teardown(() => node.stop());
    return node;
  };
  const nodes = await Promise.all([start('a'), start('b')]);
  const warned = new Set<string>();
  for (const node of nodes) node.verify.onCheck(({ type }) => void (type === 'undecided' && warned.add(node.id)));
  await nodes[0].append({ id: 'first', type: 'any' });
  await until('both members have found the difference', () => warned.size === 2);
  const client = await connect({ ...common, logger: false });
  t.teardown(() => client.stop());
  for (const each of [...nodes, client]) {
    const { isHealthy, details } = await each.health({ waitMs: 60_000 });
    t.false(isHealthy);
    t.regex(details.find(({ code }) => code === 'statesDiffer')?.message ?? '', /differs from that of [ab] in round/);
  }
  const read = async (path: string): Promise<string> => (await fetch(new URL(path, nodes[0].admin.url))).text();
  t.regex(await read('/readyz'), /\[!\] statesDiffer: /);
  t.regex(await read('/api/status'), /differs from that of b/);
  t.regex(await read('/metrics'), /^paxakos_problem\{.*code="statesDiffer".*\} 1$/m);
  t.regex(lines.join('\n'), /differs from that of b.*usual causes/);
});

test('different states show in the health of replicas', async (t) => {
  const common = { members: ['a', 'b'], transport: 'memory:replicas-differ', logger: false } as const;
  const start = async (id: string) => {
    const create = () => lastApplier(id);
    const member = defineMember({ state: { create, thaw: create } });
    const features = { verify: { intervalMs: 100 } };
    const replica = await startReplica({ ...common, id, member, features, storage: dataFolder(t) });
    t.teardown(() => replica.stop());
    return replica;
  };
  const replicas = await Promise.all([start('a'), start('b')]);
  await replicas[0].append({ id: 'first', type: 'any' });
  for (const replica of replicas) {
    let health = await replica.health();
    for (; !health.details.some(({ code }) => code === 'statesDiffer'); health = await replica.health())
      await sleep(50);
    t.false(health.isHealthy);
  }
});
