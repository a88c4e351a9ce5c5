import { type MemberContext, mapOutlineIn, type RecipeData, reservedNames } from '@paxakos/coordination';
import { DueQueue, pause } from '@paxakos/core/plugin-kit';
import { isPaused, isRecord } from '../record/schedule-record.ts';
import { overdueFrom, untakenFrom } from './schedule-status.ts';

/** What one schedule adds to the totals. */
interface Share {
  readonly name: string;
  readonly missed: number;
  readonly failed: number;
  readonly paused: number;
  readonly overdueFrom: number;
  readonly untakenFrom: number;
  /** The lanes of its runs. */
  readonly lanes: readonly number[];
}

/** The first load lets other work run after this many keys. */
const sliceKeys = 256;

/** The schedules for which a time has passed. */
class LateShares {
  readonly #from: 'overdueFrom' | 'untakenFrom';
  readonly #late = new Set<Share>();
  readonly #due: DueQueue<Share>;
  #checkedAt = Number.NEGATIVE_INFINITY;

  constructor(from: 'overdueFrom' | 'untakenFrom', isCurrent: (share: Share) => boolean) {
    this.#from = from;
    this.#due = new DueQueue(isCurrent);
  }

  add(share: Share): void {
    if (Number.isFinite(share[this.#from])) this.#due.add(share[this.#from], share);
  }

  delete(share: Share): void {
    this.#late.delete(share);
  }

  at(now: number): ReadonlySet<Share> {
    // The wall clock may have stepped back.
    for (const share of now < this.#checkedAt ? this.#late : [])
      if (now < share[this.#from] && this.#late.delete(share)) this.add(share);
    this.#checkedAt = now;
    for (let share = this.#due.take(now); share !== undefined; share = this.#due.take(now)) this.#late.add(share);
    return this.#late;
  }
}

/** The sums over all schedules. A change of one record costs the same with any number of them. */
class Totals {
  missed = 0;
  failed = 0;
  paused = 0;
  isLoaded = false;
  /** By key. A trigger, and a record that this release cannot read, have no share. */
  readonly #shares = new Map<string, Share | undefined>();
  readonly #isCurrent = (share: Share): boolean => this.#shares.get(`${share.name}\n`) === share;
  readonly #overdue = new LateShares('overdueFrom', this.#isCurrent);
  readonly #untaken = new LateShares('untakenFrom', this.#isCurrent);

  get keyCount(): number {
    return this.#shares.size;
  }

  set(key: string, value: unknown): void {
    const former = this.#shares.get(key);
    if (former !== undefined) {
      this.#add(former, -1);
      this.#overdue.delete(former);
      this.#untaken.delete(former);
    }
    const share = shareOf(key, value);
    if (value === undefined) this.#shares.delete(key);
    else this.#shares.set(key, share);
    if (share === undefined) return;
    this.#add(share, 1);
    this.#overdue.add(share);
    this.#untaken.add(share);
  }

  overdueAt(now: number): ReadonlySet<Share> {
    return this.#overdue.at(now);
  }

  /** Returns the schedules that lack a process at this time, unless one holds the lock of a lane. */
  untakenAt(now: number): ReadonlySet<Share> {
    return this.#untaken.at(now);
  }

  #add({ failed, missed, paused }: Share, sign: 1 | -1): void {
    this.missed += sign * missed;
    this.failed += sign * failed;
    this.paused += sign * paused;
  }
}

function shareOf(key: string, record: unknown): Share | undefined {
  if (!key.endsWith('\n') || !isRecord(record)) return undefined;
  const { failed, missed } = record.counts;
  return {
    name: key.slice(0, -1),
    failed,
    missed,
    paused: Number(isPaused(record)),
    overdueFrom: overdueFrom(record),
    untakenFrom: untakenFrom(record),
    lanes: record.running.map(({ lane }) => lane),
  };
}

/** Keeps the totals of a member up to date with a watch. It begins on demand, so that unused schedules cost nothing. */
export class ScheduleTotals {
  static readonly #all = new WeakMap<RecipeData, ScheduleTotals>();
  readonly #context: MemberContext;
  /** `undefined` before the first use, and after an error of the watch. The next use then begins again. */
  #totals: Totals | undefined;

  static of(context: MemberContext): ScheduleTotals {
    const totals = ScheduleTotals.#all.get(context.data) ?? new ScheduleTotals(context);
    ScheduleTotals.#all.set(context.data, totals);
    return totals;
  }

  private constructor(context: MemberContext) {
    this.#context = context;
  }

  /** The number of schedules and open triggers. It is too low while they are being loaded. */
  get count(): number {
    return this.#current().keyCount;
  }

  /** Resolves to `undefined` while the node has no state. It needs no majority. */
  async read(): Promise<Pick<Totals, 'missed' | 'failed' | 'paused' | 'overdueAt' | 'untakenAt'> | undefined> {
    const { clock, stopping } = this.#context;
    for (
      const totals = this.#current();
      totals === this.#totals && !stopping.aborted;
      await pause(clock, 1, stopping)
    ) {
      const keyCount = await this.#keyCount().catch(() => undefined);
      if (keyCount === undefined) break;
      totals.isLoaded ||= totals.keyCount === keyCount;
      if (totals.isLoaded) return totals;
    }
    return undefined;
  }

  #current(): Totals {
    if (this.#totals !== undefined) return this.#totals;
    const totals = new Totals();
    const forget = (): void => {
      this.#totals = undefined;
    };
    this.#totals = totals;
    this.#follow(totals).then(forget, forget);
    return totals;
  }

  #keyCount(): Promise<number> {
    const keyCountIn = (state: unknown): number => mapOutlineIn(state, reservedNames.schedules.map.name, 0).keyCount;
    return this.#context.host.node.read(keyCountIn, { consistency: 'stale' });
  }

  async #follow(totals: Totals): Promise<void> {
    const { clock, data, stopping } = this.#context;
    let unloaded = await this.#keyCount();
    // Without `onReset`, the watch begins with the member's own state, so it also works in an outage.
    for await (const { key, value } of data.map.watch({ prefix: '' }, { signal: stopping })) {
      totals.set(key, value);
      unloaded -= 1;
      // A later pause would let a burst of changes overflow the watch.
      if (unloaded > 0 && unloaded % sliceKeys === 0) await pause(clock, 0, stopping);
    }
  }
}
