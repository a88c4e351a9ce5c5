// Waits for a text on the page, and saves pictures if `SCREENSHOTS` names a folder.
import { join } from 'node:path';
import type { Page } from '@paxakos/browser';
import { livenessMs } from '@paxakos/testing';

export const see = (page: Page, selector: string, hasText: string | RegExp) =>
  page.locator(selector, { hasText }).first().waitFor({ timeout: livenessMs });

/** Leaves out the refusals that the browser reports on its console until the token is entered. */
export const afterLogin = (problems: readonly string[]): readonly string[] =>
  problems.filter((problem) => !problem.includes('403 (Forbidden)'));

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
