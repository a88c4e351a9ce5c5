export { type ReleaserApi, releaser } from './releaser.ts';
export type { ReleaserOptions } from './releaser-options.ts';
