// Goal: an operator finds each holder, the process behind a run, and the worst problem. Method: headless Chromium reads members in this process.
import { once } from 'node:events';
import { launchBrowser } from '@paxakos/browser';
import { until } from '@paxakos/testing';
import test from 'ava';
import { startAlone, testCluster } from '../admin-cluster.ts';
import { fitsWidth, openUnlocked, saveScreenshots, see } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

const fail = () => Promise.reject(new Error('no paper'));
/** A process that a busy machine has starved must not lose its runs. */
const lasting = { durationMs: 600_000 };

test.serial('page: opens, searches and revokes each holder of a lock', async (t) => {
  const node = await startAlone(t);
  for (let at = 1; at <= 8; at += 1) await node.locks.take('pool', { limit: 8, label: `worker ${at}`, graceMs: 0 });
  const { page, press, problems } = await openUnlocked(t, browser, node.admin.url, 360);
  await see(page, '#locks', 'and 3 more');
  t.is(await page.locator('#locks button', { hasText: 'and 3 more' }).count(), 1);
  await saveScreenshots(page, 'holders');
  const search = page.getByRole('searchbox', { name: 'Search the holders of pool' });
  await search.fill('nobody');
  await see(page, '#locks', 'no match');
  await search.fill('Worker 7');
  await see(page, '#locks .holder', 'worker 7');
  await press(/^Revoke the token/);
  await press('Revoke the lock');
  await see(page, '#toast', 'The holder "worker 7" has lost the lock');
  await search.fill('');
  await press('and 2 more');
  await see(page, '#locks .holder', 'worker 8');
  t.is(await page.locator('#locks .holder').count(), 7);
  t.true(await fitsWidth(page));
  t.deepEqual(problems(), []);
});

test.serial('page: names the member, the process id and the label of a replica, also after its run', async (t) => {
  // This second member has an id as a replica of the member "a" has.
  const id = 'replica-18563-00610309e9ec110f';
  const cluster = testCluster(t, ['a', id]);
  const [node, replica] = await Promise.all([cluster.start('a'), cluster.start(id)]);
  const handling = new AbortController();
  const handled = replica.schedules.handle('mail', fail, { ...lasting, signal: handling.signal });
  await node.schedules.plan('mail', 'ada');
  await until('the failure', async () => (await node.schedules.job('mail', 'ada'))?.state === 'failed');
  handling.abort();
  await handled;
  await until('the end of its locks', async () => (await node.locks.list()).length === 0);
  const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mail`);
  const name = `process 18563 of the member a \\(.*:${process.pid}\\)`;
  await press('ada');
  await see(page, '.detail', 'failed on');
  t.regex((await page.textContent('.detail')) ?? '', new RegExp(`failed on ${name}`));

  await replica.locks.take('report', { label: 'export' });
  void replica.schedules.run('sync', 500, ({ signal }) => once(signal, 'abort'), { ...lasting, graceMs: 0 });
  await replica.presence.join('api', 1);
  await page.getByRole('link', { name: 'Overview' }).click();
  await see(page, '#locks', new RegExp(`export · ${name}`));
  await see(page, '#schedules', new RegExp(`running on ${name}`));
  await see(page, '#presence', new RegExp(name));
  await see(page, '#verdict', new RegExp(`has run in the ${name} since`));
  await saveScreenshots(page, 'processes');
});

test.serial('page: a run that hangs comes before an old failed job, and is in the history', async (t) => {
  const node = await startAlone(t);
  void node.schedules.handle('mail', fail, lasting);
  await node.schedules.plan('mail', 'ada');
  let runCount = 0;
  void node.schedules.run('sync', 500, ({ signal }) => ++runCount === 2 && once(signal, 'abort'), lasting);
  const { page, press } = await openUnlocked(t, browser, node.admin.url);
  for (const code of ['jobsFailed', 'runsHanging']) await see(page, '#problems', code);
  const headline = await page.textContent('#verdict h2');
  await page.getByRole('link', { name: 'sync' }).click();
  await see(page, '#view tbody', 'succeeded');
  const states = await page.locator('#view tbody .chip').allTextContents();
  t.deepEqual({ headline, states }, { headline: 'Work is stuck', states: ['running', 'succeeded'] });
  await saveScreenshots(page, 'history', false);
  await press(/^End run/);
  await press('End the run');
  await see(page, '#view tbody', 'interrupted');
});

test.serial('page: calls a kind unknown if it has no job, no worker and no pause', async (t) => {
  const node = await startAlone(t);
  void node.schedules.handle('mail', fail, lasting);
  const { page } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mial`);
  await see(page, '#view .empty', 'This kind');
  t.regex((await page.textContent('#view .empty')) ?? '', /is unknown/);
  t.is(await page.locator('#view .title button').count(), 0);
  await page.goto(`${node.admin.url}/#kind=mail`);
  await see(page, '#view .empty', 'This kind has no failed job.');
});
