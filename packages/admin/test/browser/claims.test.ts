// Goal: the page claims only what has happened. Method: headless Chromium operates members in this process, while the test delays requests, drops
// answers, cuts the network and sets the clock of the browser.
import { launchBrowser, type Page } from '@paxakos/browser';
import { coordinated } from '@paxakos/coordination';
import { createNode, defineDecoration } from '@paxakos/core';
import { internalHost } from '@paxakos/core/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import test, { type ExecutionContext } from 'ava';
import { admin } from '../../src/index.ts';
import { ask, startAlone, startThree, token } from '../admin-cluster.ts';
import { openUnlocked, saveScreenshots, see, seeNoProblem } from './page-helpers.ts';

const browser = await launchBrowser();
test.after.always(() => browser.close());

async function openEditor(t: ExecutionContext) {
  const node = await startAlone(t);
  await node.maps.config.set('mode', 'old');
  const { page, press } = await openUnlocked(t, browser, node.admin.url);
  await page.getByRole('link', { name: 'config' }).click();
  await press('Edit the key "mode"');
  const stored = async () => (await node.maps.config.get('mode'))?.value;
  return { node, page, press, stored, editor: page.getByRole('textbox') };
}

/** Lets the next save reach the node, and drops its answer. */
const loseAnswer = (page: Page) =>
  page.route(/map\/set$/, (route) => route.fetch().then(() => route.abort()), { times: 1 });

const alerts = ':is(dialog .alert, #toast .alert)';

test.serial('page: refuses the JSON that the routes refuse, because parsing would change it', async (t) => {
  const { editor, node, page, press, stored } = await openEditor(t);
  for (const [text, problem] of [
    ['12345678901234.5678', 'the number 12345678901234.5678, which would lose digits'],
    ['9007199254740993.0', 'the number 9007199254740993.0, which would lose digits'],
    ['{"a":1,"a":2}', 'twice, and would lose one value'],
    ['{"__proto__":{"a":1}}', '__proto__'],
  ] as const) {
    await editor.fill(text);
    await press('Save');
    await see(page, alerts, new RegExp(`${problem}|is saved`));
    const { json } = await ask(node, '/api/map/set', `{"map":"config","key":"mode","value":${text}}`);
    t.is(await stored(), 'old', text);
    t.true(json.message.includes(problem), json.message);
  }
});

test.serial('page: keeps what is typed during a slow save, and says that it is not saved', async (t) => {
  const { editor, page, press, stored } = await openEditor(t);
  const request = new Promise<() => Promise<void>>((resolve) => {
    void page.route(/map\/set$/, (route) => resolve(() => route.continue()), { times: 1 });
  });
  await editor.fill('"first"');
  await press('Save');
  const release = await request;
  await editor.fill('"second"');
  await release();
  await see(page, alerts, /./);
  t.regex((await page.textContent(alerts)) ?? '', /typed since is not saved/);
  t.deepEqual([await stored(), await editor.inputValue()], ['first', '"second"']);
  await saveScreenshots(page, 'typed', false);
  await press('Save');
  await see(page, '#toast', 'is saved');
  t.is(await stored(), 'second');
});

test.serial('page: does not deny a save whose answer was lost', async (t) => {
  const { editor, page, press, stored } = await openEditor(t);
  async function saveWithoutAnswer(text: string): Promise<void> {
    await loseAnswer(page);
    await editor.fill(text);
    await press('Save');
    await see(page, 'dialog .alert', 'does not answer');
  }
  await saveWithoutAnswer('{ "b": 1, "a": 2 }');
  await press('Save');
  await see(page, alerts, /already has|Nothing is saved/);
  t.is(await page.textContent(alerts), 'The key "mode" already has this value.');

  await see(page, '#view tbody', '"a":2');
  await press('Edit the key "mode"');
  await saveWithoutAnswer('"first"');
  await see(page, 'dialog .alert', 'The request to save the key "mode" may have taken effect');
  await editor.fill('"second"');
  await press('Save');
  await see(page, 'dialog', /"first".*Your earlier save got no answer, and may have taken effect/);
  await press(/^Overwrite version/);
  await see(page, '#toast', 'is saved');
  t.is(await stored(), 'second');
});

test.serial('page: an error in an outage names the action and its effect, and ends with the outage', async (t) => {
  const { a, network } = await startThree(t);
  void a.schedules.run('report', '@yearly', () => {});
  const { page, press } = await openUnlocked(t, browser, a.admin.url);
  await see(page, '#schedules', 'report');
  network.cut('a');
  await see(page, '#verdict', 'No majority');
  await press('Pause the schedule "report"');
  await see(page, '#toast .bad', /no majority/i);
  t.regex((await page.textContent('#toast')) ?? '', /^The request to pause the schedule "report" has changed nothing/);
  await press('Trigger the schedule "report"');
  await press('Trigger');
  await see(page, 'dialog .bad', /^The request to trigger the schedule "report" has changed nothing\. No majority/);
  await saveScreenshots(page, 'refused', false);

  network.heal();
  await see(page, 'dialog .alert', /^The cluster works again\. The request to trigger .* was not carried out/);
  await page.locator('#toast .alert').waitFor({ state: 'detached' });
  t.like(await a.schedules.list(), [{ isPaused: false, last: null }]);
});

test.serial('page: the end of an outage does not hide that a request may have taken effect', async (t) => {
  const node = await startAlone(t);
  void node.schedules.run('report', '@yearly', () => {});
  const { page, press } = await openUnlocked(t, browser, node.admin.url);
  await see(page, '#schedules', 'report');
  await page.route(/\/api\//, (route) => route.abort());
  await press('Pause the schedule "report"');
  await see(page, '#toast .bad', 'This node does not answer');
  await see(page, '#notice', 'This node does not answer');
  await page.unroute(/\/api\//);
  await see(page, '#live', 'live');
  t.regex(
    (await page.textContent('#toast')) ?? '',
    /^The cluster works again\. The request to pause the schedule "report" may have taken effect[^.]*\.Dismiss$/,
  );
});

test.serial('page: the headline is green only while health() has no problem on any member', async (t) => {
  const network = memoryNetwork();
  const troubled = new Set<string>();
  const problem = {
    code: 'watchesFull',
    message: 'the watches are used up',
    remedy: 'close some',
    isTolerated: true,
  } as const;
  async function start(id: string) {
    const trouble = defineDecoration()({
      name: 'trouble',
      install(host) {
        internalHost(host).problems.add(() => (troubled.has(id) ? problem : undefined));
        return {};
      },
    });
    const node = await createNode({ id, members: ['a', 'b'], transport: network.transport(id), state: coordinated() })
      .with(trouble)
      .with(admin({ port: 0, token }))
      .start();
    t.teardown(async () => void (await node.stop()));
    return node;
  }
  const [a] = await Promise.all([start('a'), start('b')]);
  const { page } = await openUnlocked(t, browser, a.admin.url);
  for (const id of ['a', 'b']) {
    await seeNoProblem(page, 'All members run and have caught up');
    troubled.add(id);
    await see(page, '#problems', problem.message);
    t.regex((await page.textContent('#verdict')) ?? '', id === 'a' ? /but the watches are/ : /but b: the watches are/);
    t.true(await page.isVisible('#verdict.warn'));
    troubled.clear();
  }
});

test.serial('page: ages and dates follow the clock of the member', async (t) => {
  const node = await startAlone(t);
  const hourMs = 3_600_000;
  await node.schedules.plan('mail', 'ada', { at: new Date(Date.now() + 5.5 * hourMs) });
  await node.maps.config.set('mode', 1, { ttlMs: hourMs });
  const { page } = await openUnlocked(t, browser, node.admin.url);
  await page.clock.setFixedTime(new Date('2100-06-01'));
  await node.schedules.plan('sms', 'ada');
  await see(page, '#jobs', 'sms');
  t.regex((await page.textContent('#jobs')) ?? '', /next in 5\sh.*sms1 · for \d+\s(s|min)/);
  await page.getByRole('link', { name: 'config' }).click();
  t.notRegex((await page.textContent('#view .date')) ?? '', /^2100/);
});

test.serial('page: Back closes a dialog, keeps the list behind it, and drops no draft', async (t) => {
  const { editor, page, press } = await openEditor(t);
  const back = () =>
    page.evaluate(
      'new Promise((onpopstate) => { Object.assign(window, { onpopstate }); history.back() }).then(() => {})',
    );
  const shown = async () => [await page.isVisible('dialog'), await page.isVisible('#view')];
  await back();
  t.deepEqual(await shown(), [false, true]);

  await press('Edit the key "mode"');
  await editor.fill('"half');
  for (let presses = 0; presses < 2; presses += 1) await back();
  t.deepEqual([await shown(), await editor.inputValue()], [[true, true], '"half']);
  await press('Discard');
  await page.waitForFunction('history.state === null');
  await back();
  await page.locator('#cards').waitFor();
  t.deepEqual(await shown(), [false, false], 'a closed dialog leaves no entry in the history');
});
