import {
  type DueTimer,
  isPaxakosError,
  type Member,
  type NodeId,
  type Sender,
  ShutDownError,
  type Status,
} from '@paxakos/core/contracts';
import { type ClientChannel, detached, type InternalHost } from '@paxakos/core/internal';
import { type WireError, wireErrorOf } from '@paxakos/errors/internal';
import { Resequencer } from '@paxakos/requests';
import {
  channelName,
  decodeClientMessage,
  isNewWatch,
  type ProbeMessage,
  type ReceiptMessage,
  type RequestMessage,
  type TallyMessage,
  toggled,
  wireVersion,
} from '../wire/client-message.ts';
import { type Answer, encodeMemberMessage, forbiddenMark, type MemberStatement } from '../wire/member-message.ts';
import { fitsInline } from '../wire/message-weight.ts';
import { AnswerWindows } from './answer-windows.ts';
import { attemptFor } from './client-attempt.ts';
import type { ClientPolicy } from './client-policy.ts';
import { ClientRegistry } from './client-registry.ts';
import { type ClientTable, clientIdleMs, type KnownClient, type RunningRequest, watchesFull } from './client-table.ts';
import type { Asker, QueryRunner } from './query-runner.ts';

const servingStatuses: readonly Status[] = ['leading', 'following', 'lagging'];
/**
 * Each append echoes the last timestamp (stamp) that its client got from this member, and is refused if that is older than this many milliseconds. A
 * stamp expires before the member forgets a client, so a delayed copy of an append cannot run again after its failure was reported.
 */
const stampMsMax = clientIdleMs - 10_000;
/** A change of members is announced again after this many milliseconds. The message may be lost, or a new member not ready yet. */
const repeatMs = 2_000;
/**
 * A leader with this many clients lets no further clients move to it. Those stay spread over the other members, which share the
 * work of their watches.
 */
const referredMax = 256;

const refusedWatch: Answer = {
  type: 'failure',
  error: { code: 'PAXAKOS_OVERLOADED', effect: 'none', message: `${watchesFull.message}: ${watchesFull.remedy}` },
};

/** Handles the messages of clients. Every request is safe to repeat on any member, so the server keeps nothing that a client depends on. */
export class ClientServer {
  readonly #host: InternalHost;
  readonly #channel: ClientChannel;
  readonly #table: ClientTable;
  readonly #queries: QueryRunner;
  readonly #policy: ClientPolicy;
  readonly #resequencer: Resequencer;
  readonly #registry: ClientRegistry;
  readonly #answers: AnswerWindows;
  /**
   * Stands in for the client when a query runs again because its first answer was discarded. Such a query already has space reserved in the send
   * window, so it must not wait behind the client's later answers.
   */
  readonly #reruns: Asker = { queues: new Map(), isBackedUp: () => false };
  /** The members that were last announced to the registered clients, and the timer that announces a change. */
  #announced: readonly Member[] = [];
  readonly #announcement: DueTimer;
  #repeatAt = Number.POSITIVE_INFINITY;
  #unlisten: (() => void) | undefined;
  /**
   * The difference between this member's timestamps and its clock. It is random, so that a restarted member refuses timestamps
   * from before the restart.
   */
  #stampOffset: number | undefined;
  #isStopping = false;

  constructor(host: InternalHost, table: ClientTable, queries: QueryRunner, policy: ClientPolicy) {
    this.#host = host;
    this.#table = table;
    this.#queries = queries;
    this.#policy = policy;
    this.#resequencer = new Resequencer(host.afterTransfers);
    this.#registry = new ClientRegistry(host.clock);
    const answerWith = (client: KnownClient, id: number, answer: Answer): Uint8Array => {
      table.end(client, id, answer);
      return this.#send(client.id, { type: 'answer', id, answer }, true, client.isLocal);
    };
    this.#answers = new AnswerWindows(host, answerWith, () => queries.scheduler.resume());
    const dueAt = (): number => (host.node.members.all === this.#announced ? this.#repeatAt : 0);
    this.#announcement = host.dueTimer(dueAt, () => this.#announce());
    host.onEvent('install', () => this.#announcement.armSoon());
    host.onEvent('eject', () => this.#reportFault(this.#registry.ids));
    this.#channel = host.clientChannel(channelName);
    const format = host.format('clients', wireVersion);
    this.#channel.onMessage((sender, bytes) => {
      if (format.accepts(sender.id, bytes[0])) this.#receive(sender, bytes);
    });
    host.beforeStop(() => {
      this.#isStopping = true;
      this.#announce();
    });
  }

  /** Sends the list of members and this member's condition to all clients, because an idle client would not ask. */
  #announce(): void {
    const { clock, node } = this.#host;
    this.#repeatAt = node.members.all === this.#announced ? Number.POSITIVE_INFINITY : clock.now() + repeatMs;
    this.#announced = node.members.all;
    for (const id of this.#registry.ids)
      this.#send(id, { type: 'welcome', members: this.#announced }, !this.#registry.isHeld(id));
  }

  /**
   * Reports a failed `apply` handler to clients that may have no open request. It is sent as the answer to request 0, which never exists.
   */
  #reportFault(clients: Iterable<NodeId>): void {
    const { node } = this.#host;
    if (node.status !== 'disoriented') return;
    node
      .read(() => {}, { consistency: 'stale' })
      .catch((thrown: unknown) => {
        const error = this.#wireErrorOf(thrown);
        if (error.entryType === undefined) return;
        for (const client of clients) this.#send(client, { type: 'answer', id: 0, answer: { type: 'failure', error } });
      });
  }

  /** Watches for changes of the members, to announce them to the clients. Listens to `apply` events only while there are clients. */
  #watchMembers(): void {
    const { node } = this.#host;
    if (this.#registry.isEmpty) {
      this.#unlisten?.();
      this.#unlisten = undefined;
    } else if (this.#unlisten === undefined) {
      this.#announced = node.members.all;
      this.#unlisten = node.on('apply', () => this.#announcement.armSoon());
    }
  }

  get #stamp(): number {
    const now = Math.floor(this.#host.clock.now());
    this.#stampOffset ??= Math.floor(this.#host.random() * 2 ** 32) * 2 ** 20 - now;
    return this.#stampOffset + now;
  }

  #receive(sender: Sender, bytes: Uint8Array): void {
    const message = decodeClientMessage(bytes);
    if (message === undefined || this.#host.signal.aborted || this.#table.isGone(sender)) return;
    // A sender that has not named this cluster may only say hello (rule P13).
    if (sender.cluster === undefined && message.type !== 'hello') return;
    const { id, life } = sender;
    if (message.type === 'whoLeads') return this.#refer(sender);
    if (message.type === 'present')
      return void this.#send(id, { type: 'twin', life: message.rival, rival: life, since: message.since });
    if (message.type === 'goodbye') {
      this.#table.dismiss(sender);
      this.#registry.remove(sender);
      return this.#watchMembers();
    }
    const serial = message.type === 'hello' ? undefined : 'payload' in message ? message.id : message.last;
    const twinStatement = this.#registry.hear(sender, serial);
    this.#watchMembers();
    if (message.type === 'hello') {
      const hasCapacity = this.#table.hasCapacityFor(sender) && !this.#registry.isHeld(id);
      this.#send(id, { type: 'welcome', members: this.#host.node.members.all }, hasCapacity);
      this.#reportFault([id]);
    } else this.#serve(sender, message);
    if (twinStatement !== undefined) this.#send(id, twinStatement);
  }

  #serve(sender: Sender, message: RequestMessage | ProbeMessage | TallyMessage | ReceiptMessage): void {
    const client = this.#table.hear(sender, message.floor);
    if (client === undefined) return void this.#send(sender.id, { type: 'status', missing: [] }, false);
    if ('payload' in message) this.#request(sender, client, message);
    else if (message.type === 'receipt') for (const id of message.received) this.#answers.confirm(client, id);
    else this.#send(sender.id, this.#check(client, message), this.#table.hasCapacityFor(sender));
    if (!('payload' in message)) this.#answers.advance();
  }

  /**
   * Tells a client who leads. The leader names itself only to invite the client to move to it. It does not invite a client that it has served
   * recently: that client either uses the leader already, or has left it for a reason.
   */
  #refer(client: Sender): void {
    const { likelyLeader, node } = this.#host;
    const leader = likelyLeader.id;
    if (leader === undefined) return;
    if (leader !== node.id || (!this.#table.has(client) && this.#table.size < referredMax))
      this.#send(client.id, { type: 'referral', leader }, this.#table.hasCapacityFor(client));
  }

  /** Answers a client's check for lost requests: a probe with the ids that this member lacks, and a tally with the digest of the running requests. */
  #check(client: KnownClient, message: ProbeMessage | TallyMessage): MemberStatement {
    const { running } = client;
    const { last } = message;
    if (message.type === 'tally') {
      for (const id of message.withdrawn) this.#table.withdraw(client, id);
      // Sends a wrong digest on purpose if answers are waiting for this client's acknowledgements. After a wrong digest, the client lists its open
      // requests in a probe. That acknowledges all answers to requests that are no longer listed.
      const digest = this.#answers.awaitsReceipt(client) ? toggled(client.digest, last) : client.digest;
      return { type: 'digest', last, digest };
    }
    const wanted = new Set(message.open);
    this.#answers.confirmAll(client, (id) => id <= last && !wanted.has(id));
    for (const id of running.keys()) if (id <= last && !wanted.has(id)) this.#table.withdraw(client, id);
    return { type: 'status', missing: message.open.filter((id) => !running.has(id)) };
  }

  #request(sender: Sender, client: KnownClient, message: RequestMessage): void {
    const { id } = message;
    client.isLocal = message.isLocal === true;
    const sent = this.#answers.sentFor(client, id);
    if (sent !== undefined) return this.#channel.send(sender.id, sent);
    const isAppend = message.type === 'append';
    const state = isAppend ? client.appends.look(id) : undefined;
    if (state?.type === 'answered') this.#send(sender.id, { type: 'answer', id, answer: state.answer });
    if (client.running.has(id) || (state !== undefined && state.type !== 'missing')) return;
    const age = this.#stamp - message.stamp;
    const hasCapacity = this.#table.admits(client, message);
    if (!hasCapacity && isNewWatch(message)) this.#send(sender.id, { type: 'answer', id, answer: refusedWatch });
    else if (!hasCapacity) this.#send(sender.id, { type: 'status', missing: [] }, false);
    else if (isAppend && (age < 0 || age > stampMsMax)) this.#send(sender.id, { type: 'status', missing: [id] });
    else this.#begin(sender, client, message);
  }

  #begin(sender: Sender, client: KnownClient, message: RequestMessage): void {
    const own = { ...message, payload: detached(message.payload) };
    const request = this.#table.begin(client, message);
    const run = (): void => {
      if (client.running.get(own.id) === request) void this.#run(sender, client, own, request);
    };
    if (own.type === 'append') this.#resequencer.add(sender.id, own.ticket, run);
    else run();
  }

  async #run(
    sender: Sender,
    client: KnownClient,
    message: RequestMessage,
    request: RunningRequest,
    asker?: Asker,
  ): Promise<void> {
    const { id } = message;
    const { signal } = request.cancel;
    const caller = this.#policy.callerOf(sender, signal);
    const running =
      message.type === 'append'
        ? attemptFor(this.#host, this.#policy, client.order, message, caller)
        : this.#queries.run(
            message,
            caller,
            asker ?? {
              queues: client.queues,
              isBackedUp: this.#answers.isBackedUp.bind(this.#answers, client),
            },
          );
    const answer = await running.catch(
      (error: unknown): Answer => ({ type: 'failure', error: this.#wireErrorOf(error) }),
    );
    if (message.type === 'append' && answer.type === 'failure') this.#resequencer.onFailure(message.ticket);
    if (client.running.get(id) !== request) return;
    const service = message.type === 'query' ? message.service : undefined;
    const runAgain = (): void => void this.#run(sender, client, message, request, this.#reruns);
    this.#answers.offer(client, { id, service, signal, runAgain }, answer);
  }

  #wireErrorOf(error: unknown): WireError {
    if (isPaxakosError(error, 'PAXAKOS_FORBIDDEN'))
      return { code: 'PAXAKOS_INVALID', effect: 'none', message: error.message, entryType: forbiddenMark };
    return wireErrorOf(
      isPaxakosError(error, 'PAXAKOS_STOPPED') ? new ShutDownError('unknown') : error,
      this.#host.codec,
    );
  }

  #send(client: NodeId, statement: MemberStatement, hasCapacity = true, isLocal = false): Uint8Array {
    const { id, round, status, members } = this.#host.node;
    const isMember = members.all.some((member) => member.id === id);
    const isServing = hasCapacity && isMember && !this.#isStopping && servingStatuses.includes(status);
    const bytes = encodeMemberMessage({ applied: round, stamp: this.#stamp, isServing, ...statement });
    this.#channel.send(client, bytes, isLocal && fitsInline(bytes));
    return bytes;
  }
}
