// Goal: the page tells a backlog from jobs that wait for their time, and lets an operator steer a group. Method: headless Chromium operates a
// member whose handler fails while its receiver is down.
import { launchBrowser, openPage } from '@paxakos/browser';
import { livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { startAlone, token } from '../admin-cluster.ts';
import { afterLogin, saveScreenshots, see } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

const group = '<b>ada</b> & #1';
/** The order of the plans is not that of the keys. */
const keys = Array.from({ length: 30 }, (_, at) => `event-${99 - at}`);

test('page: shows due and delayed jobs apart, lists a group in its order, and runs a job now', async (t) => {
  const node = await startAlone(t, { port: 0, token });
  const { schedules } = node;
  const sent: string[] = [];
  let isDown = true;
  function send({ key }: { readonly key: string }): void {
    if (isDown || key === keys[1]) throw new Error('no answer');
    sent.push(key);
  }
  const options = { failed: 'retry', attemptsMax: 2, backoffMs: 3_600_000, durationMs: 600_000 } as const;
  void schedules.handle('hook', send, options);
  for (const key of keys) await schedules.plan('hook', key, { group });
  await schedules.plan('mail', 'reminder', { at: new Date('8000-01-01') });
  for (const key of ['a', 'b']) await schedules.plan('mail', key);

  const { page, problems } = await openPage(browser, `${node.admin.url}`, { viewport: { width: 1_200, height: 700 } });
  page.setDefaultTimeout(livenessMs);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.fill('#token', token);
  await press('Unlock');
  await see(page, '#jobs thead', 'KindDueDelayedRunningFailed');
  await see(page, '#jobs tr', /^mail2 · for \d+\s\w+1nonenonePause$/);
  await see(page, '#jobs tr', /^hooknone30 · next in \d+\sminnonenonePause$/);
  await saveScreenshots(page, 'backlog');

  await page.getByRole('link', { name: 'hook' }).click();
  await see(page, '#view .title', '0 due · 30 delayed');
  await page
    .getByRole('button', { name: `Group ${group}` })
    .first()
    .click();
  await see(page, '#view tbody', /^event-99.*event-98.*event-75[^-]*$/);
  t.notRegex(page.url(), /ada/);
  await press('Next page');
  await see(page, '#view tbody', /^event-74.*event-70[^-]*$/);
  await press('Cancel the job "event-70"');
  t.notRegex((await page.textContent('dialog')) ?? '', /start/);
  await press('Cancel the job');
  await see(page, '#toast', 'is cancelled');
  await press('First page');
  await see(page, '#view tbody', /^event-99/);
  t.is(await page.getByRole('button', { name: /^Run now/ }).count(), 1);
  await saveScreenshots(page, 'group', false);

  isDown = false;
  const runNow = async (key: string) => {
    await press(`Run now the job "${key}"`);
    await press('Run it now');
    await see(page, '#toast', `The job "${key}" is due now.`);
  };
  await runNow('event-99');
  await runNow('event-98');
  await see(page, '#view tbody tr', /^event-98.*failed.*holds back 27 jobs/);
  t.deepEqual(sent, ['event-99']);

  await press('All jobs of the kind');
  await page.getByRole('link', { name: 'Failed' }).click();
  await press('Cancel all failed jobs of "hook"');
  await see(page, 'dialog', '27 jobs wait behind them in their groups, and will then start.');
  await press('Go back');
  await page.getByRole('searchbox', { name: 'Exact name of a group' }).fill(group);
  await press('List');
  await see(page, '#view tbody', /^event-98.*event-97waiting in its group/);
  await press('Cancel the job "event-98"');
  await see(page, 'dialog', `27 jobs wait behind it in the group "${group}", and will then start.`);
  await saveScreenshots(page, 'group-question', false);
  await press('Cancel the job');
  await until('the other jobs', () => sent.length === 28);
  t.deepEqual(sent, [keys[0], ...keys.slice(2, -1)]);
  await see(page, '#view .empty', 'This group has no job.');
  t.is(await page.locator('main b').count(), 0);
  t.deepEqual(afterLogin(problems), []);
});
