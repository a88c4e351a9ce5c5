/** Code that the packages of paxakos share. It can change in any release. */

export { issuesText, type SchemaIssue } from './issues-text.ts';
export {
  runSchema,
  type Validation,
  type Validator,
  validateWith,
  type ZodPayload,
  type ZodSchema,
  zodOf,
  zodRunOf,
} from './run-schema.ts';
export { zodPartsOf } from './zod-parts.ts';
