import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';

/** A test waits this long for an element or a condition. It bounds a hang, and no machine is slow enough to reach it. */
const waitMsMax = 300_000;

/** Starts the headless Chromium that `PAXAKOS_BROWSER` names. `npm run test:browser` finds or installs one, and sets the variable. */
export function launchBrowser(): Promise<Browser> {
  const executablePath = process.env.PAXAKOS_BROWSER;
  if (executablePath === undefined)
    throw new Error('PAXAKOS_BROWSER is not set: use "npm run test:browser", or set it to the path of Chromium');
  // Playwright itself turns off the background traffic of the browser.
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'], timeout: waitMsMax });
}

export interface WatchedPage {
  readonly page: Page;
  /** The uncaught errors of the page, the errors on its console, and its requests to other origins. A test expects none. */
  readonly problems: readonly string[];
}

/** Opens a URL in a fresh profile. The page cannot reach any other origin. Closing the page also closes the profile. */
export async function openPage(
  browser: Browser,
  url: string,
  options: BrowserContextOptions = {},
): Promise<WatchedPage> {
  const page = await browser.newPage(options);
  const problems: string[] = [];
  page.setDefaultTimeout(waitMsMax);
  page.on('pageerror', (error) => problems.push(error.stack ?? error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  const { origin } = new URL(url);
  await page.route(
    (other) => other.origin !== origin,
    (route) => {
      problems.push(`a request to ${route.request().url()}`);
      return route.abort();
    },
  );
  await page.goto(url);
  return { page, problems };
}
