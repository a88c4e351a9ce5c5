import { type NatsTransport, natsTransport } from '@paxakos/transport-nats';

// The options are the same on every node. The nodes find each other by id.
export const transport: NatsTransport = natsTransport({
  servers: ['nats://10.0.0.1:4222', 'nats://10.0.0.2:4222'],
  user: 'orders',
  pass: process.env['NATS_PASSWORD'] ?? '',
  tls: { caFile: '/etc/orders/ca.pem' },
});
