import { createHash } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import {
  InvalidError,
  type NodeInfo,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { TroubleReporter } from '@paxakos/core/plugin-kit';

/** Creates a transport over UDP, for nodes with addresses such as `udp://10.0.0.1:7000`. */
export function udpTransport(): Transport {
  return new UdpTransport();
}

/** Called by `connectTransport('udp:')`. */
export function transportFromUrl(url: string): Transport {
  // The URL contains no address, because each node has its own. The message does not repeat the URL, which may contain a password.
  if (url !== 'udp:') throw new InvalidError('address', undefined, 'write only udp:', 'has too many parts');
  return udpTransport();
}

interface Datagram {
  readonly mark: Uint8Array;
  readonly frame: Uint8Array;
  readonly place: URL;
}

const markBytes = 16;
const datagramsMax = 20_000;
/** The maximum number of datagrams to send in one turn of the event loop. More would overflow the buffer of the receiver. */
const datagramsPerTurn = 16;

class UdpTransport implements Transport {
  /** A frame of this size fits into a single packet on most networks. */
  readonly frameBytesMax = 1_400;
  readonly #closed = new AbortController();
  readonly #queue = new Set<Datagram>();
  readonly #trouble = new TroubleReporter();
  #socket: Socket | undefined;
  #self: NodeInfo | undefined;
  #cluster = '';
  #turn: NodeJS.Immediate | undefined;

  async open(self: NodeInfo, deliver: (frame: Uint8Array) => void, cluster: string): Promise<void> {
    const { signal } = this.#closed;
    if (this.#self !== undefined || signal.aborted)
      throw new TransportError('this transport has already been opened or closed: create a new one');
    this.#self = self;
    this.#cluster = cluster;
    const place = placeOf(self);
    if (place === undefined) throw new InvalidError('address', self.address, 'set one like udp://10.0.0.1:7000');
    const mark = this.#markOf(self.id);
    const socket = createSocket('udp4');
    this.#socket = socket;
    socket.on('message', (datagram) => {
      // Frames for another node, which used this port before, are ignored.
      if (!signal.aborted && mark.equals(datagram.subarray(0, markBytes))) deliver(datagram.subarray(markBytes));
    });
    try {
      socket.bind(Number(place.port), place.hostname);
      await once(socket, 'listening', { signal });
    } catch (cause) {
      await this.close();
      throw new TransportError(`cannot receive UDP packets at ${place.host}: choose a different address`, { cause });
    }
    socket.on('error', ({ message }) => this.#trouble.report({ type: 'disconnected', reason: message }));
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    if (this.#socket === undefined || this.#closed.signal.aborted) return;
    for (const receiver of receivers) {
      if (receiver.id === this.#self?.id) continue;
      const place = placeOf(receiver);
      if (place === undefined) this.#trouble.dropped(receiver.id, 1, 'the node has no udp: address');
      else if (frame.length > this.frameBytesMax) this.#trouble.dropped(receiver.id, 1, 'the frame is too long');
      else if (this.#queue.size >= datagramsMax) this.#trouble.dropped(receiver.id, 1, 'the queue is full');
      else this.#queue.add({ mark: this.#markOf(receiver.id), frame, place });
    }
    this.#turn ??= setImmediate(() => this.#sendSome());
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  async close(): Promise<void> {
    this.#closed.abort();
    clearImmediate(this.#turn);
    this.#queue.clear();
    const socket = this.#socket;
    this.#socket = undefined;
    if (socket !== undefined) await new Promise<void>((resolve) => socket.close(resolve));
    this.#trouble.close();
  }

  #sendSome(): void {
    let sent = 0;
    for (const datagram of this.#queue) {
      const { mark, frame, place } = datagram;
      this.#queue.delete(datagram);
      // A datagram that the system refuses is lost, like one that the network loses.
      this.#socket?.send([mark, frame], Number(place.port), place.hostname, () => {});
      sent += 1;
      if (sent === datagramsPerTurn) break;
    }
    this.#turn = this.#queue.size > 0 ? setImmediate(() => this.#sendSome()) : undefined;
  }

  /** Returns a hash that identifies the cluster and the receiver. Unlike their names, it always has the same length. */
  #markOf(id: string): Buffer {
    const name = JSON.stringify([this.#cluster, id]);
    return createHash('sha256').update(name).digest().subarray(0, markBytes);
  }
}

function placeOf({ address = '' }: NodeInfo): URL | undefined {
  const place = URL.canParse(address) ? new URL(address) : undefined;
  return place?.protocol === 'udp:' && place.port !== '' ? place : undefined;
}
