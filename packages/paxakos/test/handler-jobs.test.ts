// Goal: the jobs of a handler commit with its entry, run until they have finished once, and never stop a member. Method: nodes on a virtual
// clock, whose entries say what the handler does.
import { defineInternalDecoration } from '@paxakos/core/internal';
import type { JobRun, Schedules } from '@paxakos/schedules';
import '@paxakos/schedules';
import test from 'ava';
import { applyWith, type ClusterMaps, defineMember, type HandlerContext, type LogEntry } from '../src/index.ts';
import { collect, MemberCluster, type Untyped } from './member-cluster.ts';

type Act = (context: HandlerContext) => void;
type Entry = LogEntry<'act', { at: number }, number>;
const options = { schedules: true, maps: { config: true } };

class Planning extends MemberCluster {
  readonly acts: Act[] = [];
  readonly runs: string[] = [];
  readonly #create = (count = 0) => ({
    apply: applyWith<Entry>({
      act: ({ at }, context) => {
        this.acts[at]?.(context);
        return ++count;
      },
    }),
    freeze: () => count,
  });
  readonly state = { create: this.#create, thaw: this.#create };
  readonly member = defineMember({ state: this.state });

  static of(ids: readonly string[], more: object = options): Promise<Planning> {
    const cluster = new Planning(ids);
    return cluster.startAll(cluster.member, more);
  }

  async act(act: Act): Promise<unknown> {
    const at = this.acts.push(act) - 1;
    const commit = await this.clock.run(this.node('a').append({ id: `act ${at}`, type: 'act', at } as never));
    return await this.clock.run(commit.applied());
  }

  schedules(id = 'a'): Schedules {
    return Reflect.get(this.node(id), 'schedules');
  }

  async keys(kind = 'mail', id = 'a'): Promise<string[]> {
    return (await this.clock.run(this.schedules(id).jobs(kind))).map(({ key }) => key);
  }

  async handle(id = 'a'): Promise<void> {
    void this.schedules(id).handle('mail', ({ key, data }: JobRun) => void this.runs.push(`${key} ${String(data)}`));
    await this.clock.pass(5_000);
  }
}

const never = new Date('8000-01-01');
const sleep = ({ clock }: Planning) => new Promise<void>((resolve) => void clock.view().after(1_000, resolve));

test('H112: a handler plans, moves and cancels, and a member that catches up repeats no finished job', async (t) => {
  const cluster = await Planning.of(['a', 'b', 'c']);
  await cluster.stop('c');
  await cluster.act(({ plan }) => {
    const data = ['ada'];
    plan('mail', 'now', { data });
    data.push('too late');
    for (const key of ['moved', 'cancelled', 'later']) plan('mail', key, { at: never });
  });
  await cluster.handle('b');
  await cluster.act(({ plan, cancel }) => {
    plan('mail', 'moved', { data: 'bob' });
    cancel('mail', 'cancelled');
  });
  await cluster.act(() => {});
  await cluster.start('c', cluster.member, options);
  await cluster.handle('c');
  await cluster.restart('a', cluster.member, options);
  await cluster.handle('a');
  t.deepEqual(cluster.runs, ['now ada', 'moved bob']);
  t.deepEqual(await cluster.keys('mail', 'c'), ['later']);
});

test('H112: an invalid argument becomes a failed job and a warning, and the member goes on', async (t) => {
  const cluster = await Planning.of(['a']);
  const wrong = [[''], ['mail', 7], ['mail', 'x'.repeat(600)], ['mail', 'good', null], ['mail', 'good', never]];
  const invalid = [{ at: new Date(Number.NaN) }, { at: 5 }, { data: 1n }, { data: 'x'.repeat(2 ** 20) }, { delay: 1 }];
  const outcome = await cluster.act(({ plan, cancel }) => {
    plan('mail', 'good', { data: 1 });
    for (const given of [...wrong, ...invalid.map((each) => ['mail', 'good', each])]) Reflect.apply(plan, null, given);
    cancel('mail', '');
  });
  await cluster.handle();
  const failed = await cluster.clock.run(cluster.schedules().jobs('paxakos/invalid', { state: 'failed' }));
  t.deepEqual([outcome, cluster.runs, failed.length], [1, ['good 1'], 11]);
  t.regex(JSON.stringify(failed), /plan\(\\"mail\\", 7\) with an invalid argument/);
  t.regex(cluster.warnings.join(), /job is invalid.*the kind/);
});

test('H112: a replay in which a handler plans other jobs loses no transaction, and revives no finished job', async (t) => {
  const cluster = await Planning.of(['a', 'b', 'c']);
  const maps = (id = 'a') => Reflect.get(cluster.node(id), 'maps') as ClusterMaps<{ config: number }>;
  await cluster.act(({ plan }) => plan('mail', 'first'));
  await cluster.handle();
  await cluster.stop('c');
  await cluster.act(() => {});
  for (const cents of [1, 2])
    await cluster.clock.run(maps().transaction(({ config }) => config.set('sum', (config.get('sum') ?? 0) + cents)));
  await cluster.clock.run(cluster.schedules().plan('mail', 'finished'));
  await cluster.clock.pass(100);
  const sum = await cluster.clock.run(maps().config.get('sum'));
  cluster.acts[1] = ({ plan }) => {
    for (const key of ['x', 'y']) plan('mail', key);
  };
  await cluster.start('c', cluster.member, options);
  t.deepEqual(
    [await cluster.clock.run(maps('c').config.get('sum')), await cluster.keys('mail', 'c')],
    [sum, ['x', 'y']],
  );
});

for (const [edit, before, after] of [
  ['adds a group', [undefined, undefined], ['g', 'g']],
  ['joins two groups', ['g', 'h'], ['g', 'g']],
] as const)
  test(`H112: a replay in which a handler ${edit} revives no finished job`, async (t) => {
    const cluster = await Planning.of(['a', 'b', 'c']);
    const planning = (groups: readonly (string | undefined)[]): Act => {
      return ({ plan }) => {
        for (const [at, group] of groups.entries()) plan('mail', `${at}`, { group });
      };
    };
    await cluster.act(({ plan }) => plan('post', 'first', { group: 'g' }));
    await cluster.clock.pass(100);
    await cluster.stop('c');
    for (const id of 'ab') void cluster.schedules(id).handle('mail', () => cluster.runs.push(id) && sleep(cluster));
    await cluster.act(planning(before));
    await cluster.clock.pass(5_000);
    cluster.acts[1] = planning(after);
    await cluster.start('c', cluster.member, options);
    t.deepEqual([cluster.runs.length, await cluster.keys('mail', 'c')], [2, []]);
  });

test('H112: a replay in which a plan with if absent meets another job revives no finished job', async (t) => {
  const cluster = await Planning.of(['a', 'b', 'c']);
  await cluster.act(({ plan }) => plan('mail', 'first'));
  await cluster.handle();
  await cluster.stop('c');
  await cluster.act(() => {});
  await cluster.act(({ plan }) => {
    plan('post', 'once', { if: 'absent' });
    plan('mail', 'finished');
  });
  await cluster.clock.pass(1_000);
  cluster.acts[1] = ({ plan }) => plan('post', 'once');
  await cluster.start('c', cluster.member, options);
  t.deepEqual([cluster.runs.length, await cluster.keys('mail', 'c')], [2, []]);
});

test('H112: a plan after its handler has returned throws', async (t) => {
  const cluster = await Planning.of(['a']);
  const contexts: HandlerContext[] = [];
  await cluster.act((context) => contexts.push(context));
  t.throws(() => contexts[0]?.plan('mail', 'late'), { code: 'PAXAKOS_INVALID', message: /before the handler returns/ });
});

test('H112: the backup after a throw has the open jobs, but no finished one, and none of the throwing entry', async (t) => {
  const cluster = await Planning.of(['a']);
  await cluster.act(({ plan }) => plan('mail', 'done'));
  await cluster.handle();
  await cluster.act(({ plan }) => plan('mail', 'open', { at: never }));
  await t.throwsAsync(
    cluster.act(({ plan }) => {
      plan('mail', 'half');
      throw new Error('a bug');
    }),
  );
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  const restored = await Planning.of(['a'], { ...options, starting: { as: 'founder', snapshot } });
  t.deepEqual(await restored.keys(), ['open']);
});

test('H112: jobs outlast the switch to a new version, whose handlers plan too', async (t) => {
  const cluster = await Planning.of(['a']);
  await cluster.act(({ plan }) => plan('mail', 'old'));
  const { state, member: previous } = cluster;
  await cluster.restart('a', defineMember({ state, version: 2, previous, migrate: (count) => count + 10 }), options);
  t.is(await cluster.act(({ plan }) => plan('mail', 'new')), 12);
  t.deepEqual(await cluster.keys(), ['new', 'old']);
});

for (const [lack, more] of Object.entries({ maps: { locks: false }, schedules: {} }))
  test(`H112: a member without ${lack} names the remedy, and runs the job after the correction`, async (t) => {
    const cluster = await Planning.of(['a'], more);
    await cluster.act(({ plan }) => plan('mail', 'kept', { data: 1 })).catch(() => {});
    t.regex(JSON.stringify((await cluster.clock.run(cluster.node('a').health())).details), /schedules: true/);
    await cluster.restart('a', cluster.member, options);
    await cluster.handle();
    t.deepEqual(cluster.runs, ['kept 1']);
  });

test('H121: the groups of a handler keep the order of its calls, also after a restart', async (t) => {
  const cluster = await Planning.of(['a']);
  await cluster.act(({ plan }) => {
    plan('mail', 'later', { group: 'g', at: never });
    plan('mail', 'z', { group: 'g', at: new Date(0) });
    for (const key of ['x', 'y', 'x']) plan('mail', key, { group: 'g' });
  });
  await cluster.clock.run(cluster.schedules().plan('mail', 'w', { group: 'g' }));
  await cluster.restart('a', cluster.member, options);
  await cluster.handle();
  t.is(cluster.runs.map((run) => run[0]).join(''), 'zyxw');
});

test('H112: many jobs of handlers end no watch of a map', async (t) => {
  const cluster = await Planning.of(['a']);
  const { config } = Reflect.get(cluster.node('a'), 'maps') as ClusterMaps<{ config: number }>;
  const watch = collect(config.watch({ prefix: '' }));
  await cluster.keys();
  await cluster.act(({ plan, cancel }) => {
    for (let at = 0; at < 12_000; at += 1) for (const call of [plan, cancel]) call('mail', `${at}`);
  });
  await cluster.clock.run(config.set('limit', 1));
  await cluster.clock.pass(100);
  t.like(watch.items, [{ key: 'limit' }]);
});

test('applyWith: a unit test may leave plan and cancel out, or pass its own', (t) => {
  const apply = applyWith<Entry>({
    act({ at }, { plan, cancel }) {
      cancel('expire', 'hold');
      // @ts-expect-error: a date is no number
      plan('mail', 'order', { at });
      return at;
    },
  });
  const plans: unknown[] = [];
  t.is(apply({ type: 'act', at: 1 }), 1);
  t.is(apply({ type: 'act', at: 2 }, { plan: (...given) => void plans.push(given) }) satisfies number, 2);
  t.deepEqual(plans, [['mail', 'order', { at: 2 }]]);
});

test('H112: a handler plans a large job from the first entry on, but not in the replay of an entry from before the wide limits', async (t) => {
  const data = 'x'.repeat(1_008 * 1_024 - 2);
  const cluster = new Planning(['a', 'b', 'c']);
  // This leaves a log in format 9, whose batches have no time in their header.
  const narrow = defineInternalDecoration()({
    name: 'narrow',
    install({ checkAppends }) {
      checkAppends((entry) => {
        const bytes = entry.type === 'map/batch' ? Reflect.get(entry, 'bytes') : [];
        if (bytes[0] >= 10) Reflect.set(entry, 'bytes', bytes.slice(1).with(0, 9));
      });
      return {};
    },
  });
  await cluster.startAll(cluster.member, { ...options, decorations: [narrow] });
  await cluster.act(({ plan }) => plan('mail', 'early', { data }));
  // Each member replays the early entry with the new limit in its code.
  for (const id of ['a', 'b', 'c']) {
    await cluster.stop(id);
    await cluster.start(id, cluster.member, options);
    await cluster.clock.pass(3_000);
  }
  await cluster.act(({ plan }) => plan('mail', 'late', { data }));
  for (const id of ['a', 'b', 'c']) {
    t.deepEqual(await cluster.keys('mail', id), ['late']);
    t.is((await cluster.keys('paxakos/invalid', id)).length, 1);
  }

  const fresh = await Planning.of(['a']);
  await fresh.act(({ plan }) => plan('mail', 'first', { data }));
  t.is((await fresh.clock.run(fresh.schedules().job('mail', 'first')))?.data, data);
});

/** Appends an entry whose handler plans a job that needs the wide limits. Resolves to the error of the append, if it fails. */
function planLarge(cluster: Planning): Promise<unknown> {
  const at = cluster.acts.push(({ plan }) => plan('mail', 'large', { data: 'x'.repeat(20_000) })) - 1;
  const appending = cluster.node('a').append({ id: `act ${at}`, type: 'act', at } as never);
  return appending.then(() => undefined).catch((error: unknown) => error);
}

test('H112: a handler plans a large job for an entry that was appended before the other members started', async (t) => {
  const cluster = new Planning(['a', 'b', 'c']);
  await cluster.start('a', cluster.member, options);
  const appending = planLarge(cluster);
  await cluster.clock.pass(1_000);
  for (const id of ['b', 'c']) await cluster.start(id, cluster.member, options);
  t.is(await cluster.clock.run(appending), undefined);
  t.deepEqual([await cluster.keys('mail'), await cluster.keys('paxakos/invalid')], [['large'], []]);
});

test('H112: an entry does not commit without the wide limits if their entry has found no majority', async (t) => {
  const cluster = await Planning.of(['a', 'b', 'c']);
  for (const id of ['b', 'c']) await cluster.stop(id);
  await cluster.clock.pass(10_000);
  const appending = planLarge(cluster);
  await cluster.clock.pass(40_000);
  for (const id of ['b', 'c']) await cluster.start(id, cluster.member, options);
  t.like(await cluster.clock.run(appending), { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.is(await cluster.clock.run(planLarge(cluster)), undefined);
  t.deepEqual([await cluster.keys('mail'), await cluster.keys('paxakos/invalid')], [['large'], []]);
});

test('a limit stays that a member has set before the other members started', async (t) => {
  const cluster = new Planning(['a', 'b', 'c']);
  const maps: ClusterMaps<{ config: number }> = Reflect.get(await cluster.start('a', cluster.member, options), 'maps');
  const setting = maps.setLimits({ keysMax: 65_536 });
  await cluster.clock.pass(1_000);
  for (const id of ['b', 'c']) await cluster.start(id, cluster.member, options);
  await cluster.clock.run(setting);
  await cluster.act(() => {});
  t.like(await cluster.clock.run(maps.getLimits()), { keysMax: 65_536 });
});

const planByNewRules: Act = ({ plan }) => {
  for (const data of ['first', 'second']) plan('mail', 'once', { data, if: 'absent' });
  plan('mail', 'instant', { at: Temporal.Instant.from('8000-01-01T00:00Z') });
};

test('H112: a handler plans by the rules of format 11 from the first entry on', async (t) => {
  const cluster = new Planning(['a', 'b', 'c']);
  await cluster.start('a', cluster.member, options);
  const appending = cluster
    .node('a')
    .append({ id: 'act', type: 'act', at: cluster.acts.push(planByNewRules) - 1 } as never);
  await cluster.clock.pass(1_000);
  for (const id of ['b', 'c']) await cluster.start(id, cluster.member, options);
  await cluster.clock.run(appending);
  t.deepEqual([await cluster.keys(), await cluster.keys('paxakos/invalid')], [['instant', 'once'], []]);
  await cluster.act(({ plan }) => t.is(plan('mail', 'once', { data: 'third', if: 'absent' }), undefined));
  await cluster.handle();
  t.deepEqual(cluster.runs, ['once first']);
});

test('H41: formatVersionMax on one member keeps jobs in format 10, and format 11 follows its removal', async (t) => {
  const cluster = new Planning(['a', 'b', 'c']);
  const versions = new Set<number>();
  const spy = defineInternalDecoration()({
    name: 'spy',
    install({ checkAppends }) {
      checkAppends((entry) => void (entry.type === 'map/batch' && versions.add(Reflect.get(entry, 'bytes')[0])));
      return {};
    },
  });
  for (const id of ['a', 'b']) await cluster.start(id, cluster.member, { ...options, decorations: [spy] });
  await cluster.start('c', cluster.member, { ...options, formatVersionMax: 10 });
  await cluster.act(planByNewRules);
  await cluster.clock.run(cluster.schedules().plan('mail', 'old', { data: 1 }));
  await cluster.handle();
  t.deepEqual([cluster.runs, [...versions]], [['old 1'], [10]]);
  t.is((await cluster.keys('paxakos/invalid')).length, 3);
  await cluster.stop('c');
  await cluster.start('c', cluster.member, options);
  await cluster.clock.pass(3_000);
  await cluster.act(planByNewRules);
  await cluster.clock.pass(1_000);
  t.deepEqual([await cluster.keys(), [...versions]], [['instant'], [10, 11]]);
});

for (const peer of ['far away', 'down'])
  test(`H112: a handler plans by the rules of format 11 right after a restart, while a peer is ${peer}`, async (t) => {
    const cluster = await Planning.of(['a', 'b', 'c']);
    await cluster.clock.run((Reflect.get(cluster.node('a'), 'maps') as Untyped).config.set('limit', 1));
    await cluster.clock.pass(1_000);
    if (peer === 'down') await cluster.stop('c');
    else cluster.network.setAll({ delayMs: 75 });
    await cluster.stop('a');
    await cluster.start('a', cluster.member, options);
    await cluster.act(planByNewRules);
    t.deepEqual([await cluster.keys(), await cluster.keys('paxakos/invalid')], [['instant', 'once'], []]);
  });
