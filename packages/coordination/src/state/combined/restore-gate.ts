import {
  AbortedError,
  type AnyLogEntry,
  type AppendError,
  type AppendOptions,
  isPaxakosError,
  NoQuorumError,
  ShutDownError,
  UnfoundedError,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { randomId, TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import type { RaiseEntry } from './combined-state.ts';
import { combinedState, currentState } from './coordinated.ts';

/**
 * The intervals between attempts to raise the tokens and versions after a restore, in milliseconds. `hurriedMs` applies while changes wait for
 * that, and `calmMs` otherwise.
 */
const hurriedMs = 50;
const calmMs = 2_000;
/** A change to locks or maps waits at most this many milliseconds for the `RestoreGate` to open, and then fails. */
const waitMsMax = 30_000;

/** The gate of each node, which its locks and its maps share. `members` is the same object in all layers of a node. */
const gates = new WeakMap<object, RestoreGate>();

/** Returns true if the raise with this name took place in this cluster. */
export const isRaisedIn = (raisedIn: string | undefined, cluster: string | undefined): boolean =>
  cluster !== undefined && raisedIn?.startsWith(cluster) === true;

/** Returns a name for the last time that this cluster may have lost writes, by a forced vote or a start on a copy; `undefined` if it never has. */
export function lastLossIn(state: unknown, cluster: string): string | undefined {
  const { raisedIn } = combinedState(state);
  return raisedIn?.startsWith(`${cluster}/`) ? raisedIn.slice(cluster.length + 1) : undefined;
}

/** Returns the gate of a node. The first call must happen during an `install`. */
export function restoreGateOf(host: InternalHost): RestoreGate {
  return gates.getOrInsertComputed(host.node.members, () => new RestoreGate(host));
}

/**
 * Returns a host whose appends wait until a restored cluster has raised its tokens and versions (see `RestoreGate`), for a decoration that appends
 * by itself. `finish` returns the entry for the log.
 */
export function gatedHost<Host extends InternalHost>(
  host: Host,
  finish: (entry: AnyLogEntry) => AnyLogEntry = (entry) => entry,
): Host {
  const gate = restoreGateOf(host);
  const append = (entry: AnyLogEntry, options?: AppendOptions): Promise<unknown> =>
    // Renewals bypass the gate: they issue no token, and a lock would expire while its renewal waits.
    gate.isOpen || entry.type === 'lease/extend'
      ? host.node.append(finish(entry), options)
      : gate.opened(options?.signal).then(() => host.node.append(finish(entry), options));
  return replacing(host, 'node', replacing(host.node, 'append', append));
}

/** Returns a view of an object in which one property differs. */
export function replacing<Target extends object>(target: Target, replaced: string, replacement: unknown): Target {
  return new Proxy(target, {
    get: (_, name): unknown => {
      const value: unknown = name === replaced ? replacement : Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/**
 * A cluster that has lost writes could repeat the fencing tokens and versions that they had. That happens after a restore from a backup, after a forced
 * vote, and if a sole member starts on a copy. This gate appends an entry
 * that raises both, and holds back changes to locks and maps until that entry is applied. In any other cluster, it is open.
 */
export class RestoreGate {
  readonly #host: InternalHost;
  readonly #waiting = new Set<(error?: AppendError) => void>();
  #isOpen = false;
  /** The number of raises that this node is appending for another cause than a restore. */
  #repairs = 0;

  constructor(host: InternalHost) {
    this.#host = host;
    whenAborted(host.signal, () => {
      for (const end of this.#waiting) end(new ShutDownError('none'));
    });
    host.poll(() => this.#step());
    host.onLostWrites((append) => this.#repair(append));
  }

  async #repair(append: (entry: AnyLogEntry) => Promise<void>): Promise<void> {
    this.#isOpen = false;
    this.#repairs += 1;
    // The state ignores a raise with the same name as the last one.
    await append(this.#entryOf(`${this.#host.node.clusterId}/${randomId(this.#host.random)}`));
    this.#repairs -= 1;
    this.#host.poll(() => this.#step());
  }

  get isOpen(): boolean {
    if (this.#isOpen) return true;
    if (this.#repairs > 0) return false;
    const { clusterId, round } = this.#host.node;
    // Until the cluster is founded, the gate is closed only on a node that starts from a backup. Only such a node has a round above 0 by then.
    if (clusterId === undefined) return round === 0;
    this.#isOpen = this.#waiting.size === 0 && this.#isDone;
    return this.#isOpen;
  }

  get #isDone(): boolean {
    const { node, restoredRound } = this.#host;
    return restoredRound === undefined || isRaisedIn(currentState(this.#host)?.raisedIn, node.clusterId);
  }

  /** Resolves once the gate is open. Rejects with an `AppendError` whose effect is `'none'`. */
  opened(signal: AbortSignal | undefined): Promise<void> {
    if (this.isOpen) return Promise.resolve();
    if (this.#host.signal.aborted) return Promise.reject(new ShutDownError('none'));
    if (signal?.aborted) return Promise.reject(new AbortedError('none', signal.reason));
    return new Promise((resolve, reject) => {
      const end = (error?: AppendError): void => {
        this.#waiting.delete(end);
        cancel();
        unwatch();
        if (error === undefined) resolve();
        else reject(error);
      };
      const { cancel } = new TimeLimit(this.#host.clock, waitMsMax, () => end(this.#timeout()));
      const unwatch = whenAborted(signal, () => end(new AbortedError('none', signal?.reason)));
      this.#waiting.add(end);
    });
  }

  #timeout(): AppendError {
    const { clusterId, waitingFor } = this.#host.node;
    if (clusterId === undefined) return new UnfoundedError(waitingFor);
    const error = new NoQuorumError('none', { abstentions: [], rejections: [], discards: [], communicationErrors: [] });
    error.message =
      'the cluster may have lost writes, and could not raise its tokens and versions within 30 s: check that a majority is running';
    return error;
  }

  #open(): void {
    this.#isOpen = true;
    for (const end of this.#waiting) end();
  }

  /** Returns the time until the next attempt, or `undefined` if none is needed. */
  async #step(): Promise<number | undefined> {
    const { node } = this.#host;
    if (node.clusterId === undefined) return this.#waiting.size > 0 || node.round > 0 ? hurriedMs : calmMs;
    try {
      if (!this.#isDone) await this.#raise(node.clusterId);
    } catch (error) {
      if (!isPaxakosError(error)) throw error;
    }
    if (this.#repairs > 0) return undefined;
    if (this.#isDone) {
      this.#open();
      return undefined;
    }
    return hurriedMs;
  }

  async #raise(cluster: string): Promise<void> {
    const { node } = this.#host;
    const raisedIn = await node.read((state) => combinedState(state).raisedIn, { consistency: 'linearizable' });
    if (isRaisedIn(raisedIn, cluster)) return;
    const commit = await node.append(this.#entryOf(cluster));
    await commit.applied();
  }

  #entryOf(cluster: string): AnyLogEntry {
    const { clock, random } = this.#host;
    // Base the new numbers on the wall clock, so that a second restore from the same backup gets higher tokens and versions than the first one.
    const atLeast = Math.floor(clock.wallNow?.() ?? 0) * 1_000;
    const entry: RaiseEntry = { id: randomId(random), type: 'coordination/raise', version: 2, cluster, atLeast };
    return entry as AnyLogEntry;
  }
}
