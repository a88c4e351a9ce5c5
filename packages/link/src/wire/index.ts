// For tests that forge or observe the messages of clients. The promise of compatibility does not cover these exports.
export { MemberBus } from '../connection/member-bus.ts';
export { type ClientMessage, decodeClientMessage, encodeClientMessage, toggled } from './client-message.ts';
export { decodeMemberMessage, encodeMemberMessage, type MemberMessage } from './member-message.ts';
