// Goal: each button of the page does what it says, is logged, and works with the keyboard alone; a refresh disturbs nothing. Method: headless
// Chromium operates a real process, whose state the test reads through the routes. `SCREENSHOTS=FOLDER` also saves pictures.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { launchBrowser, openPage, type Page } from '@paxakos/browser';
import { livenessMs, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { answerWith, ask, token } from '../admin-cluster.ts';
import { afterLogin, fitsWidth, saveScreenshots, see } from './page-helpers.ts';

/** Other dashboards have broken on names with these characters. */
const [kind, key] = ['<b>mail</b>/eu+1 & #2', '<img src=x>/a%2F+b?c#d'];
const browser = await launchBrowser();
test.after.always(() => browser.close());

async function openShop(t: ExecutionContext, failedCount: number, width = 1_200) {
  const child = fork(new URL('shop-process.js', import.meta.url), [kind, key, `${failedCount}`], { silent: true });
  t.teardown(() => void child.kill('SIGKILL'));
  let log = '';
  child.stderr?.on('data', (chunk) => (log += chunk));
  const [url] = (await once(child, 'message')) as [string];
  const { page, problems } = await openPage(browser, url, { viewport: { width, height: 700 } });
  t.teardown(() => page.close());
  page.setDefaultTimeout(livenessMs);
  await see(page, '#notice', 'Enter the admin token');
  t.deepEqual(await page.locator('button, a').allTextContents(), ['Unlock']);
  await page.keyboard.press('Tab');
  await page.keyboard.type(`${token}\n`);
  await see(page, '#session', 'Lock');
  const pathOf = (name: string) => `/api/map/get?${new URLSearchParams({ map: 'config', key: name })}`;
  return {
    page,
    url,
    /** The browser reports each refused request on its console. */
    problems: () => afterLogin(problems).filter((problem) => !problem.includes('409 (Conflict)')),
    press: (name: string) => page.getByRole('button', { name, exact: true }).click(),
    logged: (text: string) => until(text, () => log.includes(`the status page at 127.0.0.1 has requested ${text}`)),
    log: () => log,
    itemOf: async (name: string) => (await ask(url, pathOf(name))).json.item,
    exists: (name: string) => answerWith(url, pathOf(name), ({ item }) => item),
    setKey: (name: string, value: unknown) =>
      ask(url, '/api/map/set', { map: 'config', key: name, value, keepTtl: true }),
    counts: async () => (await ask(url, '/api/jobs')).json.kinds[0],
  };
}

const focused = (page: Page) =>
  page.evaluate<string>("document.activeElement.getAttribute('aria-label') ?? document.activeElement.textContent");
const focusReaches = (page: Page, name: string) =>
  until(`the focus on ${name}`, async () => (await focused(page)) === name);

async function tabTo(page: Page, name: string, direction = 'Tab') {
  for (let presses = 0; presses < 20; presses += 1) {
    if ((await focused(page)) === name) return;
    await page.keyboard.press(direction);
  }
  throw new Error(`the keyboard does not reach ${name}`);
}

async function enter(page: Page, name: string, direction?: string) {
  await tabTo(page, name, direction);
  await page.keyboard.press('Enter');
}

test.serial('page: lists jobs by state and in pages, and retries, cancels and pauses them', async (t) => {
  const { counts, exists, log, logged, page, press, problems, setKey } = await openShop(t, 60);
  await saveScreenshots(page, 'unlocked');
  await page.getByRole('link', { name: `Show the failed jobs of ${kind}` }).click();
  await press(key);
  await see(
    page,
    '.detail',
    /number 1 · failed on a.*<b>no paper<\/b>\s+in tray 2\s+at \S*sendMail .*"to": "<i>ada<\/i>"/s,
  );
  await see(page, 'nav', 'Failed 60Running 1Waiting 1');
  t.is(await page.locator('main :is(img, b, i)').count(), 0);
  await saveScreenshots(page, 'jobs', false);

  await press(`Pause the kind "${kind}"`);
  await see(page, '#view .title', 'paused');
  await setKey('isFixed', true);
  await press(`Retry the job "${key}"`);
  await see(page, 'tr.open', 'waiting');
  await press(`Resume the kind "${kind}"`);
  await exists(`sent/${key}`);
  await see(page, 'tr.open', 'done or cancelled');
  await press(key);

  await press('Next page');
  await see(page, '#view tbody', /^order-1025.*order-1049[^-]*$/);
  await press('Cancel the job "order-1030"');
  await saveScreenshots(page, 'question', false);
  await press('Go back');
  t.like(await counts(), { failed: 59 });
  await press('Cancel the job "order-1030"');
  await press('Cancel the job');
  await see(page, '#toast', 'The job "order-1030" is cancelled.');
  await press('Previous page');
  await see(page, '#view tbody', /^order-1000/);
  await page.getByRole('searchbox', { name: 'Exact key of a job' }).fill('slow');
  await press('Find');
  await see(page, 'tr.open', /^slowrunning on a/);
  await press('Cancel the job "slow"');
  await press('Cancel the job');
  await exists('sent/slow');

  await press(`Retry all failed jobs of "${kind}"`);
  await press('Retry all');
  await see(page, '#toast', '58 failed jobs will run again.');
  await exists('sent/order-1058');
  await page.getByRole('link', { name: 'Waiting' }).click();
  await see(page, '#view tbody', /^laterwaiting due in/);
  for (const action of ['pause', 'resume']) await logged(`jobs ${action} (kind "${kind}"): done`);
  await logged(`jobs retry (kind "${kind}", key "${key}", if `);
  t.regex(log(), /jobs retry \(.*, if \d+\): done \(isChanged true\)/);
  await logged(`jobs cancel (kind "${kind}", key "order-1030", unlessPlannedAfter `);
  t.regex(log(), /"order-1030", unlessPlannedAfter \d+\): done/);
  await logged(`jobs retry-all (kind "${kind}"): done (count 58)`);
  t.deepEqual(problems(), []);
});

test.serial('page: works with the keyboard alone, on a narrow screen', async (t) => {
  const { counts, exists, itemOf, logged, page, problems } = await openShop(t, 1_020, 360);
  const schedule = 'the schedule "<b>report</b>"';
  await enter(page, `Pause ${schedule}`);
  await see(page, '#schedules [aria-label^=Resume]', 'Resume');
  await page.keyboard.press('Space');
  await see(page, '#schedules [aria-label^=Pause]', 'Pause');
  await enter(page, `Trigger ${schedule}`, 'Shift+Tab');
  t.is(await focused(page), 'Go back');
  await page.keyboard.press('Escape');
  await focusReaches(page, `Trigger ${schedule}`);
  t.is(await itemOf('reported'), null);
  await page.keyboard.press('Enter');
  await enter(page, 'Trigger');
  await focusReaches(page, `Trigger ${schedule}`);
  await exists('reported');
  for (const action of ['pause', 'resume', 'trigger']) await logged(`schedules ${action} (name "<b>report</b>"): done`);
  t.true(await fitsWidth(page));

  await enter(page, kind);
  await see(page, '#view tbody', 'order-1000');
  await enter(page, key);
  await see(page, '.detail', 'sendMail');
  t.true(await fitsWidth(page));
  await page.keyboard.press('Enter');
  await enter(page, 'Cancel the job "order-1000"');
  await enter(page, 'Cancel the job');
  await see(page, 'nav', 'Failed 1,019');
  await focusReaches(page, 'order-1001');
  await enter(page, `Cancel all failed jobs of "${kind}"`, 'Shift+Tab');
  const first = new Promise<() => Promise<void>>((resolve) => {
    void page.route(/cancel-all/, (route) => resolve(() => route.continue()), { times: 1 });
  });
  await enter(page, 'Cancel all');
  const release = await first;
  await enter(page, 'Stop', 'Shift+Tab');
  await release();
  await see(page, '#toast', '500 failed jobs are cancelled. You have stopped');
  await page.keyboard.press('Enter');
  await enter(page, 'Cancel all');
  await see(page, '#toast', '519 failed jobs are cancelled.');
  t.like(await counts(), { failed: 0, running: 1, waiting: 1 });
  await enter(page, '← Overview', 'Shift+Tab');
  await see(page, '#jobs', kind);
  await focusReaches(page, kind);

  await enter(page, 'config');
  await see(page, '#view h2', 'config');
  await page.keyboard.press('Tab');
  await page.keyboard.type('link/1059');
  await see(page, '#view tbody', /^link\/1059/);
  await enter(page, 'Edit the key "link/1059"');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('[7]');
  t.true(await fitsWidth(page));
  await page.keyboard.press('Control+Enter');
  await see(page, '#view tbody', '[7]');
  await focusReaches(page, 'Edit the key "link/1059"');
  await enter(page, 'Delete the key "link/1059"');
  await enter(page, 'Delete the key');
  await see(page, '#view', 'No key begins with "link/1059"');
  await focusReaches(page, 'Map config');
  t.deepEqual(problems(), []);
});

test.serial('page: an edit or a deletion overwrites no newer change, and keeps the deadline', async (t) => {
  const { itemOf, log, logged, page, press, problems, setKey } = await openShop(t, 1);
  await page.getByRole('link', { name: 'config' }).click();
  await see(page, '#view tr', /^<img src=x>.*"<i>a\\u\{202e\}value<\/i>"\d+in \d+\sh/);
  await see(page, '#view tr', /^link\/1000.*never/);
  await saveScreenshots(page, 'map', false);
  const editor = page.getByRole('textbox');
  await press(`Edit the key "${key}"`);
  t.is(await editor.inputValue(), '"<i>a\\u202evalue</i>"');
  for (const [text, message] of [
    ['{ a: 1 }', 'not valid JSON'],
    ['[12345678901234567891]', 'would lose digits'],
    ['1e999', 'the number 1e999'],
  ] as const) {
    await editor.fill(text);
    await press('Save');
    await see(page, 'dialog .alert', message);
  }
  await editor.fill('"SECRET of mine"');
  const { version } = (await setKey(key, 'theirs')).json;
  await see(page, '#view tr', '"theirs"');
  await press('Save');
  await see(page, 'dialog', /"theirs".*Nothing is saved/);
  await page.keyboard.press('Control+Enter');
  t.is(await focused(page), 'Value as JSON');
  t.like(await itemOf(key), { value: 'theirs' });
  await saveScreenshots(page, 'conflict', false);
  await press(`Overwrite version ${version}`);
  await see(page, '#view tr', /"SECRET of mine"\d+in \d+\sh/);
  await logged(`map set (map "config", key "${key}", if ${version}): done`);
  t.regex(log(), /map set .*: failed \(PAXAKOS_MAP_CONFLICT\)/);
  t.notRegex(log(), /SECRET|the-admin-token/);

  await press('Delete the key "link/1000"');
  const newer = (await setKey('link/1000', 'newer')).json;
  await press('Delete the key');
  await see(page, 'dialog', /"newer".*Nothing is deleted/);
  t.is(await focused(page), 'Go back');
  t.like(await itemOf('link/1000'), { value: 'newer' });
  await press(`Delete version ${newer.version}`);
  await logged(`map delete (map "config", key "link/1000", if ${newer.version}): done`);
  t.is(await itemOf('link/1000'), null);

  await press('Edit the key "link/1001"');
  await editor.fill('0');
  await press('Discard');
  t.like(await itemOf('link/1001'), { value: { visits: 0 } });
  await page.getByRole('searchbox').fill('logo');
  await press('View the key "logo"');
  t.false(await editor.isEditable());
  await press('Close');
  await press('Lock the page');
  await see(page, '#notice', 'Enter the admin token');
  t.notRegex(
    await page.evaluate<string>("document.querySelector('main').textContent + location"),
    /logo|link\/|SECRET|paper/,
  );
  t.deepEqual(await page.locator('button, a').allTextContents(), ['Unlock']);
  t.deepEqual(problems(), []);
});

test.serial('page: a refresh keeps the focus, the scroll position, a selection and a half-typed edit', async (t) => {
  const { page, press, setKey, url } = await openShop(t, 1);
  await see(page, '#cards', /Maps.*No lock is held.*No election has a candidate.*No group has a process/s);
  await page.getByRole('link', { name: 'config' }).click();
  await page.getByRole('searchbox').fill('link/');
  await see(page, '#view tbody', /^link\/1000/);
  await press('Next page');
  await see(page, '#view tbody', /^link\/1025/);
  const button = page.getByRole('button', { name: 'Edit the key "link/1040"' });
  await page.mouse.move(0, 0);
  await page.locator('#view tr', { hasText: 'link/1041' }).locator('.key').selectText();
  await button.focus();
  const before = await button.boundingBox();
  t.true(await page.evaluate('scrollY > 0'));
  await Promise.all([setKey('link/1025a', 1), setKey('link/1039a', 1), setKey('link/1040', 'changed')]);
  await see(page, '#view tbody', /1025a.*1039a.*changed/);
  t.is(await focused(page), 'Edit the key "link/1040"');
  t.true(Math.abs(((await button.boundingBox())?.y ?? 0) - (before?.y ?? 0)) <= 1);
  t.is(await page.evaluate('String(getSelection())'), 'link/1041');

  await page.keyboard.press('Enter');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('"half');
  await ask(url, '/api/map/delete', { map: 'config', key: 'link/1040' });
  await page.locator('#view tr', { hasText: 'link/1040' }).waitFor({ state: 'detached' });
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press('Escape');
  await page.keyboard.type(' typed"');
  t.is(await page.getByRole('textbox').inputValue(), '"half typed"');
  await press('Save');
  await press('Create it without a deadline');
  await see(page, '#view tr', /^link\/1040"half typed"/);
  t.is(await page.getByRole('searchbox').inputValue(), 'link/');
  await press('First page');
  await see(page, '#view tbody', /^link\/1000/);
});
