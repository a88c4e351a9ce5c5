// A member tries queries on thawed copies of its state. These copies reveal a forgetful `freeze`, and must never reach `authorize`.
import test from 'ava';
import { applyWith, type ClientRequest, defineMember, type LogEntry } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

type Ban = LogEntry<'ban', { client: string }, void>;

const ban = (client: string): Ban => ({ id: crypto.randomUUID(), type: 'ban', client });
const bans = (banned: string[] = []) => ({
  banned,
  apply: applyWith<Ban>({ ban: ({ client }) => void banned.push(client) }),
  freeze: () => banned,
});
type Bans = ReturnType<typeof bans>;

const state = { create: bans, thaw: bans };
const queries = { count: ({ banned }: Bans) => banned.length, mutating: ({ banned }: Bans) => banned.push('ada') };

function capturing() {
  let last: Bans;
  const make = (banned?: string[]): Bans => {
    last = bans(banned);
    return last;
  };
  return {
    state: { create: make, thaw: make },
    authorize: ({ client }: ClientRequest) => !last.banned.includes(client),
  };
}

const taking = defineMember({ state, queries, authorize: ({ client }, _, { banned }) => !banned.includes(client) });
const { authorize, ...captured } = capturing();
const guards = {
  'takes the state': [taking, {}],
  'takes a state without locks': [taking, { locks: false }],
  'uses the state that was made last': [defineMember({ ...capturing(), queries }), {}],
  'uses that state, without locks': [defineMember({ ...capturing(), queries }), { locks: false }],
  'uses that state, in version 2': [defineMember({ ...capturing(), queries, version: 2 }), {}],
  'is a feature, and uses that state': [
    defineMember({ ...captured, queries }),
    { features: { clients: { authorize } } },
  ],
} as const;

for (const [name, [member, options]] of Object.entries(guards)) {
  test(`H108 a client that is banned after a query cannot write, if authorize ${name}`, async (t) => {
    const cluster = await new MemberCluster(['a']).startAll(member, options);
    const { clock } = cluster;
    const eve = await cluster.connect(member, 'eve');
    t.is(await clock.run(eve.query('count')), 0);
    await clock.run(eve.append(ban('eve')));
    await t.throwsAsync(clock.run(eve.append(ban('ada'))), { code: 'PAXAKOS_FORBIDDEN' });
    await t.throwsAsync(clock.run(cluster.node('a').query('mutating')), { code: 'PAXAKOS_QUERY' });
    t.is(await clock.run(cluster.node('a').query('count')), 1);
    const ada = await cluster.connect(member, 'ada');
    await clock.run(ada.append(ban('ada')));
    await t.throwsAsync(clock.run(ada.append(ban('bob'))), { code: 'PAXAKOS_FORBIDDEN' });
    await cluster.restart('a', member, options);
    t.is(await clock.run(cluster.node('a').query('count')), 2);
  });
}

test('H108 a query warns once if freeze forgets what it reads, and not if it only varies', async (t) => {
  const forgetful = () => ({ ...bans(), freeze: (): string[] => [] });
  const member = defineMember({
    state: { create: forgetful, thaw: forgetful },
    queries: { ...queries, chance: () => Math.random() },
  });
  const cluster = await new MemberCluster(['a']).startAll(member);
  const node = cluster.node('a');
  await cluster.clock.run(node.append(ban('eve')));
  await cluster.clock.run(node.query('chance'));
  t.deepEqual(cluster.warnings, []);
  for (const _ of [1, 2]) t.is(await cluster.clock.run(node.query('count')), 1);
  t.regex(cluster.warnings.join('\n'), /^freeze or thaw forgets a part of the state: the query "count".*$/);
  t.like(await cluster.clock.run(node.health()), { isHealthy: true, details: [{ code: 'stateIncomplete' }] });
});
