import { dataFolder } from '@paxakos/testing';
import { tcpTransport } from '@paxakos/transport-tcp';
import { zmqTransport } from '@paxakos/transport-zmq';
import type { ExecutionContext } from 'ava';
import type { Transport } from 'paxakos';
import { brokers } from './fault-brokers.ts';

/** A kind of bus. */
export interface Bus {
  /** Prepares a bus, and resolves to an address that all nodes can use. */
  readonly address: (t: ExecutionContext) => Promise<string>;
}

/** A kind of bus without a broker. */
export interface DirectBus extends Bus {
  /** Returns a transport that listens at `tcp://ip:port`, and reaches each peer at the peer's address. */
  listeningAt(endpoint: string): Transport;
}

/** The buses on which the nodes connect to one another. */
export const directBuses: Readonly<Record<'TCP' | 'ZeroMQ', DirectBus>> = {
  TCP: {
    address: async (t) => `tcp+unix://${dataFolder(t)}`,
    listeningAt: (listen) => tcpTransport({ listen }),
  },
  ZeroMQ: {
    address: async (t) => `zmq+ipc://${dataFolder(t)}`,
    listeningAt: (bind) => zmqTransport({ bind }),
  },
};

/** All buses. */
export const buses: Readonly<Record<keyof typeof directBuses | keyof typeof brokers, Bus>> = {
  ...directBuses,
  NATS: { address: async (t) => (await brokers.NATS.start(t)).url },
  Redis: { address: async (t) => (await brokers.Redis.start(t)).url },
};
