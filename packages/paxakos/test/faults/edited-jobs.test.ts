// Goal: what a handler plans is a part of its result, and a replay repeats no finished job. Method: that of `edits.test.ts`.
import type { Schedules } from '@paxakos/schedules';
import test from 'ava';
import { book, type Edit, EditedShop, type ShopNode } from './edited-shop.ts';

const calling = (calls: string): Edit => ({ book: `const { plan, cancel } = arguments[1]; ${calls}; return true` });
const mail = calling("plan('mail', String(count), { at: new Date(5), data: { count } })");
const schedulesOf = (node: ShopNode): Schedules => Reflect.get(node, 'schedules');

test('H112 an edit of what a handler plans is refused after a crash, and another edit is not', async (t) => {
  const shop = await new EditedShop(t, { schedules: true }).run(mail, 1, 'crash');
  for (const calls of [
    '',
    "plan('post', '1', { at: new Date(5), data: { count } })",
    "plan('mail', '2', { at: new Date(5), data: { count } })",
    "plan('mail', '1', { at: new Date(6), data: { count } })",
    "plan('mail', '1', { at: new Date(5), data: {} })",
    "plan('mail', '1', { at: new Date(5), data: { count } }); cancel('mail', '1')",
  ])
    await t.throwsAsync(shop.start(calling(calls)), { code: 'PAXAKOS_STATE_EDITED', message: /other jobs/ }, calls);
  const node = await shop.start(calling("plan('mail', '1', { data: { count }, at: new Date(5) })"));
  t.like(await schedulesOf(node).jobs('mail'), { length: 1, 0: { key: '1', data: { count: 1 } } });
  t.is(shop.log, '');
});

test('H112 a replay repeats no finished job, even if the handler reads the clock', async (t) => {
  const shop = new EditedShop(t, { schedules: true });
  const clocked = calling("plan('mail', String(count), { at: new Date() })");
  shop.holdsSnapshots = true;
  const node = await shop.start(clocked);
  void schedulesOf(node).handle('mail', () => {});
  await book(node, 1);
  while ((await schedulesOf(node).job('mail', '1')) !== undefined) await new Promise(setImmediate);
  await shop.crash(node);
  t.deepEqual(await schedulesOf(await shop.start(clocked)).jobs('mail'), []);
  t.regex(shop.log, /other jobs.*no clock/);
});

// This handler blocks the event loop for seconds, which would starve the nodes of the other tests.
test.serial('H112 the jobs of a handler are stored and run although their room is full', async (t) => {
  const flood = calling("for (let at = 0; at < count; at++) plan(count > 1 ? 'bulk' : 'mail', String(at))");
  const shop = new EditedShop(t, { schedules: true });
  shop.holdsSnapshots = true;
  const node = await shop.start(flood);
  const schedules = schedulesOf(node);
  await schedules.jobKinds();
  await book(node, 262_144);
  await t.throwsAsync(schedules.plan('mail', 'refused'), { code: 'PAXAKOS_MAP_FULL' });
  await book(node, 1);
  await new Promise((resolve) => void schedules.handle('mail', resolve));
  t.like(await schedules.jobKinds(), { 0: { kind: 'bulk', waiting: 262_144 } });
  t.true((await node.health()).details.some(({ code }) => code === 'mapsNearlyFull'));
  shop.holdsSnapshots = false;
});
