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

/** Entries of at least `bulkyBytesMin` wait while this weight of them is under way. */
const bulkyBytesMin = 4 * 1024;
const weightMax = 8 * 1024 * 1024;
/** Small entries wait too, once this many attempts are under way. As many again fill `weightMax`. */
const crowdMin = 4_096;
/** A ticket expires if 16,384 later ones take effect before it, so only this many appends overtake one that waits. */
const overtakingMax = 8_192;

/** An attempt that fails with one of these codes shows no outage. */
const harmless: readonly string[] = ['PAXAKOS_ABORTED', 'PAXAKOS_OUT_OF_TURN'];

/** What the attempts that have passed the gate are doing. */
export interface GateLoad {
  /** The number of those at other nodes. */
  readonly inFlight: number;
  readonly window: { readonly attempts: number };
}

/** Two limits of core's `tuning`, and the `queuedBytesMax` of this decoration. */
interface GateLimits {
  readonly queuedBytesMax: number;
  readonly openBytesMax: number;
  readonly delegatedBytesMax: number;
}

/** A large entry, or a small one in a crowd or behind another one of its session. */
interface Bulky {
  readonly session: string | undefined;
  readonly append: RoutedAppend;
  readonly listener: AttemptListener;
  attempt: Attempt | undefined;
  state: 'waiting' | 'begun' | 'over';
}

/**
 * Keeps a backlog of entries out of the log and off the links, where a renewal could not overtake it (H113). In an outage, the
 * backlog goes on at once, because only an attempt can fail in time.
 */
export class BulkGate implements Route {
  readonly #route: Route;
  readonly #limits: GateLimits;
  readonly #load: GateLoad;
  readonly #waiting = new Set<Bulky>();
  /** The waiting appends of each session. Without a ticket, the ordered appends count as one session, and so do the others. */
  readonly #waitingOf = new Map<string | undefined, Set<Bulky>>();
  /** The arguments of the calls of `#advance` that are due. A batch of commits needs only one. */
  readonly #planned = new Set<number>();
  #weight = 0;
  /** The size of the bulky entries that wait or are under way. */
  #bytes = 0;
  #waitingBytes = 0;

  constructor(route: Route, limits: GateLimits, load: GateLoad) {
    this.#route = route;
    this.#limits = limits;
    this.#load = load;
  }

  /** The appends that wait here for another node. */
  get forOthers(): { readonly count: number; readonly bytes: number } {
    return this.#load.inFlight > 0 ? { count: this.#waiting.size, bytes: this.#waitingBytes } : { count: 0, bytes: 0 };
  }

  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    const { attempts, entry, leadership, options, rounds, ticket, value } = append;
    const isOrdered = options?.ordered !== false;
    const session = ticket?.session ?? (isOrdered ? undefined : 'unordered');
    // An append without a ticket gets one only after the gate.
    const earlier = ticket && this.#waitingOf.get(ticket.session);
    if (earlier !== undefined) this.#hurry(earlier, append.order - overtakingMax);
    // The entries of one caller keep their order. No-ops and changes of members have no value.
    const isBehind = isOrdered && this.#waitingOf.has(session) && value !== undefined;
    const isInCrowd = this.#load.window.attempts >= crowdMin && ticket === undefined && value !== undefined;
    if (
      (entry.bytes.length < bulkyBytesMin && !isBehind && !isInCrowd) ||
      isOfLock(append) ||
      attempts > 0 ||
      rounds !== undefined ||
      leadership !== 'acquire'
    )
      return this.#route.begin(append, listener);
    const { payload } = append;
    this.#checkRoom(payload.length);
    const bulky: Bulky = { session, append, listener, attempt: undefined, state: 'waiting' };
    this.#bytes += payload.length;
    if (this.#weight < weightMax && !isBehind) this.#begin(bulky);
    else {
      this.#waiting.add(bulky);
      this.#waitingBytes += payload.length;
      this.#waitingOf.set(bulky.session, (this.#waitingOf.get(bulky.session) ?? new Set<Bulky>()).add(bulky));
    }
    return {
      cancel: (errorOf) =>
        bulky.state === 'waiting' ? this.#fail(bulky, errorOf('none')) : bulky.attempt?.cancel(errorOf),
      drop: () => {
        this.#end(bulky);
        bulky.attempt?.drop();
      },
    };
  }

  /** Fails the waiting appends, because the node stops. */
  close(errorOf: () => AppendError): void {
    for (const bulky of this.#waiting) this.#fail(bulky, errorOf());
  }

  /** Applies the limit of the queue in which the backlog would otherwise wait, and counts as that queue does. */
  #checkRoom(bytes: number): void {
    if (this.#waiting.size === 0) return;
    const { delegatedBytesMax, openBytesMax, queuedBytesMax } = this.#limits;
    const total = this.#bytes + bytes;
    if (this.#load.inFlight > 0) {
      if (total > delegatedBytesMax) throw new OverloadedError(delegatedBytesMax);
      return;
    }
    // Core would have proposed up to `openBytesMax` of the payload, which then takes no room in its queue.
    const queued = Math.max(total - openBytesMax, 0) + (this.#waiting.size + 1) * overheadBytes;
    if (queued > queuedBytesMax) throw new OverloadedError(queuedBytesMax);
  }

  #endWait(bulky: Bulky): void {
    if (!this.#waiting.delete(bulky)) return;
    this.#waitingBytes -= bulky.append.payload.length;
    const ofSession = this.#waitingOf.get(bulky.session) as Set<Bulky>;
    ofSession.delete(bulky);
    if (ofSession.size === 0) this.#waitingOf.delete(bulky.session);
  }

  /** Throws if the attempt fails at once. */
  #begin(bulky: Bulky): void {
    const { append, listener } = bulky;
    bulky.state = 'begun';
    this.#endWait(bulky);
    this.#weight += weightOf(append);
    try {
      bulky.attempt = this.#route.begin(append, {
        onCommit: (commit) => {
          this.#end(bulky);
          listener.onCommit(commit);
        },
        onStall: (error) => {
          this.#advanceSoon(Number.POSITIVE_INFINITY);
          return listener.onStall(error);
        },
        onFailure: (error) => {
          this.#end(bulky);
          listener.onFailure(error);
          if (isAppendError(error) && !harmless.includes(error.code)) this.#advanceSoon(Number.POSITIVE_INFINITY);
        },
      });
    } catch (error) {
      this.#end(bulky);
      throw error;
    }
  }

  #fail(bulky: Bulky, error: unknown): void {
    this.#end(bulky);
    realTime.queueMicrotask(() => bulky.listener.onFailure(error));
  }

  #end(bulky: Bulky): void {
    if (bulky.state === 'over') return;
    if (bulky.state === 'begun') this.#weight -= weightOf(bulky.append);
    bulky.state = 'over';
    this.#endWait(bulky);
    this.#bytes -= bulky.append.payload.length;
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

  /** Begins the attempts that have room, and those of the appends up to `dueOrder`. */
  #advance(dueOrder: number): void {
    for (const bulky of this.#waiting) {
      if (this.#weight >= weightMax && bulky.append.order > dueOrder) return;
      this.#letPass(bulky);
    }
  }

  /** Begins the attempts of one session up to `dueOrder`. Each takes the oldest append along, or busy sessions would starve the others. */
  #hurry(ofSession: ReadonlySet<Bulky>, dueOrder: number): void {
    for (const bulky of ofSession) {
      if (bulky.append.order > dueOrder) return;
      const [oldest = bulky] = this.#waiting;
      this.#letPass(oldest);
      if (bulky.state === 'waiting') this.#letPass(bulky);
    }
  }

  #letPass(bulky: Bulky): void {
    try {
      this.#begin(bulky);
    } catch (error) {
      this.#fail(bulky, error);
    }
  }
}

/** The entries of a member's locks have no session that tells them from the application's. */
const isOfLock = ({ value }: RoutedAppend): boolean => String(value?.type).startsWith('lease/');

/**
 * An entry below the size of a block counts four times, because nothing overtakes it on a link. At most 16 blocks are under way, which is
 * half of what a peer fetches at once. A huge one leaves room for others.
 */
function weightOf({ payload: { length } }: RoutedAppend): number {
  return Math.min(Math.max(4 * length, weightMax / crowdMin), Math.max(length, weightMax / 16), weightMax / 4);
}
