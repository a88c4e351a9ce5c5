import type { Channel, DecorationHost, NodeId, NodeInfo } from '@paxakos/core/contracts';
import { randomId, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import type { ErrorAnswer, NodeStatus, Problem, TransferAnswer } from '../answers.ts';

/** The work that a node does for the endpoint of another member. */
export interface PeerServices {
  status(): Promise<NodeStatus>;
  transfer(to: NodeId | undefined): Promise<TransferAnswer | ErrorAnswer>;
}

type Plain = Readonly<Record<string, unknown>>;

/** Longer messages are dropped. */
const messageBytesMax = 65_536;
/** The maximum number of requests from other members that this node serves at once. Further ones get no answer. */
const servedMax = 64;
/** The bus may deliver a message twice, so a node remembers the ids of this many requests for a transfer of leadership. */
const rememberedMax = 64;

/**
 * Requests between the endpoints of the members. A message is the JSON `{ v: 1, id, ask, to }` or `{ v: 1, id, answer }`. A member that
 * runs without `admin`, or cannot read a message, does not answer.
 */
export class PeerRequests {
  readonly #host: DecorationHost;
  readonly #channel: Channel;
  readonly #services: PeerServices;
  readonly #open = new Map<string, { readonly peer: NodeId; end(this: void, answer?: unknown): void }>();
  #transfers: readonly string[] = [];
  #served = 0;

  constructor(host: DecorationHost, services: PeerServices) {
    this.#host = host;
    this.#services = services;
    this.#channel = host.channel('link');
    this.#channel.onMessage((sender, bytes) => this.#receive(sender, decoded(bytes)));
    whenAborted(host.signal, () => {
      for (const { end } of this.#open.values()) end();
    });
  }

  async status(peer: NodeInfo, waitMs: number): Promise<NodeStatus | undefined> {
    const answer = await this.#ask(peer, { ask: 'status' }, waitMs);
    return isStatus(answer) ? answer : undefined;
  }

  async transfer(
    leader: NodeInfo,
    to: NodeId | undefined,
    waitMs: number,
    signal: AbortSignal,
  ): Promise<TransferAnswer | Problem | undefined> {
    const answer = await this.#ask(leader, { ask: 'transfer', to }, waitMs, signal);
    if (isPlain(answer) && typeof answer.leader === 'string') return { leader: answer.leader };
    return isProblem(answer) ? answer : undefined;
  }

  #ask(peer: NodeInfo, request: Plain, waitMs: number, signal?: AbortSignal): Promise<unknown> {
    return new Promise((resolve) => {
      if (this.#host.signal.aborted || signal?.aborted) return resolve(undefined);
      const id = randomId(this.#host.random);
      const end = (answer?: unknown): void => {
        this.#open.delete(id);
        cancel();
        unwatch();
        resolve(answer);
      };
      const { cancel } = new TimeLimit(this.#host.clock, waitMs, () => end());
      const unwatch = whenAborted(signal, () => end());
      this.#open.set(id, { peer: peer.id, end });
      this.#send(peer, { id, ...request });
    });
  }

  #receive(sender: NodeInfo, { v, id, ask, to, answer }: Plain): void {
    if (v !== 1 || typeof id !== 'string' || id.length > 64) return;
    const open = this.#open.get(id);
    if (ask === undefined && open?.peer === sender.id) open.end(answer);
    // Serve only members. The check is needed, because a node that is the only member also receives messages from nodes outside its cluster.
    if (this.#served >= servedMax || !this.#host.node.members.all.some((member) => member.id === sender.id)) return;
    if (ask === 'status') void this.#serve(sender, id, () => this.#services.status());
    else if (ask === 'transfer' && (to === undefined || typeof to === 'string') && !this.#transfers.includes(id)) {
      this.#transfers = [id, ...this.#transfers].slice(0, rememberedMax);
      void this.#serve(sender, id, () => this.#services.transfer(to));
    }
  }

  async #serve(sender: NodeInfo, id: string, work: () => Promise<object>): Promise<void> {
    this.#served += 1;
    try {
      this.#send(sender, { id, answer: await work() });
    } catch {
      // Send no answer. The request then times out, and the member that has sent it reports that.
    } finally {
      this.#served -= 1;
    }
  }

  #send(peer: NodeInfo, message: Plain): void {
    if (!this.#host.signal.aborted) this.#channel.send([peer], Buffer.from(JSON.stringify({ v: 1, ...message })));
  }
}

function decoded(bytes: Uint8Array): Plain {
  try {
    const message: unknown = bytes.length > messageBytesMax ? undefined : JSON.parse(new TextDecoder().decode(bytes));
    return isPlain(message) ? message : {};
  } catch {
    return {};
  }
}

const isPlain = (value: unknown): value is Plain => typeof value === 'object' && value !== null;

const isProblem = (value: unknown): value is Problem =>
  isPlain(value) && [value.code, value.message, value.remedy].every((text) => typeof text === 'string');

const isStatus = (value: unknown): value is NodeStatus =>
  isPlain(value) &&
  typeof value.status === 'string' &&
  [value.isVoting, value.isStopping].every((flag) => typeof flag === 'boolean') &&
  [value.appliedRound, value.lagRounds].every(Number.isSafeInteger) &&
  [value.hears, value.awaitedMembers ?? []].every(Array.isArray) &&
  (value.processes === undefined || (Array.isArray(value.processes) && value.processes.every(isPlain))) &&
  (value.handledKinds === undefined ||
    (Array.isArray(value.handledKinds) && value.handledKinds.every((kind) => typeof kind === 'string'))) &&
  Array.isArray(value.problems) &&
  value.problems.every(isProblem);
