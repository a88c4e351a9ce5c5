export { type ClientAppendOptions, checkAppendOptions } from './connection/append-options.ts';
export { type ClientFeatures, connectLink, type LinkedClient } from './connection/client.ts';
export type { ClientEvent, ClientStatus } from './connection/client-events.ts';
export type { ClientHealth } from './connection/cluster-monitor.ts';
export {
  type InvalidationFeed,
  type LinkOptions,
  type LocalMember,
  linkOptionNames,
} from './connection/connect-options.ts';
export type { ClientProblem } from './connection/member-reports.ts';
export * from './contracts/client-service.ts';
export * from './contracts/cluster-link.ts';
export * from './contracts/installed-recipe.ts';
export * from './contracts/probe.ts';
export type { Authorize, ClientRequest } from './member/client-policy.ts';
export { type Clients, type ClientsDecoration, type ClientsOptions, clients } from './member/clients-decoration.ts';
export { LocalLink } from './member/local-link.ts';
export { untilReady } from './member/until-ready.ts';
