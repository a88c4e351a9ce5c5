import type { NodeConnectionOptions } from '@nats-io/transport-node';

/** The NATS client's options, except `waitOnFirstConnect`, which is replaced by the transport's `openMsMax` option. */
export type ClientOptions = Omit<NodeConnectionOptions, 'waitOnFirstConnect'>;

/** The names of all client options, to detect misspelt ones. */
export const clientOptionNames: Readonly<Record<keyof ClientOptions, true>> = {
  authenticator: true,
  debug: true,
  ignoreAuthErrorAbort: true,
  ignoreClusterUpdates: true,
  inboxPrefix: true,
  maxPingOut: true,
  maxReconnectAttempts: true,
  name: true,
  noAsyncTraces: true,
  noEcho: true,
  noRandomize: true,
  pass: true,
  pedantic: true,
  pingInterval: true,
  port: true,
  reconnect: true,
  reconnectDelayHandler: true,
  reconnectJitter: true,
  reconnectJitterTLS: true,
  reconnectTimeWait: true,
  reconnectToServer: true,
  resolve: true,
  servers: true,
  timeout: true,
  tls: true,
  token: true,
  user: true,
  verbose: true,
};
