export { entryChecks } from './entry-checks.ts';
export type { EntrySchemas, FieldsResult, FieldsSchema } from './entry-schemas.ts';
export { schemas } from './schemas.ts';
