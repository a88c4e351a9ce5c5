import {
  type AppendError,
  type Attempt,
  type AttemptListener,
  OverloadedError,
  type Route,
  type RoutedAppend,
} from '@paxakos/core/contracts';
import { isAppendError, realTime } from '@paxakos/core/plugin-kit';
import { overheadBytes } from './attempt-window.ts';

/**
 * An entry of at least `bulkyBytesMin` bytes is large. It waits while the entries in flight have a total weight of `weightMax` or more. `weightOf`
 * derives an entry's weight from its size.
 */
const bulkyBytesMin = 4 * 1024;
const weightMax = 8 * 1024 * 1024;
/**
 * Once this many attempts are in flight or waiting, the gate also controls small entries that have no session ticket yet. Each small entry weighs at
 * least `weightMax / busyAttemptsMin`, so this many of them close the gate.
 */
const busyAttemptsMin = 4_096;
/**
 * At most this many later appends of a session may overtake a waiting append. The reason is that the session ticket of the waiting append expires if
 * 16,384 later appends take effect before it.
 */
const overtakingMax = 8_192;

/** A failure with one of these codes does not indicate an outage. */
const harmless: readonly string[] = ['PAXAKOS_ABORTED', 'PAXAKOS_OUT_OF_TURN'];

/** The load of the attempts that have passed the gate. */
export interface GateLoad {
  /** The number of attempts that were sent to other nodes. */
  readonly inFlight: number;
  readonly window: { readonly attempts: number };
}

/** Two limits of core's `tuning`, and the `queuedBytesMax` of this decoration. */
interface GateLimits {
  readonly queuedBytesMax: number;
  readonly openBytesMax: number;
  readonly delegatedBytesMax: number;
}

/** An append that the gate controls: a large one, or a small one under high load or behind a waiting append of its session. */
interface GatedAppend {
  readonly session: string | undefined;
  readonly append: RoutedAppend;
  readonly listener: AttemptListener;
  attempt: Attempt | undefined;
  state: 'waiting' | 'begun' | 'over';
}

/**
 * Holds back a backlog of large entries, so that urgent ones such as lock renewals do not queue behind it in the log or on the network (H113).
 *
 * An entry passes while the weight in flight is below `weightMax`, and otherwise waits in order of arrival. Lock entries and retries never wait.
 * Ordered appends never overtake a waiting append of their own session. If an attempt stalls or indicates an outage, all waiting appends are
 * released, because an append can only time out while it makes attempts.
 */
export class BulkGate implements Route {
  readonly #route: Route;
  readonly #limits: GateLimits;
  readonly #load: GateLoad;
  readonly #waiting = new Set<GatedAppend>();
  /**
   * The waiting appends, by the session of their ticket. Appends without a ticket form two groups: `undefined` for the ordered appends, and
   * `'unordered'` for the others.
   */
  readonly #waitingOf = new Map<string | undefined, Set<GatedAppend>>();
  /** The arguments (`dueOrder`) of the scheduled calls of `#advance`. They prevent duplicates, so that a batch of commits schedules only one call. */
  readonly #planned = new Set<number>();
  #weight = 0;
  /** The total size of the gated entries that are waiting or in flight. */
  #bytes = 0;
  #waitingBytes = 0;

  constructor(route: Route, limits: GateLimits, load: GateLoad) {
    this.#route = route;
    this.#limits = limits;
    this.#load = load;
  }

  /** The number and the size of the waiting appends, if this node is forwarding appends to another node; otherwise 0. */
  get forOthers(): { readonly count: number; readonly bytes: number } {
    return this.#load.inFlight > 0 ? { count: this.#waiting.size, bytes: this.#waitingBytes } : { count: 0, bytes: 0 };
  }

  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    const { attempts, entry, leadership, options, rounds, ticket, value } = append;
    const isOrdered = options?.ordered !== false;
    const session = ticket?.session ?? (isOrdered ? undefined : 'unordered');
    // Only an append that has a session ticket can expire while it waits. The other appends get their tickets after the gate.
    const earlier = ticket && this.#waitingOf.get(ticket.session);
    if (earlier !== undefined) this.#releaseSession(earlier, append.order - overtakingMax);
    // An ordered append waits behind the waiting appends of its session. No-ops and changes of members, which have no `value`, are exempt.
    const isBehind = isOrdered && this.#waitingOf.has(session) && value !== undefined;
    const isBusy = this.#load.window.attempts >= busyAttemptsMin && ticket === undefined && value !== undefined;
    if (
      (entry.bytes.length < bulkyBytesMin && !isBehind && !isBusy) ||
      isOfLock(append) ||
      attempts > 0 ||
      rounds !== undefined ||
      leadership !== 'acquire'
    )
      return this.#route.begin(append, listener);
    const { payload } = append;
    this.#checkBacklog(payload.length);
    const gated: GatedAppend = { session, append, listener, attempt: undefined, state: 'waiting' };
    this.#bytes += payload.length;
    if (this.#weight < weightMax && !isBehind) this.#begin(gated);
    else {
      this.#waiting.add(gated);
      this.#waitingBytes += payload.length;
      this.#waitingOf.getOrInsertComputed(gated.session, () => new Set()).add(gated);
    }
    return {
      cancel: (errorOf) =>
        gated.state === 'waiting' ? this.#fail(gated, errorOf('none')) : gated.attempt?.cancel(errorOf),
      drop: () => {
        this.#end(gated);
        gated.attempt?.drop();
      },
    };
  }

  /** Fails the waiting appends, because the node stops. */
  close(errorOf: () => AppendError): void {
    for (const gated of this.#waiting) this.#fail(gated, errorOf());
  }

  /**
   * Throws an `OverloadedError` if an entry of `bytes` bytes would make the backlog too large. Applies the limit of the queue that would hold the
   * backlog without this gate: the queue of delegation while appends go to another node, and otherwise the append queue of core.
   */
  #checkBacklog(bytes: number): void {
    if (this.#waiting.size === 0) return;
    const { delegatedBytesMax, openBytesMax, queuedBytesMax } = this.#limits;
    const total = this.#bytes + bytes;
    if (this.#load.inFlight > 0) {
      if (total > delegatedBytesMax) throw new OverloadedError(delegatedBytesMax);
      return;
    }
    // Without the gate, core would have proposed up to `openBytesMax`, and those bytes would not count towards its queue.
    const queued = Math.max(total - openBytesMax, 0) + (this.#waiting.size + 1) * overheadBytes;
    if (queued > queuedBytesMax) throw new OverloadedError(queuedBytesMax);
  }

  #endWait(gated: GatedAppend): void {
    if (!this.#waiting.delete(gated)) return;
    this.#waitingBytes -= gated.append.payload.length;
    const ofSession = this.#waitingOf.get(gated.session) as Set<GatedAppend>;
    ofSession.delete(gated);
    if (ofSession.size === 0) this.#waitingOf.delete(gated.session);
  }

  /** Lets an append through the gate, and begins its attempt. Throws if the attempt fails at once. */
  #begin(gated: GatedAppend): void {
    const { append, listener } = gated;
    gated.state = 'begun';
    this.#endWait(gated);
    this.#weight += weightOf(append);
    try {
      gated.attempt = this.#route.begin(append, {
        onCommit: (commit) => {
          this.#end(gated);
          listener.onCommit(commit);
        },
        onStall: (error) => {
          this.#advanceSoon(Number.POSITIVE_INFINITY);
          return listener.onStall(error);
        },
        onFailure: (error) => {
          this.#end(gated);
          listener.onFailure(error);
          if (isAppendError(error) && !harmless.includes(error.code)) this.#advanceSoon(Number.POSITIVE_INFINITY);
        },
      });
    } catch (error) {
      this.#end(gated);
      throw error;
    }
  }

  #fail(gated: GatedAppend, error: unknown): void {
    this.#end(gated);
    realTime.queueMicrotask(() => gated.listener.onFailure(error));
  }

  #end(gated: GatedAppend): void {
    if (gated.state === 'over') return;
    if (gated.state === 'begun') this.#weight -= weightOf(gated.append);
    gated.state = 'over';
    this.#endWait(gated);
    this.#bytes -= gated.append.payload.length;
    this.#advanceSoon(Number.NEGATIVE_INFINITY);
  }

  #advanceSoon(dueOrder: number): void {
    if (this.#waiting.size === 0 || this.#planned.has(dueOrder)) return;
    this.#planned.add(dueOrder);
    realTime.queueMicrotask(() => {
      this.#planned.delete(dueOrder);
      this.#advance(dueOrder);
    });
  }

  /** Begins the waiting attempts that fit below `weightMax`. Appends whose `order` is at most `dueOrder` begin even if they do not fit. */
  #advance(dueOrder: number): void {
    for (const gated of this.#waiting) {
      if (this.#weight >= weightMax && gated.append.order > dueOrder) return;
      this.#letPass(gated);
    }
  }

  /**
   * Begins the waiting appends of one session whose `order` is at most `dueOrder`, before their session tickets can expire. With each of them, the
   * oldest waiting append of any session begins too, so that a busy session does not starve the others.
   */
  #releaseSession(ofSession: ReadonlySet<GatedAppend>, dueOrder: number): void {
    for (const gated of ofSession) {
      if (gated.append.order > dueOrder) return;
      const [oldest = gated] = this.#waiting;
      this.#letPass(oldest);
      if (gated.state === 'waiting') this.#letPass(gated);
    }
  }

  #letPass(gated: GatedAppend): void {
    try {
      this.#begin(gated);
    } catch (error) {
      this.#fail(gated, error);
    }
  }
}

/**
 * Returns true if the append carries an entry of a lock. Only the entry's type shows that: on a member, lock entries have no session of their own
 * that distinguishes them from the application's entries.
 */
const isOfLock = ({ value }: RoutedAppend): boolean => String(value?.type).startsWith('lease/');

/**
 * Returns the bytes that an entry counts towards `weightMax`. The weight depends on how the entry travels. A small entry is sent in order with other
 * messages, which cannot overtake it, so it counts four times its size. A larger entry is sent as a block, which the peer fetches separately. A peer
 * fetches only 32 blocks at once, so a block counts at least 1/16 of the limit. A huge entry counts at most a quarter of the limit, so that other
 * entries can pass.
 */
function weightOf({ payload: { length } }: RoutedAppend): number {
  return Math.min(Math.max(4 * length, weightMax / busyAttemptsMin), Math.max(length, weightMax / 16), weightMax / 4);
}
