// Edits the README's seats between the lives of real processes, at each entrance, and tries each edit with `paxakos check`.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { crc32 } from 'node:zlib';
import { freePort } from '@paxakos/servers';
import { cases, dataFolder, isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode, startReplica } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';

const seats = `
  import { applyWith, defineDecoration, defineMember } from 'paxakos';
  import { allows } from './rules.mjs';
  const seats = (free = 100) => {
    const paid = new Set();
    const book = ({ count }) => {
      if (!allows(count, free)) return false;
      free -= count;
      return true;
    };
    return { paid, apply: applyWith({ book }), freeze: () => free };
  };
  export const state = { create: seats, thaw: seats };
  export async function act(node, read) {
    for (const step of process.env.STEPS.split(' ')) {
      if (step === 'book') await node.append({ id: crypto.randomUUID(), type: 'book', count: 60 });
      if (step === 'show') console.error('shown', JSON.stringify([await read(), (await node.health()).problems]));
      if (step === 'stay') await new Promise(() => setInterval(() => {}, 1000));
      if (step === 'load') for (;;) await node.append({ id: crypto.randomUUID(), type: 'book', count: 0 });
      if (step.startsWith('SIG')) process.kill(process.pid, step);
    }
  }
  export const reader = (node) => () => node.read((all) => (all.own ?? all).freeze(), { consistency: 'linearizable' });
  // paxakos serve has no program, so a decoration acts.
  const install = ({ node, onEvent }) => ({ none: onEvent('init', () => void setTimeout(() => act(node, reader(node)), 50)) });
  const decorations = process.env.ENTRANCE === 'serve' ? [defineDecoration()({ name: 'actor', install })] : [];
  export const member = defineMember({ state, decorations, queries: { all: (state) => state.freeze() } });`;

const app = `
  import { startNode, startReplica } from 'paxakos';
  import { act, member, reader, state } from './seats.mjs';
  const { ENTRANCE, SHARED_BUS } = process.env;
  const cluster = SHARED_BUS && { id: 'a', members: ['a', 'b'], transport: SHARED_BUS };
  const common = { storage: new URL('./data', import.meta.url), stopOnSignals: true };
  const node = await (ENTRANCE === 'replica'
    ? startReplica({ ...common, ...cluster, member: new URL('./seats.mjs', import.meta.url) })
    : startNode({ ...common, id: 'a', members: ['a'], transport: 'memory:a', ...(ENTRANCE === 'state' ? { state } : { member }) }));
  await act(node, ENTRANCE === 'replica' ? () => node.query('all') : reader(node));`;

const withList = seats
  .replace('free = 100', '{ free = 100, waiting = [] } = {}')
  .replace('() => free', '() => ({ free, waiting })');
const forgetful = seats.replace('free -= count;', 'if (!paid.has(count)) free -= 1; paid.add(count);');

/** With `sharedBus`, the member has a peer `b` on that bus. */
function shopOf(t: ExecutionContext, entrance: string, sharedBus?: string) {
  const folder = dataFolder(t);
  const [data, module] = [join(folder, 'data'), join(folder, 'seats.mjs')];
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  const limit = (most: string): void => write('rules.mjs', `export const allows = (count, free) => count <= ${most};`);
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(realpathSync('node_modules/paxakos'), join(folder, 'node_modules/paxakos'));
  write('app.mjs', app);
  write('seats.mjs', seats);
  limit('free');
  let bus = sharedBus;
  const start = async (steps: string, more: object = {}): Promise<DemoRun> => {
    const env = { ENTRANCE: entrance, STEPS: steps, SHARED_BUS: sharedBus, ...more };
    if (entrance !== 'serve') return new DemoRun(t, [], { env, through: [process.execPath, join(folder, 'app.mjs')] });
    bus ??= `tcp://127.0.0.1:${await freePort()}`;
    const members = sharedBus === undefined ? `a=${bus}` : 'a,b';
    const place = ['--id', 'a', '--members', members, '--bus', bus, '--admin-port', String(await freePort())];
    return new DemoRun(t, ['serve', ...place, '--data', data, '--member', module], { env });
  };
  const run = async (steps: string, more: object = {}): Promise<string> => {
    const started = await start(steps, more);
    await started.ended();
    return started.err;
  };
  const check = async (...args: string[]): Promise<string> => {
    const { code, out, err } = await ran(t, [
      'check',
      '--member',
      module,
      ...(args.length > 0 ? args : ['--data', data]),
    ]);
    return `${String(code)} ${out}${err}`;
  };
  /** Asserts that a start fails, and leaves the data as it is. Resolves to the consent that the error names. */
  const refuses = async (cause: RegExp): Promise<object> => {
    const stored = (): string[] =>
      readdirSync(data)
        .filter((name) => /^outcomes$|\.(seg|state|backup)$/.test(name))
        .map((name) => `${name} ${crc32(readFileSync(join(data, name)))}`);
    const before = stored();
    const started = await start('show SIGTERM');
    const code = await started.ended();
    t.notRegex(started.err, /shown \[/);
    t.true(Number(code) > 0, started.err);
    t.regex(started.err, cause);
    t.deepEqual(stored(), before);
    return { PAXAKOS_ACCEPT_EDIT: /previous.*PAXAKOS_ACCEPT_EDIT=(\d+)/.exec(started.err)?.[1] };
  };
  return { folder, data, write, limit, start, run, check, refuses };
}

for (const entrance of ['replica', 'serve']) {
  test(`H108 ${entrance}: refuses a changed rule after a clean stop, if the member has a peer`, async (t) => {
    const transport = `tcp+unix://${dataFolder(t)}`;
    const { folder, limit, run, refuses } = shopOf(t, entrance, transport);
    const member = pathToFileURL(join(folder, 'seats.mjs'));
    const peer = await startNode({
      id: 'b',
      members: ['a', 'b'],
      transport,
      storage: dataFolder(t),
      member,
      logger: false,
    });
    t.teardown(async () => void (await peer.stop()));
    t.regex(await run('book show SIGTERM'), /shown \[40,/);
    limit('10');
    t.regex(await run('show SIGTERM', await refuses(/an edit has changed a rule/)), /shown \[40,/);
  });

  test(`H108 ${entrance}: refuses an edit whose thaw loses one field`, async (t) => {
    const { write, run, refuses } = shopOf(t, entrance);
    const former = withList.replace('free -= count;', 'free -= count; waiting.push(count);');
    write('seats.mjs', former);
    await run('book SIGTERM');
    write('seats.mjs', former.replace('thaw: seats', 'thaw: ({ free }) => seats({ free })'));
    await refuses(/thaw has lost the stored field "waiting"/);
    write('seats.mjs', former);
    t.regex(await run('show SIGTERM'), /shown \[{"free":40,"waiting":\[60]}/);
  });
}

for (const entrance of cases(['replica'], ['state', 'member', 'serve'])) {
  test(`H108 ${entrance}: 40 seats stay free after SIGKILL and a changed rule, and return after a loss in thaw`, async (t) => {
    const { data, write, limit, run } = shopOf(t, entrance);
    await run('book SIGKILL');
    // On a busy machine, the thread of a replica may store the state before its process gets to the signal.
    const isStored = readdirSync(data).some((name) => name.endsWith('.state'));
    limit('10');
    t.regex(await run('show SIGTERM'), isStored ? /shown \[40,/ : /"book" of round \d+ now returns another outcome/);
    limit('free');
    t.regex(await run('show SIGTERM'), /shown \[40,/);
    write('seats.mjs', withList);
    const refusal = await run('show SIGTERM');
    t.notRegex(refusal, /shown/);
    const consent = /thaw has lost the whole stored state.*PAXAKOS_ACCEPT_EDIT=(\d+)/.exec(refusal)?.[1];
    const log = await run('show SIGTERM', { PAXAKOS_ACCEPT_EDIT: consent });
    t.regex(log, /state was 40/);
    t.regex(log, /shown .*thaw has lost the whole stored state/);
    renameSync(data, `${data}.aside`);
    const backup = join(`${data}.aside`, /lost-state-\d+\.backup/.exec(log)?.[0] ?? '');
    t.like(await ran(t, ['restore', backup, '--data', data, '--yes']), { code: 0 });
    write('seats.mjs', seats);
    t.regex(await run('show SIGTERM'), /shown \[40,/);
  });

  if (isVerifying)
    test(`H108 ${entrance}: a warning names a freeze that forgets the paid orders`, async (t) => {
      const { write, run } = shopOf(t, entrance);
      write('seats.mjs', forgetful);
      t.regex(await run('book SIGTERM'), /freeze or thaw forgets a part of the state/);
    });
}

test('H108 check: judges edits on the directory of a running service, and on its backup', async (t) => {
  const { folder, data, write, limit, start, run, check } = shopOf(t, 'replica');
  await run('book SIGTERM');
  const service = await start('show load');
  await service.says(/shown/);
  const backup = join(folder, 'backup');
  t.like(await ran(t, ['backup', backup, '--data', data]), { code: 0 });
  t.regex(await check(), /^0 \S+ fits \S+\n(?!note)/);
  t.like(await ran(t, ['check', '--data', data]), { code: 1 });
  limit('-1');
  t.regex(await check(), /^1 problem: .*now returns another outcome/);
  service.process.kill('SIGTERM');
  await service.ended();
  t.regex(await check(), /^0 .*\nnote: an edit has changed a rule/);
  t.regex(await check(backup), /^0 .*\nnote: this data records no outcomes/);
  write('seats.mjs', withList);
  t.regex(await check(), /^1 problem: .*thaw has lost .*state was 40/);
  t.regex(await check(backup, '--json'), /^1 \{"isFit":false,"problems":\["thaw has lost/);
  t.false(readdirSync(data).some((name) => name.endsWith('.backup')));
  write('first.mjs', seats);
  const second = (migrate: string): string =>
    `import { member as previous } from './first.mjs';${withList.replace('({ state,', `({ version: 2, previous, migrate: ${migrate}, state,`)}`;
  write('seats.mjs', second('(free) => ({ free })'));
  t.regex(await check(backup), /^0 /);
  write('seats.mjs', second('() => { throw new Error("no list") }'));
  t.regex(await check(backup), /^1 problem: .*no list/);
  t.regex(await check('--data', join(folder, 'missing')), /^5 /);
  t.false(existsSync(join(folder, 'missing')));
});

if (isVerifying)
  test('H108 a replica with an edited rule leaves the member to a process with the former code', async (t) => {
    const { limit, start } = shopOf(t, 'replica');
    const host = await start('book show load');
    await host.says(/shown/);
    limit('-1');
    const edited = await start('show stay');
    await edited.says(/shown \[40,/);
    host.process.kill('SIGKILL');
    await edited.says(/now returns another outcome/);
    limit('free');
    await (await start('show stay')).says(/shown \[40,/);
    t.is(edited.process.exitCode, null);
  });

test('H118 check: names the map, the count and the first keys whose values a schema refuses', async (t) => {
  const { folder, data, write, check } = shopOf(t, 'replica');
  const replica = await startReplica({ storage: data, maps: { orders: true, other: true }, logger: false });
  t.teardown(() => replica.stop());
  const keys = Array.from({ length: 600 }, (_, at) => `order-${String(at).padStart(3, '0')}`);
  await Promise.all(keys.map((key, at) => replica.maps.orders.set(key, { count: at })));
  const backup = join(folder, 'backup');
  t.like(await ran(t, ['backup', backup, '--data', data]), { code: 0 });
  const withRule = (rule: string): string => `
    import { defineMember } from 'paxakos';
    const validate = async (value) => (${rule} ? { value } : { issues: [{ message: 'too few', path: ['count'] }] });
    export const member = defineMember({ maps: { other: true, orders: { '~standard': { version: 1, validate } } } });`;
  write('seats.mjs', withRule('value.count >= 0'));
  t.regex(await check(), /^0 \S+ fits/);
  write('seats.mjs', withRule('value.count >= 590'));
  for (const args of [[], [backup]])
    t.regex(
      await check(...args),
      /^1 problem: .*"orders" refuses 590 of 600 .*"order-000" \("count: too few"\), "order-001".*"order-002" \S+ \S+ \S+ Let/,
    );

  // A program without a member module. The timer stands for a connection that its module opens.
  const schema = `setInterval(() => {}, 1000);
    const order = { '~standard': { version: 1, validate: (value) => (value.count > 1 ? { value } : { issues: [{ message: 'few' }] }) } };`;
  const modules = [
    ['a.mjs', 'export const maps = { orders: order, other: true };', 1, /"orders" refuses 2 of 600 /],
    ['b.mjs', 'export { order };', 0, /fits .*\nnote: the map "order" has no keys/],
  ] as const;
  const further = [
    ['c.mjs', 'export const maps = { orders: true };', 2, /exports no schemas of maps: write export const maps/],
    ['d.cjs', 'module.exports = { maps: { orders: order } };', 1, /refuses 2 of 600/],
    ['e.mjs', 'export default { orders: order };', 1, /refuses 2 of 600/],
    ['f.mjs', 'export { order as orders };', 1, /refuses 2 of 600/],
    ['g.mjs', 'export const maps = { other: order, orders: undefined };', 2, /neither true nor .* "orders"/],
    ['h.mjs', 'throw new Error("no database");', 2, /cannot be loaded \(no database\)/],
  ] as const;
  for (const [name, exports, code, pattern] of cases(modules, further)) {
    write(name, schema + exports);
    const run = await ran(t, ['check', '--schemas', join(folder, name), '--data', data]);
    t.is(run.code, code, run.err);
    t.regex(run.out + run.err, pattern);
  }
});

/** Keeps its orders in SQLite, and skips the rounds that the file already has. */
const inSqlite = `
  import { DatabaseSync } from 'node:sqlite';
  import { defineMember } from 'paxakos';
  const db = new DatabaseSync(import.meta.dirname + '/orders.db', { timeout: 60_000 });
  db.exec('PRAGMA synchronous = OFF; CREATE TABLE IF NOT EXISTS orders (round); CREATE TABLE IF NOT EXISTS applied (round)');
  const applied = () => db.prepare('SELECT coalesce(max(round), 0) AS round FROM applied').get().round;
  const orders = () => ({
    apply(entry, { round }) {
      if (round > applied()) db.exec('BEGIN; INSERT INTO orders VALUES (' + round + '); INSERT INTO applied VALUES (' + round + '); COMMIT');
    },
    freeze: () => ({ round: applied() }),
  });
  const thaw = ({ round }) => (db.prepare('INSERT INTO applied VALUES (?)').run(round ?? 0), orders());
  export const state = { create: orders, thaw };
  export const member = defineMember({ state, queries: { all: (state) => state.freeze() } });
  export const reader = () => {};
  export async function act(node) {
    for (const step of process.env.STEPS.split(' ')) {
      if (step === 'book') await (await node.append({ id: crypto.randomUUID(), type: 'book' })).applied();
      if (step === 'show') console.error('shown', db.prepare('SELECT count(*) AS count FROM orders').get().count);
      if (step.startsWith('SIG')) process.kill(process.pid, step);
    }
  }`;

/** The seats, with a fee from the environment, and with the free seats as the outcome. */
const withFee = seats.replace('free -= count;', 'return (free -= count + Number(process.env.FEE));');

for (const entrance of cases(['replica'], ['state', 'member'])) {
  test(`H108 ${entrance}: a table in SQLite stays whole after SIGKILL, also after a harmless edit`, async (t) => {
    const { run, write } = shopOf(t, entrance);
    write('seats.mjs', inSqlite);
    await run('book book SIGTERM');
    await run('book book SIGKILL');
    await run('SIGKILL');
    t.regex(await run('book book show SIGKILL'), /shown 6/);
    write('seats.mjs', `${inSqlite} // a comment`);
    t.regex(await run('book book show SIGTERM'), /shown 8/);
  });

  test(`H108 ${entrance}: refuses another fee after SIGKILL, and starts with the former one`, async (t) => {
    const { run, write } = shopOf(t, entrance);
    write('seats.mjs', withFee);
    await run('book SIGKILL', { FEE: '1' });
    const refusal = await run('show SIGTERM', { FEE: '5' });
    // On a slow machine, an idle snapshot may precede the kill, and then no entry is replayed.
    t.regex(refusal, /now returns another outcome.*settings|shown \[39,/);
    t.regex(await run('show SIGTERM', { FEE: '1' }), /shown \[39,/);
  });
}
