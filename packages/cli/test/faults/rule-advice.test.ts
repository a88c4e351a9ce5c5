// Goal: for each public call, the rule that an error advises denies or allows that call. Method: a member with that rule, and a client.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { connect, defineMember, startNode } from 'paxakos';
import { authorizeBy } from '../../src/serve/client-rules.ts';
import { fieldsForMethod } from '../../src/serve/rule-methods.ts';
import { rulesOf } from '../../src/serve/rules-file.ts';

const create = () => ({ apply: () => 0, freeze: () => 0 });
const member = defineMember({ state: { create, thaw: create }, queries: { all: () => 0 } } as never);
const apis = { member, presence: true, schedules: true, maps: { config: true } };

// biome-ignore lint/suspicious/noExplicitAny: the calls are found by their names
type Call = (client: any, own: any) => unknown;

const first = async (items: AsyncIterable<unknown>): Promise<void> => {
  for await (const _ of items) return;
};
/** Runs a loop until its function is called. */
const once = (loop: (fn: () => void, options: { signal: AbortSignal }) => Promise<unknown>): Promise<unknown> => {
  const end = new AbortController();
  return loop(() => end.abort(), { signal: end.signal });
};

const calls: Record<string, Call> = {
  append: (client) => client.append({ id: crypto.randomUUID(), type: 'add' }),
  query: (client) => client.query('all'),
  watch: (client) => first(client.watch('all')),
  'maps.config.get': ({ maps }) => maps.config.get('k'),
  'maps.config.entries': ({ maps }) => maps.config.entries(),
  'maps.config.getMany': ({ maps }) => maps.config.getMany(['k', 'other']),
  'maps.config.watchEntries': ({ maps }) => first(maps.config.watchEntries({ reverse: true, limit: 1 })),
  'maps.config.getLimits': ({ maps }) => maps.config.getLimits(),
  'maps.config.getSharedLimits': ({ maps }) => maps.config.getSharedLimits(),
  'maps.config.setLimits': ({ maps }) => maps.config.setLimits({ keysMax: 100 }),
  // A change of `evicts` is stored even if the map has its limits already.
  'maps.config.setDefaultLimits': ({ maps }) => maps.config.setDefaultLimits({ keysMax: 100, evicts: true }),
  'maps.config.getExpiry': ({ maps }) => maps.config.getExpiry('k'),
  'maps.config.getOldest': ({ maps }) => maps.config.getOldest(1),
  'maps.config.set': ({ maps }) => maps.config.set('k', 1),
  'maps.config.increment': ({ maps }) => maps.config.increment('k'),
  'maps.config.watch': ({ maps }) => first(maps.config.watch('k')),
  'maps.config.delete': ({ maps }) => maps.config.delete('other'),
  'maps.transaction': ({ maps }) =>
    maps.transaction(({ config }: { config: Map<string, unknown> }) => void config.set('copy', config.get('k'))),
  'maps.getLimits': ({ maps }) => maps.getLimits(),
  'maps.setLimits': ({ maps }) => maps.setLimits({ keysMax: 70_000 }),
  'locks.take': async ({ locks }) => (await locks.take('door')).release(),
  'locks.using': ({ locks }) => locks.using('door', () => {}),
  'locks.holdersOf': ({ locks }) => locks.holdersOf('door'),
  'locks.list': ({ locks }) => locks.list(),
  'locks.watch': ({ locks }) => first(locks.watch('door')),
  async 'locks.revoke'({ locks }, own) {
    const lock = await own.locks.take('held');
    await locks.revoke('held').finally(() => lock.release());
  },
  'elections.run': ({ elections }) => once((fn, options) => elections.run('leader', fn, options)),
  'elections.leaderOf': ({ elections }) => elections.leaderOf('leader'),
  'elections.watch': ({ elections }) => first(elections.watch('leader')),
  'presence.join': async ({ presence }) => (await presence.join('web', 1)).leave(),
  'presence.list': ({ presence }) => presence.list('web'),
  'presence.watch': ({ presence }) => first(presence.watch('web')),
  'schedules.run': ({ schedules }) => once((fn, options) => schedules.run('own', 20, fn, options)),
  'schedules.list': ({ schedules }) => schedules.list(),
  'schedules.overview': ({ schedules }) => schedules.overview(),
  'schedules.history': ({ schedules }) => schedules.history('report'),
  'schedules.trigger': ({ schedules }) => schedules.trigger('report'),
  'schedules.pause': ({ schedules }) => schedules.pause('report'),
  'schedules.resume': ({ schedules }) => schedules.resume('report'),
  'schedules.remove': ({ schedules }) => schedules.remove('none'),
  'schedules.plan': ({ schedules }) => schedules.plan('mail', 'k'),
  'schedules.cancel': ({ schedules }) => schedules.cancel('mail', 'k'),
  async 'schedules.handle'({ schedules }, own) {
    await own.schedules.plan('work', 'k');
    await once((fn, options) => schedules.handle('work', fn, options));
  },
  async 'schedules.retry'({ schedules }, own) {
    await own.schedules.plan('broken', 'k');
    while ((await own.schedules.job('broken', 'k')).state !== 'failed');
    await schedules.retry('broken', 'k');
  },
  async 'schedules.runNow'({ schedules }, own) {
    await own.schedules.plan('mail', 'later', { at: new Date('8000-01-01') });
    await schedules.runNow('mail', 'later');
  },
  'schedules.job': ({ schedules }) => schedules.job('mail', 'k'),
  'schedules.jobs': ({ schedules }) => schedules.jobs('mail'),
  'schedules.pauseKind': ({ schedules }) => schedules.pauseKind('mail'),
  'schedules.resumeKind': ({ schedules }) => schedules.resumeKind('mail'),
  'schedules.jobKinds': ({ schedules }) => schedules.jobKinds(),
};

/** No declaration has these methods, except for `countEvictions` and `getClusterTime`, which need no right. */
const internal = [
  'maps.config.countEvictions',
  'maps.config.deferred',
  'maps.config.getClusterTime',
  'maps.config.operated',
  'presence.leaveAll',
  'schedules.withJobs',
];

function methodsOf(api: object): string[] {
  const names = new Set<string>();
  for (let each = api; each !== Object.prototype; each = Object.getPrototypeOf(each))
    for (const name of Object.getOwnPropertyNames(each)) names.add(name);
  return [...names].filter((name) => name !== 'constructor' && typeof Reflect.get(api, name) === 'function');
}

test('rules: the advice for each public call denies it, and alone allows it', async (t) => {
  t.timeout(300_000);
  const file = join(dataFolder(t), 'rules.json');
  let authorize = authorizeBy([], () => {});
  const network = memoryNetwork();
  const common = { ...apis, members: ['a'], logger: false };
  const features = { clients: { authorize: (request: never) => authorize(request) } };
  const own: Parameters<Call>[1] = await startNode({
    ...common,
    locks: true,
    elections: true,
    id: 'a',
    transport: network.transport('a'),
    storage: false,
    features,
  } as never);
  t.teardown(() => own.stop());
  await own.maps.config.set('k', 1);
  void own.schedules.run('report', '0 3 * * *', () => {});
  void own.schedules.handle('broken', () => Promise.reject(new Error('broken')));
  await own.schedules.history('report');

  let clients = 0;
  const outcomeUnder = async (rules: string, call: Call): Promise<unknown> => {
    writeFileSync(file, rules);
    authorize = authorizeBy(rulesOf(file, () => {}) ?? [], () => {});
    const id = `web-${++clients}`;
    const client = await connect({ ...common, id, transport: network.transport(id) } as never);
    try {
      return await call(client, own);
    } catch (error) {
      return { code: Object(error).code ?? String(error) };
    } finally {
      await client.stop();
    }
  };
  const found = await outcomeUnder('[{ "allow": "*" }]', (client) =>
    ['maps', 'maps.config', 'locks', 'elections', 'presence', 'schedules'].flatMap((path) =>
      methodsOf(path.split('.').reduce((api, name) => api[name], client)).map((name) => `${path}.${name}`),
    ),
  );
  t.deepEqual(
    (found as string[]).filter((name) => !(name in calls) && !internal.includes(name)),
    [],
  );
  const flaws: string[] = [];
  for (const [name, call] of Object.entries(calls)) {
    const [denied, allowed] = [fieldsForMethod('deny', name), fieldsForMethod('allow', name)];
    if (Object(await outcomeUnder(`[{ ${denied} }, { "allow": "*" }]`, call)).code !== 'PAXAKOS_FORBIDDEN')
      flaws.push(`${name} passes ${denied}`);
    const { code } = Object(await outcomeUnder(`[{ ${allowed} }]`, call));
    if (code !== undefined) flaws.push(`${name} fails with ${code} under ${allowed}`);
  }
  t.deepEqual(flaws, []);
});
