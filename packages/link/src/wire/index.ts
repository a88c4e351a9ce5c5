// For tests that forge or observe the messages of clients. The promise of compatibility does not cover these exports.
export { MemberBus } from '../connection/member-bus.ts';
export * from './client-message.ts';
export * from './member-message.ts';
