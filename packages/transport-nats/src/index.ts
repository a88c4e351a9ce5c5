export { credsAuthenticator, nkeyAuthenticator } from '@nats-io/transport-node';
export type { BusConnection } from './bus-connection.ts';
export { type NatsTransport, natsTransport } from './nats-transport.ts';
export { natsTransportFromUrl as transportFromUrl } from './nats-transport-from-url.ts';
export type { NatsTransportOptions } from './nats-transport-options.ts';
