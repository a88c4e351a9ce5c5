export type { Client, Clients } from '@paxakos/client';
export type * from '@paxakos/coordination';
export * from '@paxakos/core';
export * from '@paxakos/storage-fs';
export {
  type CurveKeyPair,
  type CurveOptions,
  curveKeyPair,
  type ZmqTransport,
  type ZmqTransportOptions,
  zmqTransport,
} from '@paxakos/transport-zmq';
export { connectTransport } from './bus/connect-transport.ts';
export { type ClientOptions, connect } from './client/connect.ts';
export type { FeatureApis, Features } from './preset/features.ts';
export { loadFeatures } from './preset/load-features.ts';
export { type StartNodeOptions, startNode } from './preset/start-node.ts';
