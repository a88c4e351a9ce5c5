/** Code that the packages of paxakos share. It can change in any release. */

export { jsonLossIn } from './json-losses.ts';
export { shellCommand, shellWord } from './shell-word.ts';
