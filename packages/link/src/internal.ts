/** Code that the packages of paxakos share. It can change in any release. */

export { checkAppendOptions } from './connection/append-options.ts';
export type { ClientFeatures, LinkedClient } from './connection/client.ts';
export { type InvalidationFeed, type LocalMember, linkOptionNames } from './connection/connect-options.ts';
export { checkRequest } from './contracts/client-service.ts';
export { lacksService } from './contracts/cluster-link.ts';
export type { RecordBatch, Recorded } from './contracts/installed-recipe.ts';
export { type ObservedOperation, type Observer, Probe } from './contracts/probe.ts';
export { untilReady } from './member/until-ready.ts';
export { entryBytesMax } from './wire/client-message.ts';
