import type { Client, ClientEvent, ClientProblem } from '@paxakos/client';
import { AbortedError, InvalidError, isPaxakosError, systemClock, TransportError } from '@paxakos/core';
import { realTime, whenAborted } from '@paxakos/core/plugin-kit';
import { ClusterReplacedError } from '@paxakos/errors';
import { ProblemLog } from '@paxakos/logging/internal';
import { isShortage, type LifeSocket, openLifeSocket } from '@paxakos/storage-fs/internal';
import { tcpTransport } from '@paxakos/transport-tcp';
import { connect } from '../client/connect.ts';
import { FeedClient } from './cache/feed-client.ts';
import { hasSyncSockets } from './cache/feed-socket.ts';
import { HostWatch } from './folder/host-watch.ts';
import { MemberAddress } from './folder/member-address.ts';
import { folderOf, makeFolder, type Notice, noticeIn } from './folder/replicas-folder.ts';
import { Candidacy, type Candidate } from './hosting/candidacy.ts';
import { hasMadeWay } from './hosting/failure-policy.ts';
import type { Stage, StandbyState } from './hosting/standby-terms.ts';
import { isReplica, newReplicaId } from './machine-bus.ts';
import type { ReplicaParts } from './replica-options.ts';

/** A process that cannot host waits this many milliseconds for the first host of a directory, as a client waits for a member. */
const firstHostMs = 30_000;
const pollMs = 100;

/**
 * The internals of one replica: a client of the member in a directory, and a candidate for hosting that member.
 *
 * `start` first joins the process's `Candidacy`, or with `canHost: false` waits for a host's notice. It then connects the client to the
 * member's Unix socket. All calls go through that client, even if this process is the host. To stop, stop the client, and then call
 * `close`.
 */
export class ReplicaRun implements Candidate {
  isStopping = false;
  readonly log: ProblemLog;
  readonly watch: HostWatch;
  readonly #parts: ReplicaParts;
  /** Aborts the start if the member fails, or if a signal of the caller is aborted. */
  readonly #ending = new AbortController();
  #failClient: (error: Error) => void = () => {};
  #onSettled: () => void = () => {};
  #candidacy: Candidacy | undefined;
  #socket: MemberAddress | undefined;
  #life: LifeSocket | undefined;
  readonly #feeds: FeedClient | undefined;

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
    this.log = new ProblemLog(parts.client.logger, systemClock, String(parts.member.id));
    this.#feeds = parts.readCache && hasSyncSockets ? new FeedClient(parts.directory) : undefined;
    this.watch = new HostWatch(parts.directory, () => this.#candidacy?.standby.state);
  }

  get isHost(): boolean {
    return this.#candidacy?.isHost(this) ?? false;
  }

  get canHost(): boolean {
    return !['unfit', 'failed', undefined].includes(this.#candidacy?.standby.state.name);
  }

  /** The health problems to add to those that the client reports. */
  get problems(): readonly ClientProblem[] {
    const state = this.#candidacy?.standby.state;
    if (state?.name !== 'unfit') return [];
    const remedy = 'replace this process while another process can still host the member';
    return [{ code: 'unfit', message: `this process cannot host the member: ${state.error.message}`, remedy }];
  }

  /** Resolves to the client once the member serves it. Leaves nothing open if that fails. */
  async start(signals: readonly (AbortSignal | undefined)[]): Promise<Client> {
    const { signal } = this.#ending;
    const unwatches = signals.map((given) => {
      const abort = (): void => this.#ending.abort(new AbortedError('none', given?.reason, undefined, 'a member'));
      if (given?.aborted) abort();
      return whenAborted(given, abort);
    });
    try {
      signal.throwIfAborted();
      const names = this.#parts.canHost ? await this.#joinCandidacy() : await this.#firstNotice();
      signal.throwIfAborted();
      this.#socket = await MemberAddress.of(this.#parts.directory);
      if (this.#freesOnDeath) await this.#openLife();
      return await this.#connect(this.#socket, names);
    } catch (error) {
      await this.close().catch(() => {});
      throw signal.aborted ? signal.reason : error;
    } finally {
      for (const unwatch of unwatches) unwatch();
    }
  }

  /** Stops the member if this process hosts it. Stop the client first, which may need the member to hand its locks over. */
  async close(): Promise<void> {
    this.#feeds?.close();
    await Promise.all([this.#socket?.release(), this.#life?.close(), this.#candidacy?.leave(this)]);
  }

  onState(state: StandbyState): void {
    if (state.name === 'failed') return this.#fail(state.error);
    void this.watch.refresh();
    // Load the client while the member's thread loads its own code. If that fails, `connect` reports the error.
    if (state.name === 'loading')
      void Promise.allSettled([import('@paxakos/client'), import('@paxakos/coordination/internal')]);
    const err = 'error' in state ? state.error : undefined;
    if (err === undefined) return;
    if (state.name === 'heir') this.watch.lastError = err;
    if (state.name === 'unfit')
      return this.log.always('warn', `this process leaves the member to another one: ${err.message}`, {
        code: 'unfit',
        err,
      });
    const activity = hasMadeWay(err) ? 'makes way for a new one' : 'cannot take the member over, and will try again';
    const line = `this process ${activity}: ${err.message}`;
    this.log.limited('warn', line, { code: 'takeover', err });
  }

  onStage(stage: Stage): void {
    if (stage !== 'checking') this.#onSettled();
  }

  isVacant(): Promise<boolean> {
    return this.watch.isVacant();
  }

  #fail(error: Error): void {
    this.#ending.abort(error);
    this.#failClient(error);
  }

  /** Resolves once the member runs or waits for the directory, in this process or in an heir with the same options. */
  async #joinCandidacy(): Promise<Notice> {
    const { directory, member, moduleUrl } = this.#parts;
    await new Promise<void>((resolve) => {
      this.#onSettled = resolve;
      whenAborted(this.#ending.signal, resolve);
      this.#candidacy = Candidacy.join({ directory, member, moduleUrl }, this);
    });
    await this.#candidacy?.card.refresh();
    return member;
  }

  async #firstNotice(): Promise<Notice> {
    const { directory } = this.#parts;
    for (let waitedMs = 0; waitedMs < firstHostMs; waitedMs += pollMs) {
      this.#ending.signal.throwIfAborted();
      const notice = await noticeIn(directory).catch((error: unknown) => {
        if (isShortage(error)) throw error;
        throw new InvalidError('storage', directory, 'another user hosts its member; run this program as that user');
      });
      if (notice !== undefined) return notice;
      if (waitedMs === firstHostMs / 10) this.log.always('warn', this.#noHost(), { code: 'noAnswer' });
      await new Promise<void>((resolve) => realTime.setTimeout(resolve, pollMs));
    }
    throw new TransportError(this.#noHost());
  }

  #noHost(): string {
    return `no process has hosted a member in ${this.#parts.directory}: check the path, or start one without canHost: false`;
  }

  get #freesOnDeath(): boolean {
    return this.#parts.client.locks?.freeOnDeath === true;
  }

  async #openLife(): Promise<void> {
    const { directory } = this.#parts;
    let cause = 'that needs Unix sockets, and a file system that records when a file was created';
    try {
      await makeFolder(directory);
      this.#life = await openLifeSocket(folderOf(directory));
    } catch (error) {
      cause = (error as Error).message;
    }
    if (this.#life !== undefined) return;
    const line = `locks.freeOnDeath has no effect, because ${directory} cannot prove the death of this process: ${cause}`;
    this.log.always('warn', line, { code: 'freeOnDeath' });
  }

  async #connect(socket: MemberAddress, { id, cluster }: Notice): Promise<Client> {
    const { watch } = this;
    const { client } = this.#parts;
    const localMember = {
      lifeMark: this.#life?.name,
      // `close` then leaves the socket open, so that the exit of this process frees those locks. The host deletes the file.
      onLocksLeft: (): void => {
        this.#life = undefined;
      },
      currentFeed: this.#feeds?.current,
      explain: this.#explain.bind(this),
      onFailure: (fail: (error: Error) => void): void => {
        this.#failClient = fail;
      },
    };
    if (client.onEvent !== undefined && typeof client.onEvent !== 'function')
      throw new InvalidError('onEvent', client.onEvent, 'pass a function');
    for (;;) {
      await watch.refresh();
      const wasStarting = watch.isStarting;
      // Assume that the client is connected. The transport reports a successful connection only if an earlier attempt has failed.
      watch.isConnected = true;
      try {
        const connected = await connect({
          ...(cluster !== undefined && { cluster }),
          ...client,
          id: newReplicaId(id),
          members: [id],
          transport: tcpTransport({ addressOf: (node) => (isReplica(node) ? undefined : socket.address) }),
          localMember,
          signal: this.#ending.signal,
          onEvent: (event, own) => {
            this.#onEvent(event);
            return client.onEvent?.(event, own);
          },
        });
        this.#candidacy?.standby.feed({ type: 'connected' });
        // The host has checked whether this process can read the log before it answered. Refreshing the card reads the result of that check.
        await Promise.all([watch.refresh(), this.#candidacy?.card.refresh(), this.#feeds?.open()]);
        return connected;
      } catch (error) {
        if (!isPaxakosError(error, 'PAXAKOS_TRANSPORT') || this.#ending.signal.aborted) throw error;
        await watch.refresh();
        // Retry while the member is reachable or starting: the other founders may start much later, and a long log takes time to read.
        if (!watch.isConnected && !wasStarting && !watch.isStarting) throw error;
      }
    }
  }

  #explain(problem: ClientProblem): ClientProblem {
    // The member belongs to another cluster, and a replica has no other member to try, so fail. Defer that to a microtask, because the
    // client is in the middle of a state change.
    if (problem.code === 'otherCluster')
      queueMicrotask(() => this.#fail(new TransportError(`${problem.message}: ${problem.remedy}`)));
    return this.watch.explain(problem);
  }

  #onEvent(event: ClientEvent): void {
    // Fail instead of moving to the new cluster, whose fencing tokens may be lower.
    if (event.type === 'clusterChange') this.#fail(new ClusterReplacedError(event.from, event.to, false));
    if (event.type === 'failure') this.close().catch(() => {});
    if (event.type === 'statusChange' || event.type === 'trouble') void this.#socket?.repair();
    if (event.type !== 'trouble' || !['reconnected', 'disconnected'].includes(event.trouble.type)) return;
    this.watch.isConnected = event.trouble.type === 'reconnected';
    if (this.watch.isConnected) this.watch.lastError = undefined;
    if (this.watch.isConnected) void this.#feeds?.open();
    void this.watch.refresh();
  }
}
