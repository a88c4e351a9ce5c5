export type { EntrySchemas, FieldsSchema } from './entry-schemas.ts';
export { schemas } from './schemas.ts';
