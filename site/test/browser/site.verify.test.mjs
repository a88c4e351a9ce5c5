// Goal: the site builds from the Markdown of the repository, its links resolve, and its search, diagrams and playground work. Method: build
// it below a base path, as GitHub Pages serves it. Read the built files, and open them in headless Chromium.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { posix } from 'node:path';
import { promisify } from 'node:util';
import { launchBrowser, openPage } from '@paxakos/browser';
import test from 'ava';
import sirv from 'sirv';
import { heldOutQuestions, names, questions, words } from './questions.mjs';

const [folder, base] = ['build/tested', '/project/'];
const repository = 'https://git.example/owner/project';
let browser, server, origin;
/** The text of each page, and an empty text for each other file, by the path in its URL. */
let files;

test.before(async () => {
  const env = { ...process.env, PAXAKOS_SITE_BASE: base, PAXAKOS_SITE_REPOSITORY: repository };
  await promisify(execFile)('vitepress', ['build', '--outDir', folder + base], { env });
  const textOf = (path) => (path.endsWith('.html') ? readFileSync(`${folder}/${path}`, 'utf8') : '');
  files = new Map(readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => [`/${path}`, textOf(path)]));
  server = createServer(sirv(folder)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  origin = `http://127.0.0.1:${server.address().port}`;
  browser = await launchBrowser();
});

test.after.always(async () => {
  await browser?.close();
  server?.close();
});

async function open(t, path, options) {
  const { page, problems } = await openPage(browser, origin + path, options);
  t.teardown(async () => {
    await page.close();
    if (problems.length > 0) throw new Error(problems.join('\n'));
  });
  // Until Vue has taken the page over, its buttons do nothing.
  await page.waitForFunction(() => document.querySelector('#app').__vue_app__ !== undefined);
  return page;
}

function brokenLinks(site) {
  const idsOf = (html) => new Set([...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id));
  const anchors = new Map([...site].map(([path, html]) => [path, idsOf(html)]));
  return [...site].flatMap(([path, html]) => {
    const links = new Set([...html.matchAll(/<\w+ [^<>]*?\b(?:href|src)="([^"]*)"/g)].map(([, link]) => link));
    const isBroken = (link) => {
      if (/^([a-z][a-z+.-]*:|\/\/)/i.test(link)) return false;
      const { hash, pathname } = new URL(link, origin + path);
      const target = anchors.get(decodeURI(pathname).replace(/\/$/, '/index.html'));
      return target === undefined || (hash !== '' && !target.has(decodeURIComponent(hash.slice(1))));
    };
    return [...links].filter(isBroken).map((link) => `${path}: ${link}`);
  });
}

test.serial('each link within the site resolves, including its #anchor', (t) => {
  t.deepEqual(brokenLinks(files), []);
  const links = '<a id="c" href="#c"><a href="#d"><img src="b.png"><a href="/">';
  t.deepEqual(brokenLinks(new Map([['/a.html', links]])), ['/a.html: #d', '/a.html: b.png', '/a.html: /']);
});

test.serial('the sidebar leads to every page', (t) => {
  const home = files.get(`${base}index.html`);
  const pages = [...files.keys()].filter((path) => path.endsWith('.html') && !/\/(404\.html|play\/|api\/)/.test(path));
  t.deepEqual(
    pages.filter((path) => !home.includes(`href="${path.replace(/index\.html$/, '')}"`)),
    [],
  );
  for (const page of ['docs/tutorial', 'docs/events', 'docs/errors', 'packages/core/index'])
    t.true(pages.includes(`${base}${page}.html`), page);
});

test.serial('braces and angle brackets stay text, and a link to a source leads to the repository', async (t) => {
  const page = await open(t, `${base}site/`);
  t.true((await page.locator('main').textContent()).includes('Map<K, V>, <name>, {{ a }} and {b}'));
  const link = page.getByRole('link', { name: 'src/navigation.ts' });
  t.is(await link.getAttribute('href'), `${repository}/blob/main/site/src/navigation.ts`);
});

test.serial(
  'the search finds a function of the API, and the menu opens the playground, which leads back',
  async (t) => {
    const page = await open(t, base);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('startNode');
    await page.locator(`a.result[href^="${base}api/paxakos.html#startnode"]`).first().click();
    await page.locator('h3#startnode').waitFor();
    await page.locator('.VPNavBarMenu').getByRole('link', { name: 'Playground' }).click();
    await page.getByText('Safety checks hold').waitFor();
    t.is(await page.locator('[data-node]').count(), 5);
    await page.getByRole('link', { name: 'Manual' }).click();
    await page.waitForURL(`${origin}${base}docs/`);
  },
);

/** Returns the links of the results of a search. */
async function resultsOf(page, query) {
  const box = page.getByRole('searchbox');
  await box.fill('');
  await page.locator('a.result').first().waitFor({ state: 'detached' });
  await box.fill(query);
  await page.locator('a.result, .no-results').first().waitFor();
  return page.locator('a.result').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
}

function isAnswer(link, answer) {
  const [page, anchor] = answer.split('#');
  const path = posix.join(base, 'docs/guides', `${page}.html`).replace(/index\.html$/, '');
  return anchor === undefined ? link.startsWith(`${path}#`) : link === `${path}#${anchor}`;
}

/** Returns the first results of each query that has no answer among them. */
async function missesOf(t, queries, count = 3) {
  const page = await open(t, base);
  await page.getByRole('button', { name: 'Search' }).click();
  const misses = {};
  for (const [query, answers] of Object.entries(queries)) {
    const links = (await resultsOf(page, query)).slice(0, count);
    if (!links.some((link) => [answers].flat().some((answer) => isAnswer(link, answer)))) misses[query] = links;
  }
  return misses;
}

test.serial('the search shows the answer to each usual word among its first three results', async (t) => {
  t.deepEqual(await missesOf(t, words), {});
});

test.serial('the search shows the answer to each everyday question among its first three results', async (t) => {
  t.deepEqual(await missesOf(t, questions), {});
});

test.serial('the search answers at least 17 of 20 questions that its ranking was not developed with', async (t) => {
  const missed = Object.keys(await missesOf(t, heldOutQuestions));
  t.log(missed);
  t.true(Object.keys(heldOutQuestions).length - missed.length >= 17);
});

test.serial('the search shows the definition of a pasted name first, also for each error code', async (t) => {
  const codes = readFileSync('../docs/errors.md', 'utf8').match(/(?<=^\| `)PAXAKOS_\w+/gm);
  const errors = Object.fromEntries(codes.map((code) => [code, '../errors']));
  t.deepEqual(await missesOf(t, { ...errors, ...names }, 1), {});
});

test.serial('the home page has the blocks of code of the README, in their order', async (t) => {
  const page = await open(t, base);
  const blocks = [...readFileSync('../README.md', 'utf8').matchAll(/^```(?!mermaid)\w+\n(.*?)\n```/gms)];
  t.deepEqual(
    await page.locator('main pre code').allTextContents(),
    blocks.map(([, code]) => code),
  );
});

test.serial('"Guides" opens a page that links to every guide, and their part of the sidebar', async (t) => {
  const page = await open(t, base);
  await page.locator('.VPNavBarMenu').getByRole('link', { name: 'Guides' }).click();
  await page.locator('main h2#use').waitFor();
  await page.locator('.VPSidebar').getByRole('link', { name: 'Leader election' }).waitFor();
  const linked = await page.locator('main a').evaluateAll((links) => links.map(({ pathname }) => pathname));
  t.deepEqual(
    [...files.keys()].filter((path) => path.startsWith(`${base}docs/guides/`) && !linked.includes(path)),
    [],
  );
});

const smallPhone = { viewport: { width: 360, height: 740 } };
const textPxMin = 11;

test.serial(
  'each diagram is drawn with legible text, and its page fits a phone. Those for users need no scrolling',
  async (t) => {
    const paths = [...files].flatMap(([path, html]) => (html.includes('class="diagram"') ? path : []));
    t.true(paths.includes(`${base}docs/how-it-works.html`));
    for (const path of paths) {
      const page = await open(t, path, smallPhone);
      await page.waitForFunction(() =>
        [...document.querySelectorAll('.diagram')].every((each) => each.querySelector('svg')),
      );
      t.is(await page.evaluate(() => document.documentElement.scrollWidth), 360, path);
      for (const svg of await page.locator('.diagram > svg').all()) {
        const px = await svg.evaluate(smallestTextOf);
        t.true(px >= textPxMin, `${path}: ${px} px`);
        t.deepEqual(await svg.evaluate(overflowingNotesOf), [], path);
      }
      if (/\/(guides\/|how-it-works)|^\/project\/index/.test(path))
        t.deepEqual(await cutOff(page, '.diagram'), [], path);
    }
  },
);

/** Returns each line that is wider than its note. In the light theme, the rest would be white on white. Runs in the page. */
function overflowingNotesOf(svg) {
  const isTooWide = (line) => line.getBBox().width > line.parentNode.querySelector('rect.note').getBBox().width;
  return [...svg.querySelectorAll('.noteText')].filter(isTooWide).map((line) => line.textContent);
}

/** Returns the size of the smallest text of a drawing, in pixels of the screen. Runs in the page. */
function smallestTextOf(svg) {
  const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width;
  const texts = [...svg.querySelectorAll('text, p')].filter((each) => each.textContent.trim() !== '');
  return scale * Math.min(...texts.map((each) => Number.parseFloat(getComputedStyle(each).fontSize)));
}

test.serial('a phone shows the text of each chart at a legible size, and cuts none off', async (t) => {
  const sizes = [];
  for (const path of ['docs/performance.html', 'bench/']) {
    const page = await open(t, base + path, smallPhone);
    for (const image of await page.locator('main img').all()) {
      // The text of an image cannot be measured, so its drawing takes its place, at its size.
      const svg = await image.evaluateHandle(async (img) => {
        await img.decode();
        const holder = document.createElement('div').attachShadow({ mode: 'open' });
        holder.innerHTML = await (await fetch(img.src)).text();
        holder.firstChild.style.width = `${img.width}px`;
        img.after(holder.host);
        return holder.firstChild;
      });
      sizes.push(await svg.evaluate(smallestTextOf));
      const outside = await svg.evaluate((drawing) => {
        const { left, right } = drawing.getBoundingClientRect();
        const isOutside = (box) => box.left < left || box.right > right;
        const texts = [...drawing.querySelectorAll('text')];
        return texts.filter((each) => isOutside(each.getBoundingClientRect())).map((each) => each.textContent);
      });
      t.deepEqual(outside, []);
    }
  }
  t.true(sizes.length >= 3 && Math.min(...sizes) >= textPxMin, sizes.join());
});

const [laptop, phone] = [1_360, 390].map((width) => ({ viewport: { width, height: 800 } }));

/** Returns the text of each of these elements whose content is wider than the element. */
const cutOff = (page, selector) =>
  page
    .locator(selector)
    .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent));

test.serial('a laptop shows the first program without a broken line, and cuts off no sample', async (t) => {
  const page = await open(t, base, laptop);
  const lines = page.locator('.language-ts').first().locator('.line');
  const heights = await lines.evaluateAll((all) => all.map(({ offsetHeight }) => offsetHeight).filter(Boolean));
  t.is(new Set(heights).size, 1);
  t.deepEqual(await cutOff(page, 'main pre'), []);
  t.deepEqual(await cutOff(await open(t, `${base}docs/guides/write-a-recipe.html`, laptop), 'main pre'), []);
});

test.serial('a phone gives each cell of a table of sentences its whole width, and names its column', async (t) => {
  const page = await open(t, `${base}docs/troubleshooting.html`, phone);
  const widths = await page.locator('td:visible').evaluateAll((all) => all.map(({ offsetWidth }) => offsetWidth));
  t.true(widths.length > 0 && Math.min(...widths) > 300, `${Math.min(...widths)} px`);
  const cell = page.locator('td:nth-child(3)').first();
  t.regex(await cell.evaluate((element) => getComputedStyle(element, '::before').content), /remedy/);
  t.deepEqual(await page.locator('table').first().locator('th:visible').allTextContents(), ['health()']);
  t.deepEqual(await cutOff(page, 'html, table'), []);
});

test.serial('the API of paxakos opens with the three entrances, and links to its other exports', async (t) => {
  const page = await open(t, `${base}api/paxakos.html`, laptop);
  const ids = await page.locator('main h3').evaluateAll((all) => all.map(({ id }) => id));
  t.deepEqual(ids, ['startreplica', 'startnode', 'connect']);
  t.true((await page.evaluate(() => document.documentElement.scrollHeight)) < 15_000);
  await page.getByRole('link', { name: 'The other exports' }).click();
  await page.locator('h3#admin').waitFor();
  t.regex(await page.getByRole('link', { name: 'fsStorage', exact: true }).getAttribute('href'), /storage-fs\.html#/);
});
