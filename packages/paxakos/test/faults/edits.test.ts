// Edits the code of a state between the lives of real nodes. A crash is a copy of the directory in the turn of the last acknowledgement.
// The tests of the command line repeat the main cases with SIGKILL, at each entrance.

import fs, { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { until } from '@paxakos/testing';
import ava, { type ExecutionContext } from 'ava';
import { digestOf, idDigestOf } from '../../src/edits/value-digest.ts';
import type { PaxakosNode, StateEditedError } from '../../src/index.ts';
import { book, booking, type Edit, EditedShop, limited, problemOf, type ShopNode, withList } from './edited-shop.ts';

// Side by side, these tests block the event loop for seconds, and would starve each other's nodes.
const test = ava.serial;

const refused = { code: 'PAXAKOS_STATE_EDITED' };
const converting: Edit = { ...withList, thaw: "(old) => seats(typeof old === 'number' ? { free: old } : old)" };
const stamped: Edit = { parameter: '{ free, at } = { free: 100, at: Date.now() }', frozen: '{ free, at }' };

/** Starts an edit that is refused without a consent. */
async function startWithConsent(t: ExecutionContext, shop: EditedShop, edit: Edit): Promise<ShopNode> {
  const files = shop.files();
  const message = /thaw has lost .*Start the former code.*previous.*PAXAKOS_ACCEPT_EDIT=/;
  const { round } = await t.throwsAsync<StateEditedError>(shop.start(edit), { ...refused, message });
  t.deepEqual(shop.files(), files);
  process.env['PAXAKOS_ACCEPT_EDIT'] = String(round);
  return await shop.start(edit).finally(() => Reflect.deleteProperty(process.env, 'PAXAKOS_ACCEPT_EDIT'));
}

const harmful: Record<string, readonly [Edit, Edit, RegExp]> = {
  'a handler': [{}, limited, /returns another outcome/],
  'an imported helper': [{}, { helper: 'count <= 10' }, /returns another outcome/],
  create: [{}, { create: '() => seats(200)' }, /leaves another state/],
  'a rollback': [limited, {}, /returns another outcome/],
  'a handler that now throws': [{}, { book: 'throw new Error("no")' }, /now throws/],
  'a handler without an outcome': [
    { ...withList, book: 'waiting.push(count)' },
    { ...withList, book: '' },
    /leaves another state/,
  ],
  'a deadline that has passed': [
    { book: 'return Date.now() < 4e12' },
    { book: 'return Date.now() < 1e12' },
    /returns another outcome/,
  ],
  'a rule beside a clock': [stamped, { ...stamped, ...limited }, /returns another outcome/],
};

for (const [name, [former, edited, difference]] of Object.entries(harmful)) {
  test(`H108 an edit after a crash is refused, and changes no file: ${name}`, async (t) => {
    const shop = await new EditedShop(t).run(former, 60, 'crash');
    const files = shop.files();
    const { message, round } = await t.throwsAsync<StateEditedError>(shop.start(edited), refused);
    t.regex(message, difference);
    t.regex(message, new RegExp(`"book" of round ${round} .*stop\\(\\).*previous.*PAXAKOS_ACCEPT_EDIT=${round}`));
    t.deepEqual(shop.files(), files);
    const node = await shop.start(former);
    const state = await node.query('all');
    await node.stop();
    t.deepEqual(await (await shop.start(edited)).query('all'), state);
    t.is(shop.log, '');
  });
}

test('H108 an edit is refused after a snapshot, beside locks, and after a further crash', async (t) => {
  const shop = await new EditedShop(t, { locks: true }).run({}, 5, 'stop');
  await shop.run({}, 60, 'crash');
  shop.holdsSnapshots = true;
  await shop.crash(await shop.start());
  await t.throwsAsync(shop.start(limited), refused);
  t.is(await (await shop.start({ top: '// a comment' })).query('all'), 35);
});

// Only an append with `round` on an established leader takes the shortest path, past the line of ordered appends.
for (const options of [{}, { round: { from: 1 } }]) {
  test(`H108 an outcome is recorded before its append resolves: ${JSON.stringify(options)}`, async (t) => {
    const shop = new EditedShop(t);
    shop.holdsSnapshots = true;
    const node = await shop.start();
    await book(node, 5);
    await node.append({ id: 'last', type: 'book', count: 60 } as never, options);
    await shop.crash(node);
    await t.throwsAsync(shop.start(limited), refused);
  });
}

test('H108 a consent counts only for the rounds that it names', async (t) => {
  t.teardown(() => void Reflect.deleteProperty(process.env, 'PAXAKOS_ACCEPT_EDIT'));
  const shop = await new EditedShop(t).run({}, 60, 'crash');
  process.env['PAXAKOS_ACCEPT_EDIT'] = '999';
  const { round } = await t.throwsAsync<StateEditedError>(shop.start(limited), refused);
  process.env['PAXAKOS_ACCEPT_EDIT'] = `999, ${round}`;
  t.is(await (await shop.start(limited)).query('all'), 100);
  t.regex(shop.log, /has allowed an edit/);
});

test('H108 a new version is a way out of a refusal, and its previous can be deleted later', async (t) => {
  const shop = await new EditedShop(t).run({}, 60, 'crash');
  const top = `import { member as previous } from '${shop.release({}).href}';`;
  const second = { ...limited, ...withList, parts: 'version: 2' };
  const node = await shop.start({ ...second, top, parts: 'version: 2, previous, migrate: (free) => ({ free })' });
  await until('the switch', async () => typeof (await node.query('all')) === 'object');
  await node.stop();
  await shop.run(second, 5, 'crash');
  await t.throwsAsync(shop.start({ ...second, helper: 'false' }), refused);
  await shop.run(second, 5, 'stop');
  t.is(shop.log, '');
  await startWithConsent(t, shop, { ...second, thaw: '() => seats()' });
  t.regex(shop.log, /lost the stored field "free" \(state.free was 30\)/);
});

const returning = (outcome: string): Edit => ({ book: `${booking} return ${outcome}` });
const commented = (edit: Edit): readonly [Edit, Edit] => [
  edit,
  { ...edit, parts: `${edit.parts ?? ''} /* a comment */` },
];
const shared: Edit = {
  top: 'const first = { free: 100 };',
  parameter: 'all = first',
  book: 'all.free -= count',
  frozen: 'all',
};
const harmless: Record<string, readonly [Edit, Edit]> = {
  'a correction': [{}, { helper: 'count > 0 && count <= free' }],
  'another order of keys': [returning('{ count, free }'), returning('{ free, count }')],
  'a new form': [{}, converting],
  'a new unit': [
    { parameter: '{ free } = { free: 100 }', frozen: '{ free, price: 5 }' },
    { parameter: '{ free } = { free: 100 }', frozen: '{ free, price: 500 }' },
  ],
  'a clock': commented(returning('new Date().toISOString().slice(0, 4) + performance.now()')),
  'a clock in milliseconds': commented(returning('Date.now()')),
  'a clock in create': commented(stamped),
  chance: commented(returning('[Math.random(), crypto.randomUUID()]')),
  'an initial object that all states share': commented(shared),
  'a state in a variable of its module': commented({
    top: 'let free = 100;',
    parameter: '',
    thaw: '(stored) => { free = stored; return seats() }',
  }),
};

for (const [name, [former, edited]] of Object.entries(harmless)) {
  test(`H108 a harmless edit starts after a crash: ${name}`, async (t) => {
    const node = await (await new EditedShop(t).run(former, 60, 'crash')).start(edited);
    const state = await node.query('all');
    t.is(Object(state).free ?? state, 40);
    t.true((await node.health()).isHealthy);
  });
}

/** A release that takes its fee from a global, as from a setting. It counts its calls, and keeps the state that was made last. */
const charging = (outcome: string, parts = ''): Edit => ({
  top: 'const shop = globalThis.shop; let last;',
  book: `shop.calls.push('book'); free -= count + shop.fee; return ${outcome}`,
  create: '() => (last = seats())',
  thaw: "(free) => (shop.calls.push('thaw'), last = seats(free))",
  parts: `queries: { all: () => last.freeze() }, authorize: () => true, ${parts}`,
});
const settings = { fee: 1, calls: [] as string[] };
Object.assign(globalThis, { shop: settings });

/** Crashes after a booking. `isKnown` says whether the log shows that the booking is committed, which it does only some milliseconds later. */
async function crashedShop(t: ExecutionContext, edit: Edit, isKnown: boolean, options = {}): Promise<EditedShop> {
  settings.fee = 1;
  const shop = await new EditedShop(t, options).run(edit, 9, 'stop');
  shop.holdsSnapshots = true;
  const node = await shop.start(edit);
  await book(node, 9);
  if (isKnown) for (const concurrency of [10, 11]) await node.setConcurrency(concurrency);
  await shop.crash(node);
  settings.calls.length = 0;
  return shop;
}

for (const isKnown of [true, false]) {
  const when = isKnown ? 'after an entry' : 'just as an entry is acknowledged';

  for (const options of [{}, { locks: true }]) {
    test(`H108 another setting is refused like an edit, after a crash ${when}: ${JSON.stringify(options)}`, async (t) => {
      const edit = charging('free');
      const shop = await crashedShop(t, edit, isKnown, options);
      const files = shop.files();
      settings.fee = 5;
      const message = /"book" of round \d+ now returns another outcome.*settings.*PAXAKOS_ACCEPT_EDIT=/;
      await t.throwsAsync(shop.start(edit), { ...refused, message });
      if (isKnown) t.deepEqual(shop.files(), files);
      await t.throwsAsync(shop.start(edit), { ...refused, message });
      settings.fee = 1;
      t.is(await (await shop.start(edit)).query('all'), 80);
    });

    test(`H108 an outcome that differs each time only warns, after a crash ${when}: ${JSON.stringify(options)}`, async (t) => {
      const edit = charging('Date.now()');
      const shop = await crashedShop(t, edit, isKnown, options);
      const node = await shop.start(edit);
      await book(node, 9);
      t.is(await node.query('all'), 70);
      t.regex(shop.log, /"book" of round \d+ has another outcome than before the restart/);
      t.truthy(await problemOf(node));
      t.true((await node.health()).isHealthy);
    });
  }

  test(`H108 a consent allows another setting, after a crash ${when}`, async (t) => {
    t.teardown(() => void Reflect.deleteProperty(process.env, 'PAXAKOS_ACCEPT_EDIT'));
    const edit = charging('free');
    const shop = await crashedShop(t, edit, isKnown);
    const twin = await crashedShop(t, edit, isKnown);
    settings.fee = 5;
    process.env['PAXAKOS_ACCEPT_EDIT'] = String((await t.throwsAsync<StateEditedError>(twin.start(edit))).round);
    t.is(await (await shop.start(edit)).query('all'), 76);
  });

  test(`H108 a start without a mismatch thaws once and replays once, after a crash ${when}`, async (t) => {
    const edit = charging('free');
    const node = await (await crashedShop(t, edit, isKnown)).start(edit);
    t.is(await node.query('all'), 80);
    t.deepEqual(settings.calls, ['thaw', 'book']);
  });
}

test('H108 a member with peers serves no result of another setting, even for the entry of its last moment', async (t) => {
  settings.fee = 1;
  const edit = charging('free');
  const shop = new EditedShop(t, { members: ['a', 'b'], features: { catchUp: false } });
  shop.holdsSnapshots = true;
  const [a] = await Promise.all([shop.start(edit, 'a'), shop.start(edit, 'b')]);
  await book(a, 9);
  await shop.crash(a);
  settings.fee = 5;
  const read = async () => await (await shop.start(edit, 'a')).query('all');
  await t.throwsAsync(read, { message: /now returns another outcome/ });
});

test('H108 thaw gets only states that freeze has returned', async (t) => {
  const seen = { frozen: new Set<string>(), thawed: new Set<string>() };
  Object.assign(globalThis, { seen });
  const noting = (edit: Edit): Edit => ({
    ...edit,
    top: 'const note = (list, value) => (seen[list].add(JSON.stringify(value)), value);',
    frozen: `note('frozen', ${edit.frozen})`,
    thaw: "(stored) => seats(note('thawed', stored))",
  });
  const renamed = noting({ parameter: '{ left: free = 100, waiting = [] } = {}', frozen: '{ left: free, waiting }' });
  const shop = await (await new EditedShop(t).run(noting(withList), 60, 'stop')).run(noting(withList), 5, 'crash');
  await t.throwsAsync(shop.start(renamed), { ...refused, message: /lost the stored field "free"/ });
  t.true(seen.thawed.has('{"free":40,"waiting":[]}'));
  t.deepEqual(seen.thawed.difference(seen.frozen), new Set());
});

test('H108 the correction of a handler that has thrown must keep the earlier outcomes, and nothing else', async (t) => {
  const shop = new EditedShop(t);
  const node = await shop.start({ book: `if (count === 1) throw new Error('one'); ${booking} return true` });
  await Promise.allSettled([book(node, 60), book(node, 1)]);
  await shop.crash(node);
  await t.throwsAsync(shop.start(limited), refused);
  t.is(await (await shop.start({ book: `${booking} free -= 1; return true` })).query('all'), 37);
});

test('H108 a torn, damaged or foreign record refuses nothing', async (t) => {
  const foreign = readFileSync(
    join((await new EditedShop(t).run(limited, 60, 'crash')).directory(), 'outcomes'),
    'utf8',
  );
  const damages: ((text: string) => string)[] = [
    (text) => text.slice(0, -20),
    (text) => '\0'.repeat(text.length),
    (text) => text.replace(/[^"]{4}"\n/, 'AAAA"\n'),
    () => foreign,
  ];
  for (const damage of damages) {
    const shop = await new EditedShop(t).run({}, 60, 'crash');
    const path = join(shop.directory(), 'outcomes');
    writeFileSync(path, damage(readFileSync(path, 'utf8')));
    t.is(await (await shop.start({ top: '// a comment' })).query('all'), 40);
    t.is(shop.log, '');
  }
});

test('H108 a life without the guard, as of an older release, refuses nothing', async (t) => {
  for (const end of ['crash', 'stop'] as const) {
    const shop = await new EditedShop(t).run(returning('free'), 60, 'crash');
    await shop.run(returning('free'), 5, end, { flags: { editGuard: false } });
    t.is(await (await shop.start(commented(returning('free'))[1])).query('all'), 35);
    t.is(shop.log, '');
  }
});

test('H108 a small state is stored soon after its last entry, which makes an edit harmless', async (t) => {
  const shop = new EditedShop(t);
  const node = await shop.start();
  await book(node, 60);
  const path = join(shop.directory(), 'outcomes');
  await until('the snapshot', async () => !readFileSync(path, 'utf8').includes('"after":0'));
  const { mtimeMs } = statSync(path);
  await node.query('all');
  await node.setConcurrency(10);
  t.is(statSync(path).mtimeMs, mtimeMs, 'only entries of the application are recorded');
  await shop.crash(node);
  t.is(await (await shop.start(limited)).query('all'), 40);
});

test('H108 a loss in thaw is reported until its backup is deleted, and that backup has the former state', async (t) => {
  const shop = await new EditedShop(t, { locks: true }).run({}, 60, 'stop');
  const node = await startWithConsent(t, shop, withList);
  t.regex(shop.log, /thaw has lost the whole stored state, a number \(state was 40\).*paxakos restore/);
  t.false((await node.health()).isHealthy);
  const problem = await problemOf(node);
  t.is(problem?.message, 'thaw has lost the whole stored state, a number');
  const file = /\S+\.backup/.exec(problem?.remedy ?? '')?.[0] as string;
  await book(node, 1);
  await node.stop();
  const later = await shop.start(withList);
  t.true((await problemOf(later))?.remedy.includes(file));
  const starting = { as: 'founder', snapshot: new Uint8Array(readFileSync(file)) };
  const restored = await new EditedShop(t, { locks: true, starting }).start(converting);
  t.deepEqual(await restored.query('all'), { free: 40, waiting: [] });
  rmSync(file);
  t.is(await problemOf(later), undefined);
});

test('H108 a loss in thaw is refused if entries follow the snapshot, because its backup would lack them', async (t) => {
  const shop = await (await new EditedShop(t).run({}, 60, 'stop')).run({}, 5, 'crash');
  const files = shop.files();
  await t.throwsAsync(shop.start(withList), { ...refused, message: /thaw has lost/ });
  t.deepEqual(shop.files(), files);
  t.deepEqual(await (await shop.start(converting)).query('all'), { free: 35, waiting: [] });
});

test('H108 the rollback after a loss in thaw still names the backup from before that loss', async (t) => {
  const shop = await new EditedShop(t).run({}, 60, 'stop');
  const node = await startWithConsent(t, shop, withList);
  await book(node, 1).then(() => node.stop());
  const first = /\S+\.backup/.exec(shop.log)?.[0] as string;
  t.true((await problemOf(await startWithConsent(t, shop, {})))?.remedy.includes(first));
});

test('H108 a rollback whose thaw ignores the whole state is refused, and the code that has stored it still starts', async (t) => {
  const renamed: Edit = { parameter: '{ left: free = 100 } = {}', frozen: '{ left: free }' };
  const timed: Edit = { parameter: '{ left: free = 100, at = performance.now() } = {}', frozen: '{ left: free, at }' };
  for (const rollback of [{}, renamed, timed]) {
    const shop = await new EditedShop(t, { locks: true }).run(withList, 60, 'stop');
    await t.throwsAsync(shop.start(rollback), { ...refused, message: /thaw has lost/ });
    t.deepEqual(await (await shop.start(withList)).query('all'), { free: 40, waiting: [] });
  }
});

test('H108 unchanged code is refused if its thaw ignores the whole state, and a corrected thaw finds that state', async (t) => {
  const forgetting: Edit = { thaw: '() => seats()' };
  const shop = await new EditedShop(t).run(forgetting, 60, 'stop');
  await t.throwsAsync(shop.start(forgetting), { ...refused, message: /thaw has lost the whole stored state/ });
  t.is(await (await shop.start()).query('all'), 40);
});

test('H108 unchanged code starts with a backup if its thaw ignores one value', async (t) => {
  const edit = {
    parameter: '{ free = 100 } = {}, sold = 0',
    book: `${booking} sold += count`,
    frozen: '{ free, sold }',
  };
  const shop = await new EditedShop(t).run(edit, 60, 'stop');
  t.like(await (await shop.start(edit)).query('all'), { free: 40 });
  t.regex(shop.log, /thaw has lost the stored field "sold".*lost-state-\d+\.backup/);
});

test('H108 a trial replaces no global of the process', async (t) => {
  const globals = '[Date, Date.now, Math.random, performance.now, console.log]';
  const top = `const real = ${globals}; const check = () => ${globals}.every((each, at) => each === real[at]) || process.emit('replaced');`;
  const probing = { top, create: '() => (check(), seats())', thaw: '(free) => (check(), seats(free))' };
  let count = 0;
  process.on('replaced', () => (count += 1));
  const shop = await new EditedShop(t).run(probing, 60, 'crash');
  await t.throwsAsync(shop.start({ ...probing, book: `check(); ${limited.book}` }), refused);
  t.is(count, 0);
});

test('H108 the trials of paxakos check thaw the form that the former code has not stored yet', async (t) => {
  const node = await (await new EditedShop(t).run({}, 60, 'crash')).start(withList);
  t.like(await Object(node).editGuard.examine(), [{ kind: 'lost', values: 'state was 40' }]);
});

test('H108 a member module is unchanged, whichever file imports it', async (t) => {
  const shop = new EditedShop(t);
  const edit = { ...returning('life'), top: 'const life = crypto.randomUUID();' };
  await shop.run(edit, 60, 'crash');
  const { member } = await import(shop.release(edit).href);
  await t.throwsAsync(shop.start(edit, 'a', { member }), { ...refused, message: /The code is the same/ });
});

const guests = (count: number, name = 'guests'): Edit => ({
  parameter: `{ ${name} } = {}, all = new StateMap(${name})`,
  book: `for (let at = 0; at < ${count}; at++) all.set('guest' + at, { count })`,
  frozen: `{ ${name}: all.freeze() }`,
});
const renaming = (count: number): Edit => ({
  ...guests(count, 'people'),
  thaw: '(old) => seats({ people: old.guests })',
});
const besideGuests = (name: string): Edit => ({
  parameter: `{ guests, ${name}: free = 100 } = {}, all = new StateMap(guests)`,
  book: `${booking} ${guests(9_000).book}`,
  frozen: `{ guests: all.freeze(), ${name}: free }`,
});
/** A release whose booking stores this value, and one whose `thaw` turns the stored `data` into that value. */
const holding = (value: string): Edit => ({
  parameter: '{ data = [] } = {}',
  book: `data = ${value}`,
  frozen: '{ data }',
});
const thawing = (value: string): Edit => ({
  ...holding('data'),
  top: 'const mapValues = (all, map) => Object.fromEntries(Object.entries(all).map(([key, each]) => [key, map(each)]));',
  thaw: `({ data }) => seats({ data: data.length === 0 ? [] : ${value} })`,
});
const plainJson =
  'codec: { encode: (value) => Buffer.from(JSON.stringify(value)), decode: (bytes) => JSON.parse(Buffer.from(bytes)) }';
const conversion = /^thaw has converted .*converted-state-\d+\.backup keeps the former state$/;
const thaws: Record<string, readonly [Edit, Edit, RegExp]> = {
  'a conversion': [{}, converting, conversion],
  'another unit and format': [
    { parameter: '{ free } = { free: 100 }', frozen: '{ format: 1, free }' },
    { frozen: '{ format: 2, halves: free }', thaw: '(old) => seats(old.halves ?? (old.free *= 2))' },
    conversion,
  ],
  'a rollback of the form': [withList, {}, /lost the whole stored state, an object/],
  'a map that is renamed': [guests(3), renaming(3), conversion],
  'a map that is dropped': [guests(3), guests(3, 'people'), /lost the stored field "guests"/],
  'a large map that is renamed': [guests(9_000), renaming(9_000), conversion],
  'a large map that is dropped': [guests(9_000), guests(9_000, 'people'), /lost the stored field "guests"/],
  'a codec that turns a date into a text': [
    ...commented({ ...stamped, frozen: '{ free, at: new Date(at), now: new Date() }', parts: plainJson }),
    /^$/,
  ],
  'a state that begins as a text': [...commented({ parameter: "free = 'closed'", book: 'free = { count }' }), /^$/],
  'a number with a new name, in a large state': [
    besideGuests('free'),
    besideGuests('left'),
    /lost the stored field "free"/,
  ],
  'a number with a new name and unit, in a large state': [
    besideGuests('free'),
    { ...besideGuests('halves'), thaw: '(old) => seats({ halves: old.free * 2, ...old })' },
    conversion,
  ],
  'a field that is dropped beside a clock': [
    { ...withList, frozen: '{ free, sold: 100 - free, at: Date.now() }' },
    { ...withList, frozen: '{ free, at: Date.now() }' },
    /lost the stored field "sold" \(/,
  ],
  'a field of each item with a new name': [
    holding('{ o1: { cents: 5 }, o2: { cents: 7 } }'),
    thawing('mapValues(data, ({ amount = 1 }) => ({ amount }))'),
    /lost the stored field "data"/,
  ],
  'a field of the only item with a new name': [
    holding('[{ cents: 5 }]'),
    thawing('data.map(({ amount = 0 }) => ({ amount }))'),
    /lost the stored field "data"/,
  ],
  'a number that is zero, with a new name': [
    { parameter: '{ free } = { free: 60 }', frozen: '{ free }' },
    { parameter: '{ left: free = 60 } = {}', frozen: '{ left: free }' },
    /lost the stored field "free"/,
  ],
  'a list that is cut short': [holding('[5, 7, 9]'), thawing('data.slice(0, 1)'), /lost the stored field "data"/],
  'a field of each item in another unit': [
    holding('[{ euros: 5 }, { euros: 7 }]'),
    thawing('data.map(({ euros }) => ({ cents: euros * 100 }))'),
    conversion,
  ],
  'a list that becomes an object': [
    holding("[{ id: 'x', count: 1 }]"),
    thawing('Object.fromEntries(data.map(({ id, count }) => [id, { count }]))'),
    conversion,
  ],
  'a list that loses its duplicates': [holding("['b', 'a', 'a']"), thawing('[...new Set(data)].sort()'), conversion],
  'a list that becomes its sum': [holding('[5, 7]'), thawing('[data[0] + data[1]]'), conversion],
  'two fields that are merged': [
    holding('{ balance: 5, bonus: 7 }'),
    thawing('{ balance: data.balance + data.bonus }'),
    conversion,
  ],
  'a text that becomes a flag': [
    holding("[{ paid: 'no' }, { paid: 'no' }]"),
    thawing("data.map(({ paid }) => ({ paid: paid === 'yes' }))"),
    conversion,
  ],
  'empty fields that are left out': [
    holding("[{ id: 'x', discount: 0, note: '' }]"),
    thawing('data.map(({ id, discount, note }) => ({ id, ...(discount && { discount }), ...(note && { note }) }))'),
    conversion,
  ],
  'a flag that becomes a text, and has never changed': [
    { parameter: '{ free = 100, isOpen = true } = {}', frozen: '{ free, isOpen }' },
    {
      parameter: "{ free = 100, isOpen = true, status = isOpen ? 'open' : 'closed' } = {}",
      frozen: '{ free, status }',
    },
    conversion,
  ],
  'a clock in freeze': [...commented({ ...stamped, frozen: '{ free, at: Date.now() }' }), /^$/],
};

for (const [name, [former, edited, line]] of Object.entries(thaws)) {
  test(`H108 a start tells a loss in thaw from a conversion: ${name}`, async (t) => {
    const shop = await new EditedShop(t).run(former, 60, 'stop');
    const isLost = line.source.startsWith('lost');
    const node = await (isLost ? startWithConsent(t, shop, edited) : shop.start(edited));
    t.regex(shop.log, line);
    t.is((await node.health()).isHealthy, !isLost);
    t.is(
      readdirSync(shop.directory()).some((file) => file.startsWith('lost-state')),
      isLost,
    );
  });
}

const forgetful: Edit = {
  parameter: 'free = 100, paid = new Set()',
  book: 'if (!paid.has(count)) free -= count; paid.add(count)',
};

test('H108 the first stop of a member module names a freeze that forgets a hidden field', async (t) => {
  const shop = await new EditedShop(t).run(forgetful, 60, 'stop');
  t.regex(shop.log, /^freeze or thaw forgets a part of the state: a repeated entry "book"/);
});

test('H108 the handlers of an unchanged plain state run once for each entry, on the state that was made last', async (t) => {
  const calls: boolean[] = [];
  let last: object;
  const make = (sum = 0): object => {
    const made = { sum, apply: () => void calls.push(made === last && ++made.sum > 0), freeze: () => made.sum };
    last = made;
    return made;
  };
  const plain = { member: undefined, state: { create: make, thaw: make } };
  await (await new EditedShop(t).run({}, 1, 'stop', plain)).run({}, 1, 'stop', plain);
  t.deepEqual(calls, [true, true]);
});

test('H108 a program keeps the state of its node, if create always returns the same one', async (t) => {
  const [former, edited] = commented({
    top: 'let first, current;',
    create: '() => (first ??= current = seats())',
    thaw: '(free) => (current = seats(free))',
    parts: 'authorize: () => true, queries: { kept: () => current.freeze() }',
  });
  const shop = new EditedShop(t);
  shop.holdsSnapshots = true;
  const node = await shop.start(former);
  await book(node, 60);
  t.is(await node.query('kept'), 40);
  await shop.crash(node);
  t.is(await (await shop.start(edited)).query('kept'), 40);
});

test('H108 no trial doubles the data of a thaw that adds to a variable of its module', async (t) => {
  const [former, edited] = commented({
    top: 'const all = [];',
    book: 'all.push(count)',
    frozen: 'all',
    thaw: '(stored) => { all.push(...stored); return seats() }',
  });
  const stateOf = (node: PaxakosNode) => node.read((state) => Object(state).freeze(), { consistency: 'linearizable' });
  const stopped = await new EditedShop(t).run(former, 60, 'stop');
  t.deepEqual(await stateOf(await stopped.start(edited)), [60]);
  const crashed = await new EditedShop(t).run(former, 60, 'crash');
  await t.throwsAsync(crashed.start(edited), { ...refused, message: /Let thaw replace/ });
  t.deepEqual(await stateOf(await crashed.start(edited, 'a', { flags: { editGuard: false } })), [60]);
});

const ids = ['a', 'b', 'c'];

for (const name of ['a handler', 'an imported helper', 'create', 'a rollback']) {
  test(`H108 on three machines under traffic, an edit is refused or harmless: ${name}`, async (t) => {
    const [former, edited] = harmful[name] as readonly [Edit, Edit, RegExp];
    const shop = new EditedShop(t, { members: ids, features: { leadership: false } });
    const [a, b, c] = await Promise.all([shop.start(former, 'a'), shop.start(former, 'b'), shop.start(former, 'c')]);
    await until('the founding', async () => [a, b, c].every((node) => node.participation.type === 'active'));
    // With b down, c must have each entry on its disk.
    await b.stop();
    shop.holdsSnapshots = true;
    await book(c, 60);
    await c.query('all');
    await shop.crash(c);
    const back = await shop.start(former, 'b');
    const expected = await back.query('all');
    const done = new AbortController();
    const traffic = (async () => {
      while (!done.signal.aborted) await book(a, 0);
    })();
    await t.throwsAsync(shop.start(edited, 'c'), refused);
    const again = await shop.start(former, 'c');
    t.is(await again.query('all'), expected);
    await back.stop();
    // Even after a clean stop, b would treat later entries differently from its peers. Only another initial state does no harm any more.
    if (name !== 'create') {
      const files = shop.files('b');
      await t.throwsAsync(shop.start(edited, 'b'), { ...refused, message: /changed a rule.*previous.*ACCEPT_EDIT=/ });
      t.deepEqual(shop.files('b'), files);
    }
    const reloaded = await shop.start(name === 'create' ? edited : former, 'b');
    t.is(await reloaded.query('all'), expected);
    done.abort();
    await traffic;
    t.is(await problemOf(reloaded), undefined);
  });
}

test('H108 members that have all stopped take a changed rule with one list of consents', async (t) => {
  t.teardown(() => void Reflect.deleteProperty(process.env, 'PAXAKOS_ACCEPT_EDIT'));
  const shop = new EditedShop(t, { members: ['a', 'b'] });
  const startBoth = (edit: Edit) => Promise.all([shop.start(edit, 'a'), shop.start(edit, 'b')]);
  const former = await startBoth({});
  await book(former[0], 60);
  await former[1].query('all');
  await Promise.all(former.map((node) => node.stop()));
  const errors = ['a', 'b'].map((id) => t.throwsAsync<StateEditedError>(shop.start(limited, id), refused));
  process.env['PAXAKOS_ACCEPT_EDIT'] = (await Promise.all(errors)).map(({ round }) => round).join();
  const [a] = await startBoth(limited);
  t.deepEqual([await book(a, 20), await a.query('all'), await problemOf(a)], [false, 40, undefined]);
});

test('H108 a member that dies before it has stored an installed snapshot refuses nothing', async (t) => {
  const edit = returning('free');
  const shop = new EditedShop(t, { members: ['a', 'b'], features: { catchUp: false, leadership: false } });
  const [a, b] = await Promise.all([shop.start(edit, 'a'), shop.start(edit, 'b')]);
  await until('the founding', async () => [a, b].every((node) => node.participation.type === 'active'));
  shop.holdsSnapshots = true;
  await book(a, 10);
  await b.query('all');
  await b.read((state) => Object(state).apply({ type: 'book', count: 7 }), { consistency: 'stale' });
  await book(a, 20);
  t.is(await b.query('all'), 63);
  await b.eject('damaged memory');
  await t.throwsAsync(b.installSnapshot(await a.takeSnapshot({ consistency: 'stale' })), { message: 'held' });
  await book(b, 30);
  await b.query('all');
  await shop.crash(b);
  t.is(await (await shop.start(commented(edit)[1], 'b')).query('all'), 40);
  t.is(shop.log, '');
});

test('H108 the digests are those that directories have stored', (t) => {
  t.deepEqual(
    [digestOf([true, undefined, 1.5, 'seat', { free: [1, null] }, Uint8Array.of(1)]), idDigestOf('order-17')],
    [-1913946347, -1053351191],
  );
});

test('H126 an edit does not start unchecked if the process lacks a descriptor to read the outcomes', async (t) => {
  const shop = await new EditedShop(t).run({}, 60, 'crash');
  const original = fs.readFileSync;
  const replace = (readFileSync: unknown): void => {
    Object.assign(fs, { readFileSync });
    syncBuiltinESMExports();
  };
  // A real limit cannot refuse just one call.
  replace((path: string, options: never) => {
    if (String(path).endsWith('outcomes')) throw Object.assign(new Error('no descriptor'), { code: 'EMFILE' });
    return original(path, options);
  });
  await t.throwsAsync(
    shop.start(limited).finally(() => replace(original)),
    { code: 'EMFILE' },
  );
  await t.throwsAsync(shop.start(limited), refused);
});

/** Each booking adds a key whose value is `undefined`, and returns the number of keys. */
const unassigned: Edit = {
  parameter: '{ guests = {} } = {}',
  frozen: '{ guests }',
  book: 'guests[count] = undefined; return Object.keys(guests).length',
};

test('H108 a harmless edit is no finding if an outcome depends on an undefined property', async (t) => {
  const shop = new EditedShop(t, { members: ['a', 'b'] });
  const startBoth = (edit: Edit) => Promise.all([shop.start(edit, 'a'), shop.start(edit, 'b')]);
  const before = await startBoth(unassigned);
  for (const count of [1, 2]) await book(before[0], count);
  await Promise.all(before.map((node) => node.stop()));
  const [a] = await startBoth({ ...unassigned, top: '// a comment' });
  t.is(await book(a, 3), 3);
  t.is(await problemOf(a), undefined);
  t.is(shop.log, '');
});

test('H63 a thaw that converts the state gets its undefined properties, and may give them a value', async (t) => {
  const shop = await new EditedShop(t).run({ ...unassigned, frozen: '{ guests, note: undefined }' }, 1, 'stop');
  const node = await shop.start({ ...unassigned, frozen: "{ guests, note: '', floor: 1 }" });
  t.is(await book(node, 2), 2);
});
