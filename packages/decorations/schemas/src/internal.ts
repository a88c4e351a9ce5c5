/** Code that the packages of paxakos share. It can change in any release. */

export { issuesText, type SchemaIssue } from './issues-text.ts';
export {
  runSchema,
  type Validation,
  type Validator,
  validateWith,
  type ZodSchema,
  zodOf,
} from './run-schema.ts';
export { zodPartsOf } from './zod-parts.ts';
