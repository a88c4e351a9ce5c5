export { type CurveKeyPair, curveKeyPair } from './curve-key-pair.ts';
export { type ZmqTransport, zmqTransport } from './zmq-transport.ts';
export { zmqTransportFromUrl as transportFromUrl } from './zmq-transport-from-url.ts';
export type { CurveOptions, ZmqTransportOptions } from './zmq-transport-options.ts';
