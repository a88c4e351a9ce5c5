// This file is only compiled. It checks that a member definition types each entrance.
import { defineRecipe } from '@paxakos/coordination';
import {
  type Client,
  connect,
  defineMember,
  type MemberOption,
  type Replica,
  startNode,
  startReplica,
} from '../../src/index.ts';
import { fee, member, pay, state } from '../bank.ts';

const url = new URL('../bank.js', import.meta.url);
const common = { members: ['a'], transport: 'memory:' };
declare function show(balance: number): void;

export async function typed(): Promise<void> {
  const node = await startNode({ ...common, id: 'a', member });
  const client = await connect({ ...common, member });
  const replica = await startReplica<typeof member>({ storage: 'data', member: url });
  show(await (await node.append(pay('ada', 5))).applied());
  show(await (await client.append(pay('ada', 5))).applied());
  show(await (await replica.append(pay('ada', 5))).applied());
  show(await node.read(({ own }) => own.balanceOf('ada'), { consistency: 'stale' }));
  // @ts-expect-error: the state has no such entries
  await node.append(fee('ada'));
  // @ts-expect-error: the state has no such entries
  await client.append(fee('ada'));
  // @ts-expect-error: the entry lacks its cents
  await replica.append({ id: '1', type: 'pay', to: 'ada' });
  for (const each of [node, client, replica] as Pick<typeof node, 'query' | 'watch' | 'maps'>[]) void each;
  show(await replica.query('balance', 'ada', { consistency: 'stale' }));
  show(await replica.query('thread'));
  show((await replica.maps.config.get('limit'))?.value ?? 0);
  for await (const balance of node.watch('balance', 'ada')) show(balance);
  // @ts-expect-error: there is no such query
  await replica.query('balanse', 'ada');
  // @ts-expect-error: the argument is a string
  await client.query('balance', 1);
  // @ts-expect-error: the argument is missing
  await node.query('balance');
  // @ts-expect-error: the result is no string
  (await replica.query('balance', 'ada')) satisfies string;
  // @ts-expect-error: there is no such map
  void replica.maps.confg;
}

/** The remedy that the compiler prints if `<typeof member>` hides the option `maps`. */
export async function withFurtherMaps(): Promise<void> {
  const options = { member: url as MemberOption<typeof member>, maps: { flags: true } } as const;
  const node = await startNode({ ...common, ...options, id: 'a' });
  const client = await connect({ ...common, ...options });
  const replica = await startReplica({ ...options, storage: 'data' });
  for (const { maps } of [node, client, replica]) {
    await maps.flags.set('on', true);
    show((await maps.config.get('limit'))?.value ?? 0);
  }
  // @ts-expect-error: there is no such query
  await node.query('balanse', 'ada');
  // @ts-expect-error: there is no such query
  await client.query('balanse', 'ada');
  // @ts-expect-error: there is no such query
  await replica.query('balanse', 'ada');
}

/** A URL has no type, so each entry and query is accepted. */
export async function untyped(): Promise<void> {
  const replica = await startReplica({ storage: 'data', member: url, maps: { flags: true } });
  await replica.append({ id: crypto.randomUUID(), type: 'pay', to: 'ada', cents: 5 });
  await replica.query('balance', 'ada');
  for await (const balance of replica.watch('balance', 'ada')) show(balance);
  await replica.maps.flags.set('on', true);
  void ([replica, replica] satisfies [Replica, Client]);
}

export async function parts(): Promise<void> {
  const visits = defineRecipe({ name: 'visits', create: () => ({ count: async () => 1 }) });
  const stateless = defineMember({ maps: { config: true }, decorations: [visits] });
  show(await (await startNode({ ...common, id: 'a', member: stateless })).visits.count());
  show(await (await startReplica({ storage: 'data', member: stateless })).visits.count());
  const plain = await startNode({ ...common, id: 'a', member: defineMember({ state }) });
  show(await plain.read((bank) => bank.balanceOf('ada'), { consistency: 'stale' }));
  // @ts-expect-error: a node without a definition has no queries
  void (await startNode({ ...common, id: 'a', state })).query;
  // @ts-expect-error: the state has no such method
  defineMember({ state, queries: { total: (bank) => bank.total() } });
}
