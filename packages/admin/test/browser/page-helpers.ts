// Opens the page, waits for a text on it, and saves pictures if `SCREENSHOTS` names a folder.
import { join } from 'node:path';
import { type Browser, openPage, type Page } from '@paxakos/browser';
import { livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { token } from '../admin-cluster.ts';

export const see = (page: Page, selector: string, hasText: string | RegExp) =>
  page.locator(selector, { hasText }).first().waitFor({ timeout: livenessMs });

/** Waits for the green headline with this text. On a busy machine, `health()` rightly reports slowness instead, which any other problem would hide. */
export const seeNoProblem = (page: Page, hasText: string) =>
  page
    .locator('#verdict.good', { hasText })
    .or(page.locator('#verdict.warn', { hasText: 'The cluster is slow' }))
    .waitFor({ timeout: livenessMs });

/** Leaves out the refusals that the browser reports on its console until the token is entered. */
export const afterLogin = (problems: readonly string[]): readonly string[] =>
  problems.filter((problem) => !problem.includes('403 (Forbidden)'));

/** Opens the page, and enters the token. */
export async function openUnlocked(t: ExecutionContext, browser: Browser, url: string | undefined, width = 1_200) {
  const { page, problems } = await openPage(browser, `${url}`, { viewport: { width, height: 700 } });
  t.teardown(() => page.close());
  page.setDefaultTimeout(livenessMs);
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
  await page.fill('#token', token);
  await press('Unlock');
  await see(page, '#session', 'Lock');
  return { page, press, problems: () => afterLogin(problems) };
}

export const fitsWidth = (page: Page) => page.evaluate('document.documentElement.scrollWidth <= innerWidth');

export async function saveScreenshots(page: Page, scene: string, fullPage = true) {
  const folder = process.env.SCREENSHOTS;
  if (folder === undefined) return;
  const size = page.viewportSize();
  for (const width of [390, 1_360])
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(folder, `${scene}-${width}-${colorScheme}.png`), fullPage });
    }
  if (size !== null) await page.setViewportSize(size);
}
