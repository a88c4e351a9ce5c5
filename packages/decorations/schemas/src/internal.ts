/** Code that the packages of paxakos share. It can change in any release. */

export { entryChecks } from './entry-checks.ts';
export { issuesText } from './issues-text.ts';
export { runSchema, validateWith, zodOf } from './run-schema.ts';
export { zodPartsOf } from './zod-parts.ts';
