// Goal: the page does what it promises, in a real browser. Method: open the production build in headless Chromium, and use its controls.
import { type Browser, type BrowserContextOptions, launchBrowser } from '@paxakos/browser';
import test, { type ExecutionContext } from 'ava';
import { createServer } from 'vite';
import { Player } from '../../src/engine/player.ts';
import { tours } from '../../src/tours/tours.ts';
import { afterStep, builtUrl, PlaygroundPage, textOf } from './playground-page.ts';

let browser: Browser;
test.before(async () => {
  browser = await launchBrowser();
});
test.after.always(() => browser?.close());

/** A paused run in which node a leads, because it has appended first. The first amounts are 9 and 1. */
const calm = 'v=1&seed=1&at=3000&do=100.append.a';
const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const open = (t: ExecutionContext, fragment = calm, options?: BrowserContextOptions) =>
  PlaygroundPage.open(t, browser, `${builtUrl}#${fragment}`, options);

test.serial('after the leader is killed, another node leads', async (t) => {
  const playground = await open(t);
  t.deepEqual(await playground.statuses(), ['leading', 'following', 'following', 'following', 'following']);
  await playground.hurry();
  await playground.click('Kill', 'Play');
  await playground.page.locator('[data-node]:not([data-node="a"])[data-status="leading"]').waitFor();
  t.is((await playground.statuses())[0], 'killed');
});

test.serial('a minority that is cut off stalls, and catches up once the links are mended', async (t) => {
  const playground = await open(t);
  await playground.click('Network', 'Cut off a minority', 'Node', 'Append', 'Select node e', 'Linearizable');
  await playground.seek(8_000);
  t.deepEqual(await playground.statuses(), ['leading', 'following', 'following', 'cut off', 'cut off']);
  t.deepEqual(await playground.counters(), ['10', '10', '10', '9', '9']);
  t.regex(await playground.journal(), /read\('linearizable'\) waiting/);
  await playground.click('Network', 'Mend all links');
  await playground.seek(14_000);
  t.deepEqual(await playground.counters(), ['10', '10', '10', '10', '10']);
  t.regex(await playground.journal(), /read\('linearizable'\) +10, as of round/);
});

test.serial('verify finds a corrupted state, and a snapshot repairs it', async (t) => {
  const playground = await open(t);
  await playground.click('Append', 'Select node c', 'Corrupt state');
  await playground.seek(4_000);
  t.deepEqual(await playground.counters(), ['10', '10', '522', '10', '10']);
  await playground.click('Verify now');
  await playground.seek(9_000);
  t.deepEqual(await playground.counters(), ['10', '10', '10', '10', '10']);
  t.regex(await playground.journal(), /installed a snapshot.*discarded its state/s);
});

test.serial(
  'a rewind and its permalink show the same state, as does Node.js, and an action there forks the run',
  async (t) => {
    const playground = await open(t, `${calm}_3000.load.5`);
    await playground.click('Take lock');
    await playground.seek(4_550);
    const earlier = await playground.picture();
    await playground.seek(5_000);
    await playground.click('Kill');
    await playground.seek(8_000);
    const later = await playground.picture();
    t.notDeepEqual(later, earlier);
    await playground.seek(4_550);
    t.deepEqual(await playground.picture(), earlier);
    await playground.click('Copy link');
    await playground.page.waitForURL(/check=/);
    const fragment = new URL(playground.page.url()).hash.slice(1);
    const copy = await open(t, fragment);
    t.deepEqual(await copy.picture(), earlier);
    await copy.seek(8_000);
    t.deepEqual(await copy.picture(), later);
    const inNode = new Player();
    await inNode.open(fragment);
    t.is(inNode.moment.fingerprint, earlier.fingerprint ?? '');
    await playground.click('Append');
    await playground.page.getByText('The run has forked at 4.55 s').waitFor();
    await playground.seek(8_000);
    t.is((await playground.statuses())[0], 'leading');
  },
);

test.serial('the text of a bad link stays text', async (t) => {
  const { page } = await open(t, `${calm}_100.${encodeURIComponent('<img src=x onerror=a()>')}`, {
    reducedMotion: 'reduce',
  });
  t.regex(await textOf(page.getByRole('status')), /action 2 is unknown: “<img src=x onerror=a\(\)>”/);
  t.is(await page.locator('img').count(), 0);
});

test.serial('a master lease counts down, and a delegation and a snapshot are drawn', async (t) => {
  const playground = await open(t, 'v=1&seed=1&at=1');
  const { page } = playground;
  await playground.click('Decorations');
  await page.getByRole('switch', { name: /^masterLeases/ }).click();
  await playground.seek(100);
  await playground.click('Node', 'Append');
  await playground.seek(4_000);
  await playground.click('Select node c', 'Append');
  await playground.seek(4_050);
  t.deepEqual([await page.locator('.ring.lease').count(), await page.locator('.arrow.delegation').count()], [1, 1]);
  await playground.click('Select node a', 'Network', 'Isolate node a');
  const leaseAt = async (time: number) => {
    await playground.seek(time);
    return Number(/[\d.]+/.exec(await textOf(page.getByText(/^lease [\d.]+ s$/))));
  };
  t.is(((await leaseAt(4_300)) - (await leaseAt(4_800))).toFixed(1), '0.5');
  await page.goto(`${builtUrl}#${calm}_3000.corrupt.b_3000.verify.b`);
  await page.getByText('corrupted', { exact: true }).waitFor();
  while ((await page.locator('[data-flight="snapshot"]').count()) === 0)
    await playground.seek((await playground.time()) + 90);
  t.is(await page.locator('.arrow.transfer').count(), 1);
});

test.serial('the keyboard reaches the controls, shows its focus, and moves the time', async (t) => {
  const playground = await open(t);
  const { page } = playground;
  const focused = page.locator(':focus-visible');
  for (const name of [/^Node b/, /^Pause$/]) {
    do await page.keyboard.press('Tab');
    while (!name.test(await focused.evaluate((element) => element.ariaLabel ?? element.textContent ?? '')));
    t.is(await focused.evaluate((element) => getComputedStyle(element).outlineStyle), 'solid');
    await page.keyboard.press('Enter');
  }
  await page.locator('[data-node="b"][data-status="paused"]').waitFor();
  t.is(await textOf(focused), 'Resume');
  await page.keyboard.press('ArrowRight');
  await page.locator('main:not([data-time="3000"])').waitFor();
  t.true((await playground.time()) > 3_000);
});

test.serial('the space bar plays and pauses after a click, and presses a button that Tab has reached', async (t) => {
  const playground = await open(t);
  const { page } = playground;
  const clicks = [playground.button('Append'), playground.button('Light or dark'), page.getByRole('slider')];
  for (const control of clicks) {
    await control.click();
    for (const label of ['Pause time', 'Play']) {
      await page.keyboard.press('Space');
      await playground.drawn();
      t.true(await playground.button(label).isVisible(), label);
    }
  }
  await playground.seek(19_000);
  t.deepEqual(await playground.counters(), ['10', '10', '10', '10', '10']);
  await playground.click('Select node b');
  do await page.keyboard.press('Tab');
  while ((await textOf(page.locator(':focus'))) !== 'Kill');
  await page.keyboard.press('Space');
  await page.locator('[data-node="b"][data-status="killed"]').waitFor();
  t.true(await playground.button('Play').isVisible());
});

test.serial('only a click of the main button cuts a link', async (t) => {
  const playground = await open(t);
  const { mouse } = playground.page;
  const middleOf = async (link: string) => {
    const found = playground.page.locator('.link', { hasText: `link from ${link}` });
    const { height = 0, width = 0, x = 0, y = 0 } = (await found.boundingBox()) ?? {};
    return [x + width / 2, y + height / 2] as const;
  };
  await mouse.click(...(await middleOf('a to b')), { button: 'right' });
  await mouse.click(...(await middleOf('b to c')), { button: 'middle' });
  // A drag that only ends on a link is no click.
  await mouse.down();
  await mouse.move(...(await middleOf('a to e')));
  await mouse.up();
  await mouse.click(...(await middleOf('d to e')));
  await playground.page.getByRole('log').getByText('link d–e cut').waitFor();
  t.deepEqual(await playground.page.locator('.link.cut').allTextContents(), ['Mend the link from d to e']);
});

test.serial('a reload, Back and Forward each return to the run as it was left', async (t) => {
  const playground = await open(t);
  const { page } = playground;
  const sight = async () => ({ time: await playground.time(), ...(await playground.picture()) });
  await playground.click('Append', 'Kill');
  await playground.seek(4_321);
  const own = await sight();
  await page.reload();
  await playground.opened();
  t.deepEqual(await sight(), own);

  await playground.click('A corrupted state', 'Skip', 'Next', 'Skip');
  await playground.button('Next').waitFor();
  const tour = await sight();
  await page.goBack();
  await page.getByText('Try to break them').waitFor();
  t.deepEqual(await sight(), own);
  await page.goForward();
  await page.getByText('Step 2 of').waitFor();
  t.deepEqual(await sight(), tour);

  await page.getByRole('link', { name: 'Manual' }).click();
  await page.getByRole('heading', { name: 'The manual' }).waitFor();
  await page.goBack();
  await playground.opened();
  t.deepEqual(await sight(), tour);
});

test.serial('the verdict names each corrupted node, until verify has repaired it', async (t) => {
  const playground = await open(t);
  const verdict = () => textOf(playground.page.locator('.verdict'));
  await playground.click('Select node c', 'Corrupt state', 'Select node e', 'Corrupt state');
  await playground.seek(4_000);
  t.regex(await verdict(), /Wrong reads: c, e corrupted/);
  await playground.click('Verify now');
  await playground.seek(12_000);
  t.regex(await verdict(), /Safety checks hold/);
});

test.serial('a switch says that its restart erases a corruption, and so does the journal', async (t) => {
  const playground = await open(t, 'v=1&seed=1&at=3000&do=0.off.verify_100.append.a_2900.corrupt.c');
  const { page } = playground;
  await playground.click('Decorations');
  await page.getByRole('switch', { name: /^verify/ }).click();
  await page.getByRole('switch', { name: /^verify/, checked: true }).waitFor();
  t.regex(await textOf(page.getByRole('status')), /restarts all nodes.*erases a corruption/);
  await playground.seek(6_000);
  t.deepEqual(await playground.counters(), ['9', '9', '9', '9', '9']);
  t.is((await playground.journal()).match(/[a-e](?= +lost its corruption)/g)?.join(), 'c');
});

test.serial('with reduced motion, the page waits, and the theme follows the system until it is switched', async (t) => {
  const playground = await open(t, '', { reducedMotion: 'reduce', colorScheme: 'dark' });
  const background = () => playground.page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  t.true(await playground.button('Play').isVisible());
  t.is(await background(), 'rgb(18, 19, 22)');
  await playground.click('Light or dark');
  t.is(await background(), 'rgb(245, 245, 243)');
});

for (const [screen, options] of Object.entries({ wide: {}, phone })) {
  test.serial(`under the highest load, a ${screen} screen keeps its layout, and its size stays bounded`, async (t) => {
    const playground = await open(t, `${calm}_3000.load.20_3000.lock.b_4000.corrupt.c_5000.kill.a`, options);
    const { page } = playground;
    const layout = () =>
      page
        .locator('.panel, .guide, .board, footer')
        .evaluateAll((all) => all.map(({ clientHeight, clientWidth }) => [clientWidth, clientHeight]));
    const before = await layout();
    for (const time of [4_500, 6_000, 12_000]) {
      await playground.seek(time);
      t.deepEqual(await layout(), before);
      t.true((await page.locator('*').count()) < 1_500);
    }
    t.is(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize()?.width ?? 0);
    t.true(await page.getByText('Safety checks hold').isVisible());
  });
}

test.serial('the development server shows the page, and the manual', async (t) => {
  const server = await createServer({ logLevel: 'error', server: { host: '127.0.0.1', port: 0 } });
  t.teardown(() => server.close());
  await server.listen();
  const playground = await PlaygroundPage.open(t, browser, `${server.resolvedUrls?.local[0]}#${calm}`);
  t.is((await playground.statuses())[0], 'leading');
  await playground.readManual();
});

test.serial('without the site, the link to the manual leads to pages that link to each other', async (t) => {
  const playground = await open(t, calm, phone);
  await t.notThrowsAsync(playground.readManual());
});

test.serial(
  'the first screen of a phone shows actions beside all nodes, and leads to the other controls',
  async (t) => {
    const playground = await open(t, calm, phone);
    const { page } = playground;
    const shortcuts = page.getByRole('region', { name: 'Shortcuts' });
    const bar = await shortcuts.boundingBox();
    t.true(bar !== null && bar.y + bar.height <= phone.viewport.height);
    const bottoms = await page
      .locator('[data-node] .disc')
      .evaluateAll((all) => all.map((disc) => disc.getBoundingClientRect().bottom));
    t.true(bottoms.length === 5 && Math.max(...bottoms) <= (bar?.y ?? 0), `${bottoms.join()} and ${bar?.y}`);
    // Unlike a finger, the `tap` of a locator would first scroll its button out of the page's scroll padding.
    const { x = 0, y = 0 } = (await shortcuts.getByRole('button', { name: 'Kill' }).boundingBox()) ?? {};
    await page.touchscreen.tap(x + 10, y + 10);
    await page.locator('[data-node="a"][data-status="killed"]').waitFor();
    t.is(await page.evaluate(() => scrollY), 0);
    await playground.click('More');
    t.true(((await playground.button('Take lock').boundingBox())?.y ?? Infinity) < (bar?.y ?? 0));
  },
);

const phones = [
  phone,
  { ...phone, viewport: { width: 390, height: 664 } },
  { ...phone, viewport: { width: 375, height: 553 } },
];

for (const options of phones) {
  const size = `${options.viewport.width} × ${options.viewport.height}`;

  test.serial(`a phone of ${size} shows the result of a read beside its button`, async (t) => {
    const playground = await open(t, calm, options);
    await playground.tap('More');
    await playground.tap('Stale');
    await playground.page.locator('.hint .result').waitFor();
    t.deepEqual(await playground.outOfSight('.hint .result'), []);
    await playground.page.evaluate(() => scrollBy(0, 150));
    t.deepEqual(await playground.outOfSight('.hint .result'), []);
  });

  test.serial(`a phone of ${size} shows each step of a tour together with its nodes`, async (t) => {
    const playground = await open(t, `tour=${tours[0]?.name}`, { ...options, reducedMotion: 'reduce' });
    for (const { isAboutLogs, title } of tours) {
      const heading = playground.page.getByRole('heading', { name: title });
      const steps = Number(/of (\d)/.exec(await textOf(heading))?.[1]);
      const subject = isAboutLogs ? '.logs tr' : '[data-node] :is(.disc, li)';
      await playground.tap('Play step');
      for (let step = 1; step <= steps; step += 1) {
        await playground.finishStep();
        t.deepEqual(await playground.outOfSight(`.guide, ${subject}`), [], `${title}, step ${step}`);
        t.deepEqual(await playground.covered(), [], `${title}, step ${step}`);
        await playground.tap(afterStep);
      }
    }
  });
}

test.serial('after "Leave tour", the remaining actions of the tour do not happen', async (t) => {
  const playground = await open(t, 'tour=election');
  await playground.finishStep();
  const before = await playground.picture();
  await playground.click('Leave tour');
  await playground.button('Take the first tour').waitFor();
  t.deepEqual(await playground.picture(), before);
  await playground.seek(12_000);
  t.notRegex(await playground.journal(), /killed/);
  t.deepEqual(await playground.statuses(), ['leading', 'following', 'following', 'following', 'following']);
});

test.serial('a link that is copied in a tour opens that tour at the same moment', async (t) => {
  const playground = await open(t, 'tour=election');
  await playground.finishStep();
  await playground.click('Next', 'Copy link');
  await playground.page.waitForURL(/at=/);
  await playground.drawn();
  const copy = await open(t, new URL(playground.page.url()).hash.slice(1));
  t.is(await textOf(copy.page.locator('.guide h2')), 'An election Step 2 of 4');
  t.is(await copy.time(), await playground.time());
  t.deepEqual(await copy.picture(), await playground.picture());
});

test.serial('a second corruption of a node does not undo the first one', async (t) => {
  const playground = await open(t);
  await playground.click('Select node c', 'Corrupt state', 'Corrupt state');
  await playground.seek(3_100);
  t.deepEqual(await playground.counters(), ['9', '9', '1033', '9', '9']);
  t.regex(await textOf(playground.page.locator('.verdict')), /Wrong reads: c corrupted/);
});

/** Each of these runs gives its nodes many badges, while messages with labels pass them. */
const crowds = [
  [
    3_100,
    '0.on.masterLeases_0.on.clients_100.load.5_1000.lock.a_1000.lock.b_1000.lock.e_3000.corrupt.a_3000.corrupt.c',
  ],
  [3_100, '0.on.clients_100.load.5_1000.lock.a_1000.lock.b_1500.add.f_2500.add.g_3000.corrupt.b_3000.lock.g'],
  [9_000, '0.on.schedules_0.delay.50_1000.schedule.b_1000.lock.c_8500.load.5'],
] as const;

for (const [screen, options] of Object.entries({ wide: {}, phone })) {
  test.serial(`on a ${screen} screen, no badge or card covers a label`, async (t) => {
    for (const [from, crowd] of crowds) {
      const playground = await open(t, `v=1&seed=1&at=1000&do=${crowd}`, options);
      for (let time = from; time < from + 3_400; time += 340) {
        await playground.seek(time);
        t.deepEqual(await playground.covered(), [], `${crowd} at ${time}`);
      }
    }
  });
}

const lastSights: Record<string, RegExp> = {
  lock: /refused token \d+ from/,
  schedule: /has written the report for (\d+) s.*attempt 2 at the report for \1 s.*did not finish the report for \1 s/s,
  election: /leads.*killed/s,
  gap: /in round (\d+) +committed in round \1/,
  disk: /installed a snapshot.*disk wiped/s,
  verify: /installed a snapshot.*has a wrong counter/s,
};

for (const { name, title } of tours) {
  test.serial(`the tour "${title}" plays to its end`, async (t) => {
    const playground = await open(t);
    const { page } = playground;
    await playground.click(title);
    const steps = Number(/of (\d)/.exec(await textOf(page.getByText(/Step 1 of/)))?.[1]);
    for (let step = 1; step <= steps; step += 1) {
      if (step > 1) await playground.click('Next');
      await page.getByText(`Step ${step} of`).waitFor();
      await playground.hurry();
    }
    await page.getByRole('button', { name: /^(Next tour|Try it yourself)$/ }).waitFor();
    t.regex(await playground.journal(), lastSights[name] ?? /^$/);
    t.is(new Set(await playground.counters()).size, 1);
  });
}
