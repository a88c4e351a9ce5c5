export { ClusterReplacedError, ForbiddenError, QueryError } from '@paxakos/errors';
export type { Authorize, ClientEvent, ClientHealth, ClientProblem, ClientRequest, ClientStatus } from '@paxakos/link';
export { type Clients, type ClientsOptions, clients } from '@paxakos/link';
export type { ConnectOptions } from './connect.ts';
export { type Client, connect } from './connect.ts';
