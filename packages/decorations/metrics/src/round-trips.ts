import type { Channel, DecorationHost, NodeId } from '@paxakos/core/contracts';
import { Durations } from './durations.ts';
import type { Sample } from './families.ts';

/** A message has one byte for its kind, `ping` or `pong`, and then a nonce that the answer repeats. Messages of other kinds are ignored. */
const ping = 1;
const pong = 2;
const messageBytes = 5;

interface Peer {
  readonly durations: Durations;
  /** The last ping, until it is answered. */
  open: { readonly nonce: string; readonly sentAt: number } | undefined;
}

/** Measures the round trips to the other members. It sends pings only during a scrape, and a member without metrics does not answer. */
export class RoundTrips {
  readonly #host: DecorationHost;
  readonly #channel: Channel;
  #peers = new Map<NodeId, Peer>();
  #pings = 0;

  constructor(host: DecorationHost) {
    this.#host = host;
    this.#channel = host.channel('ping');
    this.#channel.onMessage((sender, bytes) => {
      if (bytes.length !== messageBytes) return;
      const nonce = bytes.subarray(1);
      if (bytes[0] === ping) this.#channel.send([sender], Uint8Array.of(pong, ...nonce));
      const peer = this.#peers.get(sender.id);
      if (bytes[0] !== pong || peer?.open?.nonce !== nonce.join()) return;
      peer.durations.add(host.clock.now() - peer.open.sentAt);
      peer.open = undefined;
    });
  }

  /** Pings the present members, and forgets the former ones. */
  ping(): void {
    const { clock, node } = this.#host;
    const others = node.members.all.filter(({ id }) => id !== node.id);
    this.#pings += 1;
    const nonce = new Uint8Array(Uint32Array.of(this.#pings).buffer);
    const open = { nonce: nonce.join(), sentAt: clock.now() };
    const peerOf = (id: NodeId): Peer => ({ durations: this.#peers.get(id)?.durations ?? new Durations(), open });
    this.#peers = new Map(others.map(({ id }) => [id, peerOf(id)]));
    if (others.length > 0 && node.status !== 'failed') this.#channel.send(others, Uint8Array.of(ping, ...nonce));
  }

  samples(): readonly Sample[] {
    return [...this.#peers].flatMap(([peer, { durations }]) => durations.samples({ peer }));
  }
}
