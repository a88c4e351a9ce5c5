export type { ClientAppendOptions } from './connection/append-options.ts';
export { connectLink } from './connection/client.ts';
export type { ClientEvent, ClientStatus } from './connection/client-events.ts';
export type { ClientHealth } from './connection/cluster-monitor.ts';
export type { LinkOptions } from './connection/connect-options.ts';
export type { ClientProblem } from './connection/member-reports.ts';
export type {
  AccessMeanings,
  AnswerScreen,
  AsyncService,
  ClientAccess,
  ClientCaller,
  ClientService,
  ClientServices,
  ClientsNeeds,
  EntryDescription,
  EntryGuard,
  QueryWait,
} from './contracts/client-service.ts';
export type { ClusterLink, QueryOptions } from './contracts/cluster-link.ts';
export type { InstalledRecipe, ListedItem, ListingRange, RecipeMetric } from './contracts/installed-recipe.ts';
export type { LimitUse, ObservedOperation, ProbeReading } from './contracts/probe.ts';
export type { Authorize, ClientRequest } from './member/client-policy.ts';
export { type Clients, type ClientsOptions, clients } from './member/clients-decoration.ts';
export { LocalLink } from './member/local-link.ts';
