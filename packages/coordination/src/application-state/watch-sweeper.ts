import type { DecorationProblem, DueTimer, RoundNum } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import type { QueryWait } from '@paxakos/link';
import { digestOf } from '../state/combined/bytes-digest.ts';
import { CombinedState } from '../state/combined/combined-state.ts';
import type { QueryAnswer } from './query-messages.ts';
import { WorkTimes } from './work-times.ts';

/** The number of different pairs of a query and an argument that may wait on one member. A further watch fails. */
const groupsMax = 10_000;
/** A sweep runs queries for about this many milliseconds. It then pauses `pauseFactor` times as long, and at least `pauseMsMin`. */
const sliceMs = 4;
const pauseFactor = 4;
const pauseMsMin = 10;
/** The maximum size of the results that are kept until their watches fetch them. Beyond it, a query runs again when its watch fetches the result. */
const keptBytesMax = 16 * 1024 * 1024;

const watchesFull: DecorationProblem = {
  code: 'watchesFull',
  message: 'this member has 10,000 different watches of queries, and refuses further ones',
  remedy: 'end some, or combine them',
  isTolerated: true,
};

/** A watch that waits until the result of its query changes. `last` is the digest of the result that the watch already has. */
interface Waiter {
  readonly last: string;
  readonly wait: QueryWait;
  /**
   * The round at which the watch began to wait. Results of earlier rounds are ignored; they occur while a node rebuilds a state that it has
   * discarded.
   */
  since: RoundNum;
  /** True if the query was run again, and its result differs from `last`. */
  hasNews: boolean;
}

interface Result {
  readonly answer: QueryAnswer;
  readonly digest: string | undefined;
  readonly bytes: number;
}

/** The watches with the same query and argument, which share each run of that query. */
interface Group {
  readonly key: string;
  readonly run: (state: unknown) => QueryAnswer;
  readonly waiters: Set<Waiter>;
}

/**
 * Reruns the queries of waiting watches after the state has changed.
 *
 * Applying an entry only sets a flag. A timer then runs the due queries in round robin, in short time slices that use at most a fifth of the
 * member's time. So more watches make results arrive later, but do not slow appends down further.
 */
export class WatchSweeper {
  readonly #host: InternalHost;
  readonly #groups = new Map<string, Group>();
  /** The groups whose query must run, in the order in which they became due. */
  readonly #due = new Set<Group>();
  /**
   * The keys of the groups whose watches have just received a result, and will probably ask again. Such a group is admitted even above `groupsMax`,
   * because new watches may have filled the limit meanwhile (H113).
   */
  readonly #away = new Set<string>();
  /**
   * Cached results, cleared whenever the state changes. An older result must not be sent, because a client shares an answer among watches that may
   * have seen later states.
   */
  readonly #kept = new Map<Group, Result>();
  #keptBytes = 0;
  readonly #timer: DueTimer;
  readonly #workTimes = new WorkTimes();
  #isChanged = false;
  #pausedUntil = Number.NEGATIVE_INFINITY;
  #unlisten: (() => void) | undefined;
  #isOfCoordination: (type: string) => boolean = () => false;

  constructor(host: InternalHost) {
    this.#host = host;
    host.problems?.add(() => (this.#groups.size >= groupsMax ? watchesFull : undefined));
    for (const type of ['install', 'eject'] as const) host.onEvent(type, () => this.#forgetResults());
    this.#timer = host.dueTimer(
      () => (this.#isChanged || this.#due.size > 0 ? this.#pausedUntil : Number.POSITIVE_INFINITY),
      () => this.#sweep(),
    );
  }

  /** Returns the function with which the `QueryRunner` looks for the next result of a watch. `key` identifies the query and its argument. */
  lookFor(key: string, run: Group['run'], last: string, wait: QueryWait): (state: unknown) => QueryAnswer | undefined {
    const waiter: Waiter = { last, wait, since: 0, hasNews: false };
    wait.onEnd(() => this.#leave(key, waiter));
    return (state) => {
      if (waiter.hasNews) {
        const group = this.#groups.get(key) as Group;
        const result = this.#kept.get(group) ?? this.#keep(group, resultOf(group, state));
        waiter.hasNews = isNews(waiter, result, this.#host.node.round);
        return waiter.hasNews ? result.answer : undefined;
      }
      if (!this.#groups.has(key) && !this.#admits(key)) {
        const problem = `cannot be watched, because the member has ${groupsMax} different watches: end some, or combine them`;
        return { type: 'failure', reason: 'limit', problem };
      }
      const group = this.#groups.getOrInsertComputed(key, () => ({ key, run, waiters: new Set() }));
      waiter.since = this.#host.node.round;
      group.waiters.add(waiter);
      this.#due.add(group);
      this.#unlisten ??= this.#host.node.on('apply', ({ entry }) => this.#onApply(entry?.type));
      this.#timer.arm();
      return undefined;
    };
  }

  #admits(key: string): boolean {
    const isBack = this.#away.size > 0 && this.#away.delete(shortened(key));
    return this.#groups.size < (isBack ? 2 * groupsMax : groupsMax);
  }

  #leave(key: string, waiter: Waiter): void {
    const group = this.#groups.get(key);
    if (!group?.waiters.delete(waiter) || group.waiters.size > 0) return;
    this.#groups.delete(key);
    if (waiter.hasNews && this.#away.add(shortened(key)).size > 2 * groupsMax)
      this.#away.delete(this.#away.values().next().value as string);
    this.#due.delete(group);
    this.#keptBytes -= this.#kept.get(group)?.bytes ?? 0;
    this.#kept.delete(group);
    if (this.#groups.size > 0) return;
    this.#unlisten?.();
    this.#unlisten = undefined;
  }

  #onApply(type: string | undefined): void {
    if (type === undefined || this.#isOfCoordination(type)) return;
    if (this.#kept.size > 0) this.#forgetResults();
    if (this.#isChanged) return;
    this.#isChanged = true;
    this.#timer.arm();
  }

  #keep(group: Group, result: Result): Result {
    if (this.#kept.has(group) || this.#keptBytes + result.bytes > keptBytesMax) return result;
    this.#kept.set(group, result);
    this.#keptBytes += result.bytes;
    return result;
  }

  #forgetResults(): void {
    this.#kept.clear();
    this.#keptBytes = 0;
  }

  #offer(group: Group, state: unknown, round: RoundNum): void {
    let result = this.#kept.get(group);
    for (const waiter of group.waiters) {
      if (waiter.hasNews) continue;
      result ??= resultOf(group, state);
      if (!isNews(waiter, result, round)) continue;
      this.#keep(group, result);
      waiter.hasNews = true;
      waiter.wait.wake();
    }
  }

  #sweep(): void {
    const { clock, node } = this.#host;
    const startedAt = clock.now();
    if (this.#isChanged) for (const group of this.#groups.values()) this.#due.add(group);
    this.#isChanged = false;
    let lastKey = '';
    const slice = (state: unknown, round: RoundNum): void => {
      if (state instanceof CombinedState) this.#isOfCoordination = (type) => state.coordinates(type);
      for (const group of this.#due) {
        this.#due.delete(group);
        lastKey = group.key;
        this.#offer(group, state, round);
        if (clock.now() >= startedAt + sliceMs) return;
      }
    };
    // Without a state, nothing is due. The `QueryRunner` lets each watch look again once there is one.
    node.read(slice, { consistency: 'stale' }).catch(() => this.#due.clear());
    // Count the time of this slice as that of the last query that ran. If a query is slow, it uses up the slice, and so is always the last one.
    const workMs = this.#workTimes.counted(clock.now() - startedAt, shortened(lastKey));
    this.#pausedUntil = clock.now() + Math.max(workMs * pauseFactor, pauseMsMin);
  }
}

const shortened = (key: string): string => (key.length <= 128 ? key : digestOf(new TextEncoder().encode(key)));

function resultOf({ run }: Group, state: unknown): Result {
  const answer = run(state);
  if (answer.type !== 'result') return { answer, digest: undefined, bytes: 0 };
  return { answer, digest: digestOf(answer.value), bytes: answer.value?.length ?? 0 };
}

const isNews = (waiter: Waiter, { digest }: Result, round: RoundNum): boolean =>
  !(waiter.last === digest || round < waiter.since);
