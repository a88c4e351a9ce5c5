// Goal: nodes from `startNode` elect a leader, all accept appends, and load only the packages of features that are on.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { locks, maps } from '@paxakos/coordination';
import {
  applyWith,
  createNode,
  defineDecoration,
  InvalidError,
  type LogEntry,
  required,
  type State,
} from '@paxakos/core';
import { LeaseTable, leaser } from '@paxakos/leaser';
import type { MasterLeases } from '@paxakos/master-leases';
import { ApplicationFolder, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connectTransport } from '../src/bus/connect-transport.ts';
import { type Features, type Locks, startNode } from '../src/index.ts';

type Op = LogEntry<'add', { value: number }, number>;

class Sum implements State<Op, number> {
  value: number;

  constructor(value = 0) {
    this.value = value;
  }

  readonly apply = applyWith<Op>({
    add: ({ value }) => {
      this.value += value;
      return this.value;
    },
  });

  freeze(): number {
    return this.value;
  }
}

const state = { create: () => new Sum(), thaw: (value: number) => new Sum(value) };
const membersOf = (ids: string) => Array.from(ids, (id) => ({ id }));
const add = (id: string): Op => ({ id, type: 'add', value: 1 });

test('startNode: by default, any node accepts appends, one node leads, and optional features are off', async (t) => {
  const transport = 'memory:start-node';
  const start = (id: string) => startNode({ id, members: membersOf('abc'), state, transport });
  const nodes = await Promise.all(['a', 'b', 'c'].map(start));
  const [a, b, c] = nodes as [(typeof nodes)[0], (typeof nodes)[0], (typeof nodes)[0]];
  await a.append(add('1'));
  const commits = await Promise.all(
    nodes.flatMap((node) => ['2', '3', '4'].map((n) => node.append(add(`${node.id}${n}`)))),
  );
  t.deepEqual(
    [...new Set(await Promise.all(commits.map((commit) => commit.applied())))].sort((x, y) => x - y),
    [2, 3, 4, 5, 6, 7, 8, 9, 10],
  );
  const leading = () => nodes.filter(({ status }) => status === 'leading').length;
  const leaders = () => new Set([b, c].map(({ trackLeadership }) => trackLeadership.lax.leader));
  await t.notThrowsAsync(until('one node leads, and the others see it', () => leading() === 1 && leaders().size === 1));
  for (const name of ['heartbeats', 'autofill', 'ensureLeadership', 'catchUp', 'verify', 'delegation'])
    t.true(name in a, name);
  for (const name of ['masterLeases', 'locks', 'elections', 'maps']) t.false(name in a, name);
  await Promise.all(nodes.map((node) => node.stop()));
});

test('startNode: a stopped leader is replaced even if nothing is appended', async (t) => {
  const features = { ensureLeadership: { intervalMs: 60 }, heartbeats: { intervalMs: 60 } };
  const start = (id: string) =>
    startNode({ id, members: membersOf('abc'), state, transport: 'memory:replaced', features });
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  await a.append(add('1'));
  const leading = () => [a, b, c].find(({ status }) => status === 'leading');
  await until('a node leads', () => leading() !== undefined);
  const leader = leading();
  await leader?.stop();
  const left = [a, b, c].filter((node) => node !== leader);
  await t.notThrowsAsync(until('another node leads', () => left.some(({ status }) => status === 'leading')));
  await Promise.all(left.map((node) => node.stop()));
});

test('startNode: installs additional decorations last, in the given order, so that they can use all the others', async (t) => {
  const installed: string[] = [];
  const lister = defineDecoration()({
    name: 'lister',
    needs: { locks: required<Locks>(), masterLeases: required<MasterLeases>() },
    install({ uses }) {
      installed.push('lister');
      return { holders: async (name: string) => (await uses.locks.holdersOf(name)).map(({ node }) => node) };
    },
  });
  const last = defineDecoration()({
    name: 'last',
    needs: { lister: required<{ holders(name: string): Promise<readonly string[]> }>() },
    install: () => ({ order: installed.push('last') }),
    inert: { order: 0 },
  });
  const options = { id: 'a', members: membersOf('a'), transport: 'memory:added', features: { masterLeases: true } };
  const node = await startNode({ ...options, locks: true, decorations: [lister, last] });
  const lock = await node.locks.take('report');
  t.deepEqual(await node.lister.holders('report'), ['a']);
  await lock.release();
  t.is(node.last.order, 2);
  await node.stop();
  // @ts-expect-error: a decoration requires these decorations, which are off or missing: locks
  const withoutLocks = startNode({ ...options, state, decorations: [lister] });
  await t.throwsAsync(withoutLocks, { code: 'PAXAKOS_DECORATION_MISSING', message: /"lister" needs "locks"/ });
  const twice = startNode({ ...options, locks: true, decorations: [lister, lister] });
  await t.throwsAsync(twice, { code: 'PAXAKOS_DECORATION_TWICE' });
});

const refused = async (t: ExecutionContext, invalid: object, message: RegExp): Promise<void> => {
  const options = { id: 'a', members: membersOf('a'), state, transport: 'memory:', ...invalid };
  await t.throwsAsync(startNode(options as never), { instanceOf: InvalidError, message }, String(message));
};

test('startNode: rejects unknown features, invalid values and missing options', async (t) => {
  const missing = 'this feature does not exist; the features are trackLeadership';
  await refused(t, { features: { heartbeat: true } }, RegExp(`^features\\.heartbeat is true: ${missing}`));
  await refused(t, { features: { leasr: false } }, RegExp(`^features\\.leasr is false: ${missing}`));
  await refused(
    t,
    { features: { heartbeats: 'on' } },
    /^features\.heartbeats is "on": pass true, false, or its options/,
  );
  await refused(
    t,
    { features: { trackLeadership: false, delegation: true } },
    /^features\.trackLeadership is false: delegation needs this feature; enable it/,
  );
  await refused(t, { flags: { leasr: false } }, /^flags\.leasr is false: no decoration has this name; .* heartbeats, /);
  await refused(
    t,
    { flags: { masterLeases: true } },
    /^flags\.masterLeases is true: .* set the option features\.masterLeases$/,
  );
  await refused(t, { flags: 5 }, /^flags is 5/);
  await refused(t, { stopOnSignals: 'yes' }, /^stopOnSignals is "yes": pass true or false/);
  await refused(t, { decorations: [locks()] }, /^state is an object: pass coordinated\(\)/);
  await refused(t, { decorations: [maps({ config: true })] }, /^state is an object: pass coordinated\(\)/);
  await refused(
    t,
    { decorations: [leaser({ table: () => new LeaseTable() })] },
    /^state has no handlers for lease\/take, /,
  );
  await refused(t, { locks: { durationMs: 0 } }, /^locks\.durationMs is 0: /);
  await refused(t, { features: null }, /^features is null: pass a plain object/);
  await refused(t, { lock: true }, /^options\.lock is true: this option does not exist/);
  await refused(t, { locks: 'on' }, /^locks is "on": pass a plain object/);
  await refused(t, { locks: false, elections: true }, /^locks is false: elections need locks; leave this option out/);
  await refused(t, { elections: {} }, /^elections is an object: pass true or false/);
  await refused(t, { maps: true }, /^maps is true: pass the names of the maps/);
  await refused(t, { maps: { config: 5 } }, /^maps\.config is 5: pass true, or a schema/);
  await refused(t, { state: 5, locks: true }, /^state is 5: pass a state factory/);
  await refused(t, { state: undefined }, /^state is undefined: pass a state factory/);
  await refused(t, { decorations: {} }, /^decorations is an object: pass an array/);
  await refused(t, { decorations: [{}] }, /^decoration\.name is undefined: pass a decoration/);
  await t.throwsAsync(startNode(undefined as never), { instanceOf: InvalidError, message: /^options is undefined/ });
});

test("startNode: an error about a decoration's option names the decoration", async (t) => {
  const invalid = {
    trackLeadership: { rangesMax: 0 },
    heartbeats: { intervalMs: 0 },
    autofill: { delayMs: 0 },
    ensureLeadership: { intervalMs: 0 },
    catchUp: { checkMs: 0 },
    verify: { intervalMs: 0 },
    masterLeases: { leaseMs: 0 },
    leadership: { stepMs: 0 },
    delegation: { answerMs: 0 },
  };
  for (const [name, options] of Object.entries<object>(
    invalid satisfies Required<Omit<Features, 'clients' | 'leaser' | 'releaser'>>,
  )) {
    const [option] = Object.keys(options);
    await refused(t, { features: { [name]: options } }, RegExp(`^${name}\\.${option} is 0: `));
    await refused(
      t,
      { features: { [name]: { extra: 5 } } },
      RegExp(`^${name}\\.extra is 5: this option does not exist`),
    );
  }
  await refused(t, { locks: { extra: 5 } }, /^locks\.extra is 5: this option does not exist/);
});

test('startNode: a start that fails leaves no signal listener behind', async (t) => {
  const before = process.listeners('SIGTERM');
  await refused(t, { stopOnSignals: true, features: null }, /^features is null/);
  t.deepEqual(process.listeners('SIGTERM'), before);
});

test('startNode: does not load the package of a decoration that is off', (t) => {
  const application = new ApplicationFolder(t, ['.', '../coordination']);
  const off: Features = {
    trackLeadership: false,
    heartbeats: false,
    autofill: false,
    ensureLeadership: false,
    catchUp: false,
    verify: false,
  };
  for (const name of [
    'heartbeats',
    'autofill',
    'track-leadership',
    'ensure-leadership',
    'catch-up',
    'verify',
    'delegation',
  ])
    application.unlink(`@paxakos/${name}`);
  // Of coordination, only the few lines behind `defineRecipe` stay.
  for (const part of ['index.js', 'locks', 'maps'])
    rmSync(join(application.path, 'node_modules/@paxakos/coordination/dist', part), { recursive: true });
  const program = (features: Features, more: object = {}): string => `
    import { startNode } from 'paxakos';
    const state = { apply: () => {}, freeze: () => null };
    const features = ${JSON.stringify(features)};
    const states = { create: () => state, thaw: () => state };
    const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', state: states, features, ...${JSON.stringify(more)} });
    await node.append({ id: '1', type: 'x' });
    console.log(node.status);
    await node.stop();`;
  t.is(application.run(program(off)), 'leading');
  t.regex(application.run(program({ ...off, verify: true })), /Cannot find package '@paxakos\/verify'/);
  t.regex(application.run(program(off, { locks: true })), /Cannot find module .*coordination.dist.index/);
});

test("startNode: accepts a transport object, and rejects with createNode's error if no transport is given", async (t) => {
  const options = { id: 'a', members: membersOf('a'), state };
  const transport = await connectTransport('memory:object');
  const node = await startNode({ ...options, transport, features: { verify: false } });
  t.is(await (await node.append(add('1'))).applied(), 1);
  await node.stop();
  const expected = await t.throwsAsync(async () => createNode(options).start());
  await t.throwsAsync(startNode(options), { message: expected?.message ?? '' });
});
