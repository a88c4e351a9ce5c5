// Goal: an operator finds stuck or failing work on the page, and ends exactly the work that the page has shown. Method: headless Chromium operates
// a member in this process, whose locks, runs and jobs the test controls.
import { once } from 'node:events';
import { launchBrowser, openPage } from '@paxakos/browser';
import { furtherMap } from '@paxakos/coordination/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import { until } from '@paxakos/testing';
import test from 'ava';
import { answerWith, startAlone, startMember, token } from '../admin-cluster.ts';
import { fitsWidth, openUnlocked, saveScreenshots, see, seeNoProblem } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

const numbered = (length: number): string[] => Array.from({ length }, (_, at) => `n${1_000 + at}`);
const fail = () => Promise.reject(new Error('no paper'));
/** A process that a busy machine has starved must not lose its runs. */
const lasting = { durationMs: 600_000 };

test.serial('H133 page: revokes the holder that it has shown, and no later one', async (t) => {
  const node = await startAlone(t);
  const first = await node.locks.take('report', { label: 'first' });
  const second = node.locks.using('report', ({ signal }) => once(signal, 'abort'), { label: 'second' });
  second.catch(() => {});
  const third = node.locks.take('report', { label: 'third' });
  const { page, press, problems } = await openUnlocked(t, browser, node.admin.url, 360);
  await press(`Revoke the token ${first.token} of the lock "report"`);
  await see(page, 'dialog', '"first"');
  await saveScreenshots(page, 'revoke', false);
  await first.release();
  await see(page, '#locks .holder', 'second');
  await press('Revoke the lock');
  await see(page, 'dialog .alert', 'has revoked nothing');
  t.like(await node.locks.list(), [{ holders: [{ label: 'second', isRevoked: false }] }]);
  await press('Go back');

  await press(/^Revoke the token/);
  await press('Revoke the lock');
  await see(page, '#toast', 'The holder "second" has lost the lock "report".');
  t.false((await third).signal.aborted);
  t.true(await fitsWidth(page));
  t.deepEqual(problems(), []);
});

test.serial('page: ends a run that hangs, and the schedule goes on', async (t) => {
  const node = await startAlone(t);
  const signals: AbortSignal[] = [];
  function sync({ signal }: { readonly signal: AbortSignal }): Promise<unknown> | undefined {
    return signals.push(signal) === 1 ? once(signal, 'abort') : undefined;
  }
  void node.schedules.run('sync', 500, sync, lasting);
  const { page, press, problems } = await openUnlocked(t, browser, node.admin.url);
  await see(page, '#schedules', 'running on a');
  t.notRegex((await page.textContent('#locks')) ?? '', /No lock is held/);
  await press(/^End run \d+ of the schedule "sync"$/);
  await saveScreenshots(page, 'end-run', false);
  t.is(signals.length, 1);
  await press('End the run');
  await see(page, '#toast', 'The run of the schedule "sync" is ended.');
  t.like(signals[0]?.reason, { reason: 'revoked' });
  await until('the next run', () => signals.length > 1);
  t.deepEqual(problems(), []);
});

test.serial(
  'page: the headline names a schedule that hangs or fails, as health() does, and leads to its row',
  async (t) => {
    const node = await startAlone(t);
    let runCount = 0;
    void node.schedules.run('sync', 500, ({ signal }) => (++runCount === 1 ? once(signal, 'abort') : fail()), lasting);
    const { page, press } = await openUnlocked(t, browser, node.admin.url, 360);
    await see(page, '#verdict.warn', /^Work is stuck.*the schedule "sync"/);
    const hanging = (await node.health()).details.find(({ code }) => code === 'runsHanging');
    t.true((await page.textContent('#verdict'))?.includes(`${hanging?.message}`));
    await saveScreenshots(page, 'hanging', false);
    await press('Show the schedules');
    t.is(await page.evaluate('document.activeElement.textContent'), 'Schedules');
    await press(/^End run/);
    await press('End the run');
    await see(page, '#verdict.warn', /^A schedule has failed.*"sync"/);
    await press('Pause the schedule "sync"');
    await seeNoProblem(page, 'Running on one machine');
  },
);

test.serial('page: shows the stuck lock first, and each long list has a search and pages', async (t) => {
  const options = { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') };
  const node = await startMember(options, { port: 0, token }, false);
  t.teardown(() => node.stop());
  const names = numbered(120);
  for (const name of names) void node.schedules.run(name, '@yearly', () => {});
  const add = (name: string) => [
    node.locks.take(name),
    node.locks.take(`election/${name}`),
    node.presence.join(name, 1),
    node.schedules.plan(name, 'key', { at: new Date('8000-01-01') }),
    furtherMap(node.maps, name).set('key', 1),
  ];
  await Promise.all([...names.flatMap(add), node.schedules.list()]);
  await node.locks.take('stuck');
  node.locks.take('stuck').catch(() => {});
  const { page, press, problems } = await openUnlocked(t, browser, node.admin.url, 360);
  await see(page, '#locks tbody', /^stuck/);
  await saveScreenshots(page, 'long', false);

  const cards = {
    locks: 'Locks',
    elections: 'Elections',
    schedules: 'Schedules',
    jobs: 'Kinds',
    presence: 'Groups',
    maps: 'Maps',
  };
  for (const [card, noun] of Object.entries(cards)) {
    const search = page.getByRole('searchbox', { name: `${noun} that begin with` });
    await search.fill('n11');
    await see(page, `#${card} tbody`, /^n1100.*n1119/);
    await search.fill('x');
    await see(page, `#${card}`, 'No name begins with "x".');
    await search.fill('n');
    await see(page, `#${card} tbody`, /^n1000/);
    for (const first of card === 'locks' ? ['n1025', 'n1050', 'n1075', 'n1100'] : ['n1025']) {
      await press(`Next page of ${noun.toLowerCase()}`);
      await see(page, `#${card} tbody`, new RegExp(`^${first}`));
    }
    await press(`First page of ${noun.toLowerCase()}`);
    await see(page, `#${card} tbody`, /^n1000/);
  }
  t.true(await fitsWidth(page));
  t.deepEqual(problems(), []);
});

test.serial('H133 page: does not cancel a job that was planned anew while it asked', async (t) => {
  const node = await startAlone(t);
  const at = new Date('8000-01-01');
  await node.schedules.plan('mail', 'ada', { at, data: 'old' });
  const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mail&state=waiting`);
  await press('Cancel the job "ada"');
  await node.schedules.plan('mail', 'ada', { at, data: 'new' });
  await press('Cancel the job');
  await see(page, ':is(dialog .alert, #toast .alert)', /./);
  t.like(await node.schedules.job('mail', 'ada'), { data: 'new' });
  await see(page, 'dialog', /"new".*is not cancelled, because it was planned anew/);
  await saveScreenshots(page, 'replanned', false);
  await press('Cancel the changed job');
  await see(page, '#toast', 'is cancelled');
  t.is(await node.schedules.job('mail', 'ada'), undefined);
});

test.serial(
  'H133 page: finds failed jobs by a prefix, and cancels only those that had failed before it asked',
  async (t) => {
    const node = await startAlone(t);
    void node.schedules.handle('mail', fail, lasting);
    const failed = (count: number) => answerWith(node, '/api/jobs', ({ kinds }) => kinds[0].failed === count);
    await Promise.all([...numbered(30), 'shop/1', 'shop/2', 'zoe'].map((key) => node.schedules.plan('mail', key)));
    await failed(33);
    const { page, press, problems } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mail`);
    await page.getByRole('searchbox', { name: 'Keys that begin with' }).fill('shop/');
    await see(page, '#view tbody', /^shop\/1.*shop\/2[^z]*$/);
    await saveScreenshots(page, 'prefix', false);
    await press('Cancel all failed jobs of "mail" that begin with "shop/"');
    await node.schedules.plan('mail', 'shop/3');
    await failed(34);
    await press('Cancel all');
    await see(page, '#toast', '2 failed jobs are cancelled.');
    t.like(await node.schedules.jobs('mail', { after: 'o' }), [{ key: 'shop/3' }, { key: 'zoe' }]);
    t.deepEqual(problems(), []);
  },
);

test.serial('page: a job that has succeeded shows no error, and its idle kind stays listed', async (t) => {
  const node = await startAlone(t);
  let isBroken = true;
  void node.schedules.handle('mail', () => (isBroken ? fail() : undefined), lasting);
  await node.schedules.plan('mail', 'ada');
  const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mail`);
  await press('ada');
  await see(page, '.detail', 'no paper');
  isBroken = false;
  await press('Retry the job "ada"');
  await see(page, 'tr.open', 'done or cancelled');
  t.notRegex((await page.textContent('#view tbody')) ?? '', /no paper|failed/);
  await page.getByRole('link', { name: 'Overview' }).click();
  await see(page, '#jobs tr', /^mailnonenonenonenone/);
});

test.serial('page: lists the runs of a schedule with errors and stacks, for a keyboard and a phone', async (t) => {
  const node = await startAlone(t);
  let runCount = 0;
  function printReport(): void {
    runCount += 1;
    if (runCount !== 2) throw new Error(`<b>no paper</b> in tray ${runCount}`);
  }
  void node.schedules.run('report/eu', '@yearly', printReport, lasting);
  async function runOnce(): Promise<void> {
    const count = (await node.schedules.history('report/eu')).length;
    await node.schedules.trigger('report/eu');
    await until('the run', async () => (await node.schedules.history('report/eu')).length > count);
  }
  for (let count = 0; count < 3; count += 1) await runOnce();
  const { page, problems } = await openUnlocked(t, browser, node.admin.url, 360);
  await page.getByRole('link', { name: 'report/eu' }).press('Enter');
  await see(page, '#view tbody', /failed on a.*tray 3.*succeeded on a.*failed on a.*tray 1/);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  const stack = /<b>no paper<\/b> in tray 3\s+at \S*printReport/;
  await see(page, '.detail', stack);
  t.true(await fitsWidth(page));
  await saveScreenshots(page, 'runs', false);

  await runOnce();
  await see(page, '#view tbody', 'tray 4');
  t.regex((await page.textContent('.detail')) ?? '', stack, 'a later run does not take the stack away');
  t.is(await page.locator('main b').count(), 0);
  t.deepEqual(problems(), []);
});

test.serial('page: without a token, lists runs without their errors, and offers no way to end work', async (t) => {
  const node = await startAlone(t, { port: 0 });
  await node.locks.take('report');
  let runCount = 0;
  void node.schedules.run('sync', 200, ({ signal }) => (++runCount === 1 ? fail() : once(signal, 'abort')), lasting);
  const { page, problems } = await openPage(browser, `${node.admin.url}`);
  t.teardown(() => page.close());
  await see(page, '#schedules', /running on a.*failed/);
  await see(page, '#locks', 'report');
  t.is(await page.locator('#cards button').count(), 0);
  await page.getByRole('link', { name: 'sync' }).click();
  await page.reload();
  await see(page, '#view tbody', /failed on a.*needs the token/);
  t.deepEqual(problems, []);
});
