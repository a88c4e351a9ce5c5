/**
 * Functions that decode logs and snapshots, for tools that inspect them. Semantic versioning does not cover these functions, so any
 * release may change them.
 */
export { changeOf, payloadOf, ticketBytesOf, typeOf } from '../communicator/index.ts';
export { thawState } from '../node/frozen-state.ts';
export { decodeImage, openSnapshot } from '../node/open-snapshot.ts';
export { decodeRecord } from '../node/record-codec.ts';
