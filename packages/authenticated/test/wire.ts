// An in-memory bus that records each frame, and delivers it if the test lets it pass. Tests can also inject frames.
import type { Clock, NodeId, NodeInfo, Transport, TransportTrouble } from '@paxakos/core/contracts';
import { type MemoryNetwork, memoryNetwork } from '@paxakos/core/memory';
import ava, { type ExecutionContext } from 'ava';
import { readOptions } from '../src/authenticated-options.ts';
import { type AuthenticatedTransport, type KeyPair, newKeyPair } from '../src/index.ts';
import { SealedTransport, type SealedTransportParts } from '../src/sealed-transport.ts';

/** A frame on the bus. */
export interface Sent {
  readonly from: NodeId;
  readonly to: readonly NodeId[];
  readonly bytes: Uint8Array;
}

/** An open node on the wire. */
export interface WireNode {
  readonly info: NodeInfo;
  readonly transport: AuthenticatedTransport;
  readonly frames: string[];
  /** The authenticated sender of each frame in `frames`. */
  readonly senders: (NodeId | undefined)[];
  readonly troubles: TransportTrouble[];
  /** Delivers bytes as if they came from the bus, and as if the bus had authenticated `sender`. */
  inject(bytes: Uint8Array, sender?: NodeId): void;
}

/** The options of a node on the wire. Every option has a default. */
export interface WireNodeOptions extends Partial<SealedTransportParts> {
  readonly keys?: readonly string[];
  /** Makes the node an impostor, which has the keys of the node with this id, and its place on the bus. */
  readonly keysOf?: NodeId;
  readonly cluster?: string;
}

export const key: string = '01'.padStart(64, '0');
export const otherKey: string = '02'.padStart(64, '0');

/** On the real clock, a pause of the process makes the network hold its frames for a timer, for which `settled` does not wait. */
const standing: Clock = {
  now: () => 0,
  after(_ms, work) {
    const immediate = setImmediate(work);
    return () => clearImmediate(immediate);
  },
};

export class Wire {
  readonly network: MemoryNetwork = memoryNetwork({ clock: standing });
  readonly sent: Sent[] = [];
  /** Returns true if a frame may pass. */
  passes: (sent: Sent) => boolean = () => true;
  /** The clock of all nodes, in ms. */
  now = 0;
  /** The public key of every node, if each node has a key pair. */
  readonly publicKeys: Record<NodeId, string> = {};
  readonly #hasNodeKeys: boolean;
  readonly #pairs = new Map<NodeId, KeyPair>();
  readonly #opened: Transport[] = [];

  /** With `hasNodeKeys`, each node has its own key pair. Otherwise, all nodes share one key. */
  constructor({ hasNodeKeys = false }: { readonly hasNodeKeys?: boolean } = {}) {
    this.#hasNodeKeys = hasNodeKeys;
  }

  /** Returns the options of a node with a key pair. From then on, every node knows the public key. */
  optionsOf(id: NodeId): { readonly privateKey: string; readonly publicKeys: Readonly<Record<NodeId, string>> } {
    const pair = this.#pairs.get(id) ?? newKeyPair();
    this.#pairs.set(id, pair);
    this.publicKeys[id] = pair.publicKey;
    return { privateKey: pair.privateKey, publicKeys: this.publicKeys };
  }

  async open(id: NodeId, options: WireNodeOptions = {}): Promise<WireNode> {
    const { keys = [key], keysOf = id, cluster = 'main', ...parts } = options;
    const inner = this.network.transport(keysOf);
    let inject = (_bytes: Uint8Array, _sender?: NodeId): void => {};
    const tapped: Transport = {
      get frameBytesMax() {
        return inner.frameBytesMax;
      },
      open: (self, deliver, name) => {
        inject = deliver;
        return inner.open({ ...self, id: keysOf }, deliver, name);
      },
      send: (receivers, bytes) => {
        const sent = { from: id, to: receivers.map((receiver) => receiver.id), bytes: Uint8Array.from(bytes) };
        this.sent.push(sent);
        if (this.passes(sent)) inner.send(receivers, bytes);
      },
      onTrouble: (listener) => inner.onTrouble?.(listener),
      close: () => inner.close(),
    };
    const createKeyring = readOptions(this.#hasNodeKeys ? this.optionsOf(keysOf) : { keys });
    const transport = new SealedTransport(tapped, (_self, name) => createKeyring(keysOf, name), {
      random: (length) => crypto.getRandomValues(new Uint8Array(length)),
      now: () => this.now,
      sessionFramesMax: 2 ** 40,
      ...parts,
    });
    const peer: WireNode = {
      info: { id },
      transport,
      frames: [],
      senders: [],
      troubles: [],
      inject: (...all) => inject(...all),
    };
    transport.onTrouble((trouble) => peer.troubles.push(trouble));
    const keep = (frame: Uint8Array, sender?: NodeId) => {
      peer.frames.push(Buffer.from(frame).toString());
      peer.senders.push(sender);
    };
    await transport.open(peer.info, keep, cluster);
    this.#opened.push(transport);
    return peer;
  }

  /** Returns all frames of one kind that the bus carried after its first `count` frames. */
  since(count: number, kind: 'data' | 'handshake'): readonly Sent[] {
    return this.sent.slice(count).filter(({ bytes }) => bytes[0] === (kind === 'data' ? 0x11 : 0x12));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#opened.map((transport) => transport.close()));
  }
}

/** Declares a test twice: with one key for the cluster, and with a key pair for each node. */
export function test(title: string, run: (t: ExecutionContext, wire: Wire) => Promise<void>): void {
  for (const hasNodeKeys of [false, true]) {
    ava(hasNodeKeys ? `${title} (a key for each node)` : title, async (t) => {
      await using wire = new Wire({ hasNodeKeys });
      await run(t, wire);
    });
  }
}

export function say(from: WireNode, text: string, ...to: readonly WireNode[]): void {
  from.transport.send(
    to.map(({ info }) => info),
    Buffer.from(text),
  );
}

/** Resolves when all pending frames have arrived, including all frames that are sent in response to them. */
export function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Opens two nodes that have completed the handshake with each other. */
export async function met(
  wire: Wire,
  ids: readonly [NodeId, NodeId] = ['a', 'b'],
): Promise<readonly [WireNode, WireNode]> {
  const [a, b] = [await wire.open(ids[0]), await wire.open(ids[1])];
  say(a, 'hello', b);
  say(b, 'hello', a);
  await settled();
  for (const { frames, senders } of [a, b]) {
    frames.length = 0;
    senders.length = 0;
  }
  return [a, b];
}
