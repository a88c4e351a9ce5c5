/** Work that an observer can time or trace. */
export type ObservedOperation =
  /** `'take'`: the wait for locks, whose result is the lock. `'using'`: a whole call of `using`, which contains a `'take'`. */
  | { readonly type: 'take' | 'using'; readonly names: readonly string[] }
  /** The job of a schedule. */
  | {
      readonly type: 'run';
      readonly name: string;
      readonly scheduledAt: Date;
      readonly attempt: number;
      readonly isTriggered: boolean;
      readonly token: number;
      readonly signal: AbortSignal;
    };

/** Must call `work` once and at once, and settle as `work` does. */
export type Observer = <Result>(operation: ObservedOperation, work: () => Promise<Result>) => Promise<Result>;

/** Shows how full a limit is. */
export interface LimitUse {
  readonly used: number;
  readonly max: number;
}

/** The figures of a decoration. Those that need the state are absent while the node has none. */
export interface ProbeReading {
  readonly limits: Readonly<Record<string, LimitUse>>;
  /** The evictions that were reported to this member, by map. */
  readonly evictions?: ReadonlyMap<string, number>;
  /** The ticks that got no run, in all schedules that the cluster stores. */
  readonly missedTicks?: number;
  /** The jobs of each kind by their state, and the runs that this member has counted, by their outcome. */
  readonly jobKinds?: readonly {
    readonly kind: string;
    readonly jobs: Readonly<Record<string, number>>;
    readonly oldestDueMs: number;
    readonly isPaused: boolean;
    readonly runs: Readonly<Record<string, number>>;
  }[];
}

/**
 * Lets metrics and traces look into locks, maps and schedules. An API has its probe under `Symbol.for('paxakos.probe')`, so that an
 * observer need not load this package. Applications do not need this class.
 */
export class Probe {
  /** Takes the evictions that the clients of a member report. Only the maps of a member have it. */
  countEvictions?: (map: string, count: number) => void;
  /** On a member, resolves without a message to another node, so it also works in an outage. */
  readonly read: () => Promise<ProbeReading>;
  /** Takes the counts of runs that the clients of a member send for `jobKinds`. Only the schedules of a member have it. */
  countJobRuns?: (label: string, count: number) => void;
  #observer: Observer | undefined;

  constructor(read: () => Promise<ProbeReading> = async () => ({ limits: {} })) {
    this.read = read;
  }

  get isObserved(): boolean {
    return this.#observer !== undefined;
  }

  /** Returns `api`. */
  attachTo<Api extends object>(api: Api): Api {
    return Object.defineProperty(api, Symbol.for('paxakos.probe'), { value: this });
  }

  /** The observer that was added last runs first. */
  addObserver(outer: Observer): void {
    const inner = this.#observer;
    this.#observer = inner ? (operation, work) => outer(operation, () => inner(operation, work)) : outer;
  }

  observe<Result>(operation: ObservedOperation, work: () => Promise<Result>): Promise<Result> {
    return this.#observer ? this.#observer(operation, work) : work();
  }
}
