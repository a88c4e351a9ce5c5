// Deprecated ZeroMQ exports, kept for users of the early release. The types are copied from `@paxakos/transport-zmq`, so that this
// package compiles without that optional package.
import { type NodeId, type NodeInfo, type Transport, TransportError } from '@paxakos/core';
import { installRemedy, requireForApplication } from './load-package.ts';

/** @deprecated Import it from `@paxakos/transport-zmq`. */
export interface CurveKeyPair {
  readonly publicKey: string;
  readonly secretKey: string;
}

/** @deprecated Import it from `@paxakos/transport-zmq`. */
export interface CurveOptions extends CurveKeyPair {
  readonly peers: Readonly<Record<NodeId, string>>;
}

/** @deprecated Import it from `@paxakos/transport-zmq`. */
export interface ZmqTransport extends Transport, AsyncDisposable {
  readonly endpoint: string | undefined;
}

/** @deprecated Import it from `@paxakos/transport-zmq`. */
export interface ZmqTransportOptions {
  readonly bind?: string;
  readonly addressOf?: (node: NodeInfo) => string | undefined;
  readonly curve?: CurveOptions;
  readonly frameBytesMax?: number;
  readonly peerQueueBytesMax?: number;
  readonly peerQueueFramesMax?: number;
  readonly peersMax?: number;
  readonly peerIdleMs?: number;
  readonly reconnectMs?: number;
  readonly reconnectMsMax?: number;
  readonly heartbeatMs?: number;
  readonly heartbeatMsMax?: number;
}

interface ZmqPackage {
  zmqTransport(options?: ZmqTransportOptions): ZmqTransport;
  curveKeyPair(): CurveKeyPair;
}

function zmq(): ZmqPackage {
  const loaded = requireForApplication('@paxakos/transport-zmq');
  if (loaded !== undefined) return loaded as unknown as ZmqPackage;
  throw new TransportError(
    `zmqTransport() and curveKeyPair() need their package: pass a zmq+tcp:// address, or ${installRemedy('@paxakos/transport-zmq')}`,
  );
}

/**
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the application has not installed `@paxakos/transport-zmq`.
 * @deprecated Import it from `@paxakos/transport-zmq`.
 */
export function zmqTransport(options?: ZmqTransportOptions): ZmqTransport {
  return zmq().zmqTransport(options);
}

/**
 * @throws `TransportError` (`PAXAKOS_TRANSPORT`) if the application has not installed `@paxakos/transport-zmq`.
 * @deprecated Import it from `@paxakos/transport-zmq`.
 */
export function curveKeyPair(): CurveKeyPair {
  return zmq().curveKeyPair();
}
