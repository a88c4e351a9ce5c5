// Drives the built page as a user does. Tests move the time by hand or wait for a sight, so no result depends on the machine's speed.
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContextOptions, type Locator, openPage, type Page } from '@paxakos/browser';
import type { ExecutionContext } from 'ava';

/** The built page, from its folder and without a server. */
export const builtUrl = pathToFileURL('dist/index.html').href;

/** The name of the main button once a step of a tour has ended. */
export const afterStep = /^(Next|Next tour|Try it yourself)$/;

export const textOf = async (locator: Locator) => (await locator.textContent()) ?? '';

export class PlaygroundPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens a URL, and fails the test if the page reports a problem before the test ends. */
  static async open(t: ExecutionContext, browser: Browser, url: string, options: BrowserContextOptions = {}) {
    const { page, problems } = await openPage(browser, url, { viewport: { width: 1_280, height: 800 }, ...options });
    t.teardown(async () => {
      await page.close();
      if (problems.length > 0) throw new Error(problems.join('\n'));
    });
    const playground = new PlaygroundPage(page);
    await playground.opened();
    return playground;
  }

  /** Waits until a page that has just been loaded shows its run. */
  opened() {
    return this.page.locator('main:not([data-time="0"])').waitFor();
  }

  /** Waits until the page has drawn the frame that an input has asked for. */
  drawn() {
    return this.page.evaluate(() => new Promise(requestAnimationFrame));
  }

  button(name: string) {
    return this.page.getByRole('button', { name, exact: true });
  }

  async click(...names: readonly string[]) {
    for (const name of names) await this.button(name).click();
  }

  /** Presses a button without the scrolling that `click` would do first. */
  tap(name: string | RegExp) {
    return this.page.getByRole('button', { name, exact: true }).dispatchEvent('click');
  }

  /** Skips the rest of the step that is playing, unless that step has ended by itself. */
  async finishStep() {
    await this.drawn();
    await this.button('Skip').evaluateAll((all) => all[0]?.dispatchEvent(new Event('click')));
    await this.page.getByRole('button', { name: afterStep }).waitFor();
  }

  /** Returns the text of each of these elements that does not lie between the top of the screen and the footer. */
  outOfSight(selector: string) {
    return this.page.locator(selector).evaluateAll((all) => {
      const footerTop = document.querySelector('footer')?.getBoundingClientRect().top ?? 0;
      const isOutside = ({ bottom, top }: DOMRect) => top < 0 || bottom > footerTop;
      return all.filter((each) => isOutside(each.getBoundingClientRect())).map((each) => each.textContent);
    });
  }

  /** Chooses the highest speed, which needs the fewest frames. */
  async hurry() {
    await this.page.getByLabel('Speed').selectOption('2');
  }

  async time() {
    return Number(await this.page.locator('main').getAttribute('data-time'));
  }

  /** Drags the slider to a time. */
  async seek(time: number) {
    await this.page.getByRole('slider').fill(String(time));
    await this.page.locator(`main[data-time="${time}"]`).waitFor();
  }

  /** Returns the status of each node, in the order of the alphabet. */
  statuses() {
    return this.page.locator('[data-node] li:first-child').allTextContents();
  }

  /** Returns the counter of each node. */
  counters() {
    return this.page.locator('[data-node] .total').allTextContents();
  }

  /** Returns the text of the journal, the newest line first. */
  journal() {
    return textOf(this.page.getByRole('log'));
  }

  /** Follows the link to the manual, and from there that to the tutorial. */
  async readManual() {
    await this.page.getByRole('link', { name: 'Manual' }).click();
    await this.page.getByRole('heading', { name: 'The manual' }).waitFor();
    await this.page.getByRole('link', { name: 'Tutorial', exact: true }).click();
    await this.page.waitForURL(/tutorial\.html$/);
    await this.page.locator('h2#install').waitFor();
  }

  /** Returns each text of the stage that a badge or a card covers, and each badge that the stage cuts off. */
  covered() {
    return this.page.locator('.stage').evaluate((stage) => {
      const boxesOf = (selector: string) =>
        [...stage.querySelectorAll(selector)].map((element) => ({ element, box: element.getBoundingClientRect() }));
      const meet = (one: DOMRect, other: DOMRect) =>
        Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
        Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
      const labels = boxesOf('.badges li, .outsider, .label, .disc span, header > *, .legend li');
      const { left, right, top } = stage.getBoundingClientRect();
      return boxesOf('.badges li, .outsider').flatMap(({ box, element }) => [
        ...labels
          .filter((label) => label.element !== element && meet(label.box, box))
          .map((label) => `${element.textContent} covers ${label.element.textContent}`),
        ...(box.left < left || box.right > right || box.top < top ? [`${element.textContent} is cut off`] : []),
      ]);
    });
  }

  /** Returns all that the page shows of the cluster. */
  async picture() {
    const texts = await this.page.locator('.stage, .logs, .application').allTextContents();
    return { texts, fingerprint: await this.page.locator('main').getAttribute('data-fingerprint') };
  }
}
