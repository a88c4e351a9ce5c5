import {
  type DecorationHost,
  isPaxakosError,
  type NodeId,
  type NodeInfo,
  type RoundNum,
} from '@paxakos/core/contracts';
import { Estimate } from '@paxakos/core/plugin-kit';
import type { CatchUpMessage, SnapshotName } from './catch-up-message.ts';
import { checkSnapshotSize } from './catch-up-options.ts';
import { IncomingSnapshot } from './incoming-snapshot.ts';
import type { KnownPeers } from './known-peers.ts';
import type { Mailbox } from './mailbox.ts';
import { sameName } from './same-name.ts';

/** If this many requests in a row go unanswered, the node asks another peer. */
const silencesMax = 4;
/** After this many `pending` answers, the node asks another peer. */
const pendingMax = 30;
/** The answer to a search counts as a round trip for this many milliseconds. */
const tripMsMax = 5_000;

/** The progress of a snapshot transfer. */
export interface CatchUpProgress {
  /** The peer that serves the snapshot. */
  readonly peer: NodeId;
  /** The last round that the snapshot includes. */
  readonly round: RoundNum;
  readonly bytesReceived: number;
  readonly bytesTotal: number;
}

export interface SnapshotFetcherParts {
  readonly host: DecorationHost;
  readonly mailbox: Mailbox;
  readonly knownPeers: KnownPeers;
  readonly chunksInFlightMax: number;
  readonly snapshotBytesMax?: number;
  readonly answerMs: () => number;
  /** Returns the lowest round that a useful snapshot can have; `undefined` if no snapshot is needed any more. */
  readonly neededRound: () => RoundNum | undefined;
  readonly send: (to: readonly NodeInfo[], message: CatchUpMessage) => void;
  readonly onProgress: (progress: CatchUpProgress | undefined) => void;
}

interface Offer {
  readonly peer: NodeInfo;
  readonly round: RoundNum;
  readonly held: SnapshotName | undefined;
}

/** A snapshot that the node installs as it arrives. */
interface Transfer {
  readonly incoming: IncomingSnapshot;
  peer: NodeId;
  /** Resolves when the snapshot is installed, or when its installation has failed. */
  readonly ended: Promise<void>;
  /** The result of the installation; `undefined` while it is in progress. */
  result: { readonly error?: unknown } | undefined;
}

/** Fetches a snapshot from a peer, chunk by chunk. The node installs each chunk as it arrives. */
export class SnapshotFetcher {
  readonly #parts: SnapshotFetcherParts;
  #transfer: Transfer | undefined;
  /** The peers that served damaged snapshots. Their offers are used only if there are no others. */
  readonly #blamed = new Set<NodeId>();
  #nonce = 0;
  /** The recent searches. `host.pace` is not enough: the only peer with a state may be the slowest one, or no member. */
  #searches: readonly { readonly nonce: number; readonly at: number }[] = [];
  readonly #trip = new Estimate();

  constructor(parts: SnapshotFetcherParts) {
    this.#parts = parts;
    this.#nonce = Math.floor(parts.host.random() * 0x40000000);
  }

  get roundTripMs(): number {
    const { clock, pace } = this.#parts.host;
    return Math.max(pace.roundTripMs, this.#trip.longestMs(clock.now()));
  }

  /** Measures the answer to a search, even if it has come too late. */
  noteAnswer(peer: NodeId, nonce: number): void {
    const { clock, pace } = this.#parts.host;
    const now = clock.now();
    const search = this.#searches.find((each) => each.nonce === nonce && now - each.at <= tripMsMax);
    if (search === undefined) return;
    this.#trip.note(now - search.at, now);
    pace.noteRoundTrip(peer, now - search.at);
  }

  /** Forgets the incomplete snapshot, and the peers that have served damaged ones. */
  forget(): void {
    this.#abandon();
    this.#blamed.clear();
    this.#parts.onProgress(undefined);
  }

  #abandon(): void {
    this.#transfer?.incoming.fail(new Error('the transfer has ended'));
    this.#transfer = undefined;
  }

  /** Asks all known nodes once, and tries up to three offers. Returns true if a snapshot was installed. */
  async attempt(): Promise<boolean> {
    const offers = await this.#offers();
    for (const offer of offers.slice(0, 3)) {
      const atLeast = this.#parts.neededRound();
      if (atLeast === undefined) return false;
      this.#parts.mailbox.clear();
      const transfer = await this.#open(offer.peer, atLeast);
      if (transfer !== undefined && (await this.#fetch(offer.peer, transfer))) return true;
    }
    return false;
  }

  /**
   * Returns the offers, the best one first. Peers that hold the partly fetched snapshot come first, followed by those with the latest
   * rounds.
   */
  async #offers(): Promise<readonly Offer[]> {
    const { knownPeers, answerMs, host, mailbox, neededRound, send } = this.#parts;
    const atLeast = neededRound();
    if (atLeast === undefined) return [];
    const nonce = this.#nextNonce();
    const asked = knownPeers.all();
    const answered = new Set<NodeId>();
    const offers: Offer[] = [];
    mailbox.clear();
    const at = host.clock.now();
    this.#searches = [...this.#searches.filter((each) => at - each.at <= tripMsMax), { nonce, at }];
    send(asked, { type: 'find', nonce, atLeast });
    const waitMs = answerMs();
    let until = host.clock.now() + waitMs;
    while (asked.some(({ id }) => !answered.has(id)) && neededRound() !== undefined) {
      const leftMs = until - host.clock.now();
      if (leftMs <= 0 || host.signal.aborted) break;
      const mail = await mailbox.next(leftMs);
      if (mail === undefined) continue;
      const { message, sender } = mail;
      if (!('nonce' in message) || message.nonce !== nonce || answered.has(sender.id)) continue;
      answered.add(sender.id);
      if (message.type === 'none') for (const member of message.members) knownPeers.add(member);
      if (message.type !== 'have' || message.round < atLeast) continue;
      offers.push({ peer: sender, round: message.round, held: message.held });
      // Reachable peers answer quickly, so after the first offer this node waits only `waitMs / 5` for more.
      until = Math.min(until, host.clock.now() + waitMs / 5);
    }
    return this.#ranked(offers);
  }

  #ranked(offers: readonly Offer[]): readonly Offer[] {
    const fit = offers.filter(({ peer }) => !this.#blamed.has(peer.id));
    if (fit.length === 0) this.#blamed.clear();
    const transfer = this.#transfer;
    // After a restart, a peer no longer mentions this snapshot in its offer, but may still have it in its storage.
    const has = ({ held, peer }: Offer): boolean =>
      sameName(held, transfer?.incoming.name) || peer.id === transfer?.peer;
    return (fit.length > 0 ? fit : offers)
      .map((offer) => ({ ...offer, has: has(offer), lot: this.#parts.host.random() }))
      .sort((a, b) => Number(b.has) - Number(a.has) || b.round - a.round || a.lot - b.lot);
  }

  /** Asks a peer to prepare a snapshot. Returns the transfer if its chunks can be fetched. */
  async #open(peer: NodeInfo, atLeast: RoundNum): Promise<Transfer | undefined> {
    const { answerMs, mailbox, neededRound, send } = this.#parts;
    const nonce = this.#nextNonce();
    let silences = 0;
    for (let pending = 0; pending < pendingMax && silences < silencesMax; ) {
      send([peer], { type: 'open', nonce, atLeast, resume: this.#transfer?.incoming.name });
      const answer = await this.#answer(peer, (message) => 'nonce' in message && message.nonce === nonce, answerMs());
      if (neededRound() === undefined || this.#parts.host.signal.aborted) return undefined;
      if (answer === undefined) silences += 1;
      else if (answer.type === 'opened') return this.#begin(peer, answer, atLeast);
      else if (answer.type !== 'pending') return undefined;
      else {
        // The peer is preparing the snapshot, and sends another message when the snapshot is ready.
        silences = 0;
        pending += 1;
        const later = await this.#answer(peer, ({ type }) => type === 'opened' || type === 'none', answerMs());
        if (later?.type === 'opened') return this.#begin(peer, later, atLeast);
        if (later?.type === 'none') return undefined;
      }
      mailbox.clear();
    }
    return undefined;
  }

  /** Continues the transfer of this snapshot, or begins a new one. Returns `undefined` if this node cannot use the snapshot. */
  #begin(
    peer: NodeInfo,
    { chunkBytes, name }: Extract<CatchUpMessage, { type: 'opened' }>,
    atLeast: RoundNum,
  ): Transfer | undefined {
    const { chunksInFlightMax, host, mailbox } = this.#parts;
    if (name.round < atLeast || name.length === 0 || chunkBytes < 1_024 || chunkBytes > 1_024 ** 2 * 16)
      return undefined;
    checkSnapshotSize(name.length, this.#parts.snapshotBytesMax);
    const before = this.#transfer;
    if (
      before?.result === undefined &&
      sameName(before?.incoming.name, name) &&
      before?.incoming.chunkBytes === chunkBytes
    )
      return before;
    this.#abandon();
    const incoming = new IncomingSnapshot(name, chunkBytes, chunksInFlightMax);
    incoming.onRead = () => mailbox.endReading();
    const end = (result: Transfer['result']): void => {
      transfer.result = result;
      mailbox.endReading();
    };
    const ended = host.node.installSnapshot(incoming).then(
      () => end({}),
      (error: unknown) => end({ error }),
    );
    const transfer: Transfer = { incoming, peer: peer.id, ended, result: undefined };
    this.#transfer = transfer;
    return transfer;
  }

  /** Returns false if this node has caught up without the snapshot. */
  #isOfUse({ round }: SnapshotName): boolean {
    const { host, neededRound } = this.#parts;
    return neededRound() !== undefined && (host.node.status === 'disoriented' || round > host.node.round);
  }

  /**
   * Fetches the missing chunks. Returns true once the snapshot is installed, and false if that fails. If the peer has stopped
   * answering, the transfer can be continued later.
   */
  async #fetch(peer: NodeInfo, transfer: Transfer): Promise<boolean> {
    const { answerMs, chunksInFlightMax, host, mailbox, onProgress, send } = this.#parts;
    const { incoming } = transfer;
    const { name } = incoming;
    const asked = new Set<number>();
    const report = (): void =>
      onProgress({ peer: peer.id, round: name.round, bytesReceived: incoming.received, bytesTotal: name.length });
    transfer.peer = peer.id;
    report();
    let silences = 0;
    let until = host.clock.now() + answerMs();
    while (!incoming.isComplete && transfer.result === undefined) {
      const indexes = asked.size <= chunksInFlightMax / 2 ? incoming.missing(asked) : [];
      for (const index of indexes) asked.add(index);
      if (indexes.length > 0) send([peer], { type: 'want', name, indexes });
      const mail = await mailbox.next(Math.max(1, until - host.clock.now()));
      if (!this.#isOfUse(name) || host.signal.aborted) return false;
      const answer = mail?.sender.id === peer.id ? mail.message : undefined;
      if (answer?.type === 'gone' && sameName(answer.name, name)) return false;
      if (answer?.type === 'chunk' && sameName(answer.name, name) && incoming.add(answer.index, answer.bytes)) {
        asked.delete(answer.index);
        report();
        silences = 0;
      } else if (asked.size > 0) {
        if (host.clock.now() < until) continue;
        silences += 1;
        if (silences === silencesMax) return false;
        asked.clear();
      }
      // If no chunk is in flight, this node is not waiting for the peer: it is still reading the chunks that have arrived.
      until = host.clock.now() + answerMs();
    }
    await transfer.ended;
    return this.#isInstalled(peer, transfer);
  }

  #isInstalled(peer: NodeInfo, { incoming, result = {} }: Transfer): boolean {
    const { host } = this.#parts;
    this.#transfer = undefined;
    if (!('error' in result)) return true;
    // The snapshot may have become too old while it was being fetched. The peer is not to blame for that.
    if (host.signal.aborted || !this.#isOfUse(incoming.name) || !isPaxakosError(result.error, 'PAXAKOS_SNAPSHOT'))
      return false;
    this.#blamed.add(peer.id);
    host.reportError(`snapshot of ${peer.id}`, result.error);
    return false;
  }

  /** Returns the next matching message from a peer, or `undefined` if none arrives in time. */
  async #answer(
    peer: NodeInfo,
    isSuch: (message: CatchUpMessage) => boolean,
    timeoutMs: number,
  ): Promise<CatchUpMessage | undefined> {
    const { host, mailbox, neededRound } = this.#parts;
    const until = host.clock.now() + timeoutMs;
    for (;;) {
      const leftMs = until - host.clock.now();
      if (leftMs <= 0 || host.signal.aborted || neededRound() === undefined) return undefined;
      const mail = await mailbox.next(leftMs);
      if (mail !== undefined && mail.sender.id === peer.id && isSuch(mail.message)) return mail.message;
    }
  }

  #nextNonce(): number {
    this.#nonce = (this.#nonce + 1) >>> 0;
    return this.#nonce;
  }
}
