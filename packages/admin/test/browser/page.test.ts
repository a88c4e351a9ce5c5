// Goal: the status page follows its cluster, and shows names as text. Method: headless Chromium watches three real processes, which the
// test kills one by one. `SCREENSHOTS=FOLDER` also saves pictures.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { launchBrowser, openPage } from '@paxakos/browser';
import { coordinated } from '@paxakos/coordination';
import { createNode, defineDecoration } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { admin, type ProcessStatus } from '../../src/index.ts';
import { answerWith, serve, startAlone, token } from '../admin-cluster.ts';
import { afterLogin, saveScreenshots, see, seeNoProblem } from './page-helpers.ts';

const name = '<script>document.title="broken"</script><img src=x>';
const browser = await launchBrowser();
test.after.always(() => browser.close());

async function startProcess(t: ExecutionContext, id: string, folder: string) {
  const child = fork(new URL('member-process.js', import.meta.url), [id, folder, name]);
  const kill = () => void child.kill('SIGKILL');
  t.teardown(kill);
  const [url] = (await once(child, 'message')) as [string];
  return { id, url, kill };
}

test('page: follows a failover, a lost majority and the death of its own node', async (t) => {
  const folder = dataFolder(t);
  const start = (id: string) => startProcess(t, id, folder);
  const [own, first, other] = await Promise.all([start('a'), start('b'), start('c')]);
  const { page, problems } = await openPage(browser, own.url, { viewport: { width: 360, height: 700 } });
  await see(page, '#notice', 'Enter the admin token');
  t.is((await page.textContent('main'))?.trim(), '');
  await page.fill('#token', token);
  await page.click('button');
  await see(page, '#verdict', 'Can lose 1 more member');
  await see(page, '#locks tr', /^<script>document\.title="broken"<\/script><img src=x>(<b>[abc]<\/b>.*){3}/);
  await see(page, '#elections tr', 'billing');
  await see(page, '#schedules tr', /send-digest.*succeeded/);
  await see(page, '#schedules tr', /sync-stock overdue.*blocked/);
  await see(page, '#schedules tr', /nightly-report.*paused/);
  const failure = page.locator('.strip .run.bad').first();
  t.regex(
    (await failure.getAttribute('title', { timeout: livenessMs })) ?? '',
    /failed on . · attempt 1 · \d+ ms · Error: <b>no paper<\/b>$/,
  );
  await see(page, '#jobs tr', /^<b>mail<\/b>nonenone1slow.*3<i>banner/);
  await see(page, '#jobs tr', /^expire overdue3 · for/);
  await see(page, '#jobs tr', /^sms paused/);
  await see(page, '#presence tr', /^api3a.*b.*c/);
  await see(page, 'h1', 'Cluster <b>shop</b>');
  t.regex(await page.title(), /a · <b>shop<\/b>$/);
  await see(page, '#maps tr', /^config6 of 100/);
  t.true(
    await page.evaluate('document.documentElement.scrollWidth <= innerWidth'),
    'a narrow page does not scroll sideways',
  );
  await see(page, '#presence', '"<i>a value</i>"');
  await see(page, '#schedules td', /^succeeded \d+\ss ago\d+ of \d+ failed\d+\ss ago: .*<b>no paper<\/b>/);
  await see(page, '#jobs tr', /slow on . for .*<i>banner a<\/i>: .*<b>no paper<\/b>/);
  await see(page, '#maps tr', /<i>key<\/i> "<b>a value<\/b>"banner 5,0\d\d\sbytes.*on trueand 1 more$/);
  t.is(await page.locator(':is(header, main) :is(script, img, b, i)').count(), 0);
  await saveScreenshots(page, 'healthy');

  while (!(await page.locator('#members tr', { hasText: 'b leader' }).isVisible())) {
    await answerWith(own.url, '/api/leader/transfer', ({ leader }) => leader === 'b', { to: 'b' });
    await page.waitForResponse(/overview$/);
  }
  first.kill();
  await see(page, '#members tr', new RegExp(`^(${own.id}|${other.id}) leader`));
  await see(page, '#members tr', `${first.id} unreachable`);
  await see(page, '#verdict', 'Can lose 0 more members');
  await see(page, '#problems', 'Start the missing members');
  await saveScreenshots(page, 'failover');

  other.kill();
  await see(page, '#verdict', 'No majority');
  await see(page, '#locks', 'may be stale');
  await see(page, '#maps', /may be stale.*config/);
  await saveScreenshots(page, 'outage');
  t.deepEqual(afterLogin(problems), []);
  await page.getByRole('button', { name: 'Resume the schedule "nightly-report"' }).click();
  await see(page, '#toast .bad', /no majority.*Start the missing members/i);
  await page.getByRole('button', { name: 'Dismiss' }).click();
  t.is(await page.textContent('#toast'), '');
  await page.getByRole('link', { name: 'config' }).click();
  await see(page, '#view', /may be stale.*perMinute/);

  own.kill();
  await see(page, '#notice', /This node does not answer.*What you see is \d+\ss old/);
  await saveScreenshots(page, 'silent');
});

test('page: works below a prefix, asks for the token, and notices a silent node', async (t) => {
  const node = await startAlone(t, { token });
  let isSilent = false;
  const url = await serve(t, (request, response) => {
    if (isSilent) return;
    if (!request.url?.startsWith('/ops')) return void response.writeHead(404).end();
    node.admin.handler(Object.assign(request, { url: request.url.slice('/ops'.length) || '/' }), response);
  });
  const { page } = await openPage(browser, `${url}/ops`);
  await see(page, '#notice', 'Enter the admin token');
  await page.fill('#token', 'wrong');
  await page.click('button');
  await see(page, '#wrong', 'wrong token');
  t.is((await page.textContent('main'))?.trim(), '');
  await saveScreenshots(page, 'locked');
  await page.fill('#token', token);
  await page.click('button');
  await see(page, '#members tr', 'a leader');
  await node.eject(new Error('a drill'));
  await see(page, '#recent', /discarded its state.*a drill.*fetches the state of another member/);
  isSilent = true;
  await see(page, '#notice', 'This node does not answer');
  isSilent = false;
  await see(page, '#live', 'live');
});

test('page: lists the processes of a single machine, and asks for no token if none is set', async (t) => {
  const host: ProcessStatus = {
    pid: 7,
    hostname: '<b>web</b>',
    role: 'host',
    release: '0.5.0',
    version: 2,
    lacks: null,
  };
  const reserves = Array.from({ length: 30 }, (_, at): ProcessStatus => ({ ...host, pid: 100 + at, role: 'reserve' }));
  const api = {
    processes: (): ProcessStatus[] => [host, { ...host, pid: 8, role: 'unfit', lacks: 'the type "fee"' }, ...reserves],
  };
  const transport = memoryNetwork().transport('a');
  const node = await createNode({ id: 'a', members: ['a'], transport, state: coordinated() })
    .with(defineDecoration()({ name: 'sharedMember', inert: api, install: () => api }))
    .with(admin({ port: 0 }))
    .start();
  t.teardown(async () => void (await node.stop()));
  const { page, problems } = await openPage(browser, `${node.admin.url}`);
  await seeNoProblem(page, 'Running on one machine');
  await see(page, '#processes tr', '7 on <b>web</b>ahost0.5.02');
  await see(page, '#processes tr', 'unfit lacks the type "fee"');
  await page.getByRole('button', { name: 'Next page of processes' }).click();
  await see(page, '#processes tbody', /^123 on/);
  await page.getByRole('searchbox').fill('unfit');
  t.is(await page.locator('#processes tbody tr').count(), 1);
  t.false(await page.isVisible('#login'));
  t.deepEqual(problems, []);
  await saveScreenshots(page, 'machine');
});

test('the head of the page is not green while a job has failed permanently, and a map shows its evictions', async (t) => {
  const node = await startAlone(t, { port: 0 });
  void node.schedules.handle('mail', () => Promise.reject(new Error('no server')));
  await node.schedules.plan('mail', 'ada');
  const { page } = await openPage(browser, `${node.admin.url}`);
  await see(page, '#verdict.warn', '1 job has failed permanently');
  await node.schedules.cancel('mail', 'ada');
  await seeNoProblem(page, 'Running on one machine');
  node.maps.config.countEvictions(1_250);
  await see(page, '#maps tr', '1,250 evicted');
  t.notRegex((await page.textContent('#verdict')) ?? '', /failed|evicted/);
  await node.maps.config.set('key', 'a value');
  await see(page, '#maps tr', /not shown$/);
});
