export { type Client, connect } from './connection/client.ts';
export type { ConnectOptions } from './connection/connect-options.ts';
export { type Clients, clients, type LaterThanClients } from './member/clients.ts';
