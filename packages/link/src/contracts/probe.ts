/** Work that an observer can time or trace. */
export type ObservedOperation =
  /** `'take'`: the wait for locks, whose result is the lock. `'using'`: a whole call of `using`, which contains a `'take'`. */
  | { readonly type: 'take' | 'using'; readonly names: readonly string[] }
  /** A write of the application to one of its maps. */
  | { readonly type: 'write'; readonly call: 'set' | 'increment' | 'delete'; readonly map: string }
  | { readonly type: 'transaction' }
  /** A call of `schedules.plan`. */
  | { readonly type: 'plan'; readonly kind: string }
  /** A run of a schedule or of a planned job. */
  | {
      readonly type: 'run';
      readonly name: string;
      readonly scheduledAt: Date;
      readonly attempt: number;
      readonly isTriggered: boolean;
      readonly token: number;
      /** The `traceparent` that the job has stored when it was planned. */
      readonly trace?: string | undefined;
    };

/** A function that times or traces an operation. It must call `work` exactly once, without delay, and settle as `work` does. */
export type Observer = <Result>(operation: ObservedOperation, work: () => Promise<Result>) => Promise<Result>;

/** Shows how full a limit is. */
export interface LimitUse {
  readonly used: number;
  readonly max: number;
}

/** The numbers that a decoration reports for metrics. The fields that are read from the state are absent while the node has no state. */
export interface ProbeReading {
  readonly limits: Readonly<Record<string, LimitUse>>;
  /** The evictions that were reported to this member, by map. */
  readonly evictions?: ReadonlyMap<string, number>;
  /** The number of due times at which a schedule did not run, summed over all schedules that the cluster stores. */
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
  /** Adds the evictions that a client has reported to the member's counts. Only the probe of a member's maps has this function. */
  countEvictions?: (map: string, count: number) => void;
  /** Resolves to the current numbers. On a member, that needs no message to another node, so it also works in an outage. */
  readonly read: () => Promise<ProbeReading>;
  /** Adds the job runs that a client has reported to the counts in `jobKinds`. Only the probe of a member's schedules has this function. */
  countJobRuns?: (label: string, count: number) => void;
  /** Returns the active span as a W3C `traceparent`, if there is one. Only a process with `tracing` has this function. */
  traceparent?: () => string | undefined;
  #observer: Observer | undefined;

  constructor(read: () => Promise<ProbeReading> = async () => ({ limits: {} })) {
    this.read = read;
  }

  get isObserved(): boolean {
    return this.#observer !== undefined;
  }

  /** Stores this probe on `api`, under `Symbol.for('paxakos.probe')`, and returns `api`. */
  attachTo<Api extends object>(api: Api): Api {
    return Object.defineProperty(api, Symbol.for('paxakos.probe'), { value: this });
  }

  /** Adds an observer around the existing ones. So the observer that was added last runs first. */
  addObserver(outer: Observer): void {
    const inner = this.#observer;
    this.#observer = inner ? (operation, work) => outer(operation, () => inner(operation, work)) : outer;
  }

  observe<Result>(operation: ObservedOperation, work: () => Promise<Result>): Promise<Result> {
    return this.#observer ? this.#observer(operation, work) : work();
  }
}
