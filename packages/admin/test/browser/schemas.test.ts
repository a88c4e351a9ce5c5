// Goal: the page stores nothing but the text in its editor without asking. Method: headless Chromium edits maps whose schemas change values.
import { launchBrowser, openPage } from '@paxakos/browser';
import { coordinated, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { livenessMs } from '@paxakos/testing';
import test from 'ava';
import { admin } from '../../src/index.ts';
import { token } from '../admin-cluster.ts';
import { saveScreenshots, see } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

let stamp = 0;

/** Converts euros to cents, drops a field, and gives another one a new value with each call. */
async function validate(given: unknown) {
  const { price, draft: _, ...others } = given as Record<string, unknown>;
  if (price === undefined) return { value: others };
  if (typeof price !== 'number') return { issues: [{ message: 'the price must be a number' }] };
  return { value: { ...others, price: price * 100, stamp: ++stamp } };
}

test('page: asks before it saves a value that the schema changes', async (t) => {
  const transport = memoryNetwork().transport('a');
  const node = await createNode({ id: 'a', members: ['a'], transport, state: coordinated() })
    .with(maps({ shop: { '~standard': { version: 1, validate } } as const }))
    .with(admin({ port: 0, token }))
    .start();
  t.teardown(async () => void (await node.stop()));
  const stored = async () => (await node.maps.shop.get('tea'))?.value;
  await node.maps.shop.set('tea', { name: 'Tea', price: 3.5 });
  const { page } = await openPage(browser, `${node.admin.url}/#map=shop`);
  page.setDefaultTimeout(livenessMs);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const editor = page.getByRole('textbox');
  await page.fill('#token', token);
  await press('Unlock');

  await press('Edit the key "tea"');
  await editor.fill((await editor.inputValue()).replace('Tea', 'Green tea'));
  await press('Save');
  await see(page, ':is(dialog .alert, #toast .alert)', /./);
  t.like(await stored(), { name: 'Tea', price: 350 });
  await see(page, 'dialog pre', /^price: 350 → 35000\s+stamp: \d+ → \d+$/);
  await saveScreenshots(page, 'schema', false);
  // Neither a shortcut nor an answer to an earlier question saves a converted value.
  await page.keyboard.press('Control+Enter');
  await editor.fill('{ "price": "3.5" }');
  await press('Save');
  await see(page, 'dialog .alert', 'the price must be a number');
  await editor.fill('{ "name": "Green tea", "price": 3.5, "draft": ["<b>"] }');
  await press('Save');
  await see(page, 'dialog pre', /^price: 3\.5 → 350\s+draft: \["<b>"\] → absent\s+stamp: absent → \d+$/);
  t.like(await stored(), { name: 'Tea', price: 350 });
  await press('Save with these changes');
  await see(page, '#view tbody', 'Green tea');
  t.like(await stored(), { name: 'Green tea', price: 350 });

  await press('Edit the key "tea"');
  await editor.fill('{ "name": "Free tea" }');
  await press('Save');
  await see(page, '#view tbody', 'Free tea');
  t.deepEqual(await stored(), { name: 'Free tea' });
});
