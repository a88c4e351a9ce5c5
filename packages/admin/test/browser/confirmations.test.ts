// Goal: each confirmation says what will happen, and no value is saved unchecked without one. Method: headless Chromium operates a member in this
// process, and the test compares each dialog with the result.
import { once } from 'node:events';
import { launchBrowser } from '@paxakos/browser';
import { coordinated, maps } from '@paxakos/coordination';
import { furtherMap } from '@paxakos/coordination/internal';
import { createNode, defineDecoration } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { admin } from '../../src/index.ts';
import { answerWith, ask, startAlone, token } from '../admin-cluster.ts';
import { openUnlocked, saveScreenshots, see } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

const alerts = ':is(dialog .alert, #toast .alert)';
/** A process that a busy machine has starved must not lose its runs. */
const lasting = { durationMs: 600_000 };

/** Edits a key of a map that the member does not declare. If `isShared`, the member passes for the host of replicas. */
async function openUndeclared(t: ExecutionContext, isShared: boolean) {
  const api = { takesAnyValue: () => false };
  const transport = memoryNetwork().transport('a');
  const node = await createNode({ id: 'a', members: ['a'], transport, state: coordinated() })
    .with(maps<Record<string, unknown>>(isShared ? { config: true } : {}))
    .with(defineDecoration()({ name: isShared ? 'sharedMember' : 'other', inert: api, install: () => api }))
    .with(admin({ port: 0, token }))
    .start();
  t.teardown(async () => void (await node.stop()));
  const map = furtherMap(node.maps, 'limits');
  await map.set('rate', 10);
  const url = `${Reflect.get(node, 'admin').url}`;
  return {
    ...(await openUnlocked(t, browser, `${url}/#map=limits`)),
    stored: async () => (await map.get('rate'))?.value,
  };
}

for (const [host, isShared] of [
  ['a replica', true],
  ['paxakos serve', false],
] as const)
  test.serial(`page: asks before it saves a value that ${host} cannot check`, async (t) => {
    const { page, press, problems, stored } = await openUndeclared(t, isShared);
    await press('Edit the key "rate"');
    await page.getByRole('textbox').fill('"ten"');
    await press('Save');
    await see(page, alerts, /./);
    t.is(await stored(), 10);
    await see(page, 'dialog .alert', 'does not know the schema');
    await saveScreenshots(page, 'unchecked', false);
    await page.keyboard.press('Control+Enter');
    await page.getByRole('textbox').fill('20');
    await press('Save');
    await see(page, 'dialog button', 'Save unchecked');
    t.is(await stored(), 10, 'neither a shortcut nor the answer for another text confirms');
    await press('Save unchecked');
    await see(page, '#toast', 'is saved');
    t.is(await stored(), 20);
    t.deepEqual(problems(), []);
  });

test.serial('page: an undeclared map is empty after the deletion of its last key', async (t) => {
  const { page, press } = await openUndeclared(t, true);
  await press('Delete the key "rate"');
  await press('Delete the key');
  await see(page, '#view :is(.empty, .alert)', /./);
  t.regex((await page.textContent('#view')) ?? '', /This map has no key\.$/);
  t.is(await page.locator('#view :is(tr, .alert)').count(), 0);
});

for (const way of ['plan', 'a transaction'])
  test.serial(
    `H133 page: cancels a job that plans itself again with ${way}, but spares the plan of another`,
    async (t) => {
      const node = await startAlone(t);
      const { schedules } = node;
      let runCount = 0;
      async function poll({ key }: { readonly key: string }): Promise<void> {
        const next = { at: new Date(Date.now() + 100), data: ++runCount };
        if (way === 'plan') await schedules.plan('poll', key, next);
        else await node.maps.transaction((_, { plan }) => plan('poll', key, next));
      }
      function twoMoreRuns(): Promise<unknown> {
        const count = runCount + 2;
        return until('two more runs', () => runCount > count);
      }
      void schedules.handle('poll', poll, lasting);
      await schedules.plan('poll', 'feed');
      const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#kind=poll&state=waiting`);
      await page.getByRole('searchbox', { name: 'Exact key of a job' }).fill('feed');
      await press('Find');
      await press('Cancel the job "feed"');
      await schedules.plan('poll', 'feed', { at: new Date('8000-01-01') });
      await schedules.pauseKind('poll');
      await until('the end of the run', async () => (await schedules.jobKinds())[0]?.running === 0);
      await schedules.plan('poll', 'feed');
      await schedules.resumeKind('poll');
      await twoMoreRuns();
      await press('Cancel the job');
      await see(page, alerts, /is not cancelled/);
      await twoMoreRuns();
      await press('Cancel the changed job');
      await see(page, '#toast', 'The job "feed" is cancelled.');
      t.is(await schedules.job('poll', 'feed'), undefined);
    },
  );

test.serial('page: "Cancel all" and "Retry all" count only the jobs with the prefix', async (t) => {
  const node = await startAlone(t);
  void node.schedules.handle('mail', () => Promise.reject(new Error('no paper')), lasting);
  const keys = Array.from({ length: 600 }, (_, at) => `${at < 530 ? 'shop' : 'zoo'}/${at}`);
  await Promise.all(keys.map((key) => node.schedules.plan('mail', key, { group: key })));
  await answerWith(node, '/api/jobs', ({ kinds }) => kinds[0].failed === 600);
  for (const group of ['shop/1', 'zoo/599']) await node.schedules.plan('mail', `after ${group}`, { group });
  await node.schedules.pauseKind('mail');
  const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#kind=mail`);
  await page.getByRole('searchbox', { name: 'Keys that begin with' }).fill('shop/');
  for (const label of ['Retry all', 'Cancel all']) {
    await press(`${label} failed jobs of "mail" that begin with "shop/"`);
    await see(page, 'dialog .body', /\d failed jobs/);
    t.regex((await page.textContent('dialog .body')) ?? '', /^This \w+ 530 failed jobs/);
    if (label === 'Retry all') await press('Go back');
  }
  await see(page, 'dialog', '1 job waits behind');
  await saveScreenshots(page, 'cancel-all', false);
  await press('Cancel all');
  await see(page, '#toast', '530 failed jobs are cancelled.');
});

test.serial('page: "Revoke" promises the lock only to a waiter that gets it', async (t) => {
  const node = await startAlone(t);
  const take = (label: string) => node.locks.take('index', { label, limit: 8 });
  const readers = [await take('first'), await take('second')];
  const { page, press } = await openUnlocked(t, browser, node.admin.url);
  async function promiseOf(reader: number): Promise<string> {
    await press(`Revoke the token ${readers[reader]?.token} of the lock "index"`);
    const text = await page.textContent('dialog .body');
    await press('Go back');
    return text ?? '';
  }
  t.regex(await promiseOf(0), /loses the lock\. 1 other holder keeps it\. Nobody waits for it\./);
  node.locks.take('index', { label: 'writer' }).catch(() => {});
  await see(page, '#locks', 'writer');
  t.regex(await promiseOf(0), /1 other holder keeps it\. The next waiter gets it only if/);
  await readers[0]?.release();
  await page.locator('#locks .holder', { hasText: 'first' }).waitFor({ state: 'detached' });
  t.regex(await promiseOf(1), /loses the lock\. The next waiter gets it\./);
});

test.serial('page: "Trigger" says that waiting requests cause one run', async (t) => {
  const node = await startAlone(t);
  void node.schedules.run('report', '@yearly', ({ signal }) => once(signal, 'abort'), { ...lasting, graceMs: 0 });
  await node.schedules.trigger('report');
  await ask(node, '/api/schedules/trigger', { name: 'report' });
  const { page, press } = await openUnlocked(t, browser, node.admin.url);
  await see(page, '#schedules', 'running on');
  await press('Trigger the schedule "report"');
  t.regex((await page.textContent('dialog')) ?? '', /If an earlier request still waits, both cause only one run/);
});

test.serial('page: a draft survives a change of the token, and is hidden meanwhile', async (t) => {
  const node = await startAlone(t);
  await node.maps.config.set('mode', 'old');
  const { page, press } = await openUnlocked(t, browser, `${node.admin.url}/#map=config`);
  await press('Edit the key "mode"');
  await page.getByRole('textbox').fill('"my draft"');
  await page.evaluate("sessionStorage.setItem(sessionStorage.key(0), 'the former token')");
  await see(page, '#notice', 'Enter the admin token');
  t.is(await page.locator('textarea').count(), 0);
  await page.fill('#token', token);
  await press('Unlock');
  await see(page, '#view tbody', '"old"');
  t.true(await page.isVisible('dialog'));
  t.is(await page.getByRole('textbox').inputValue(), '"my draft"');
  await press('Save');
  await see(page, '#toast', 'is saved');
  t.is((await node.maps.config.get('mode'))?.value, 'my draft');
});
