export type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
export { launchBrowser, openPage, type WatchedPage } from './headless-browser.ts';
