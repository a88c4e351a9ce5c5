/**
 * Functions that decode logs and snapshots, for tools that inspect them. Semantic versioning does not cover these functions, so any
 * release may change them.
 */

export { payloadOf, ticketBytesOf, typeOf } from './entry.ts';
export { thawState } from './frozen-state.ts';
export { decodeRecord } from './record.ts';
export { decodeImage, openSnapshot } from './snapshot.ts';
export { SectionReader } from './snapshot-sections.ts';
export { changeOf } from './system-entries.ts';
