import type { ClientService, QueryWait } from '../contracts/client-service.ts';
/** A service, and its queries that are running. */
export interface Served {
  readonly service: ClientService;
  readonly queries: Set<RunningQuery>;
  readonly byKey: Map<string, Set<RunningQuery>>;
}

/** A query that reads the state, and may wait. */
export class RunningQuery implements QueryWait {
  /** True if nothing has woken the query since it last read the state. */
  isSeen = false;
  /** True if the scheduler has woken the query, so that it need not queue again. */
  isScheduled = false;
  readonly isLinearizable: boolean;
  readonly readsBinary: boolean;
  readonly #served: Served;
  readonly #ends: (() => void)[] = [];
  #keys: readonly string[] = [];
  #resume: (() => void) | undefined;

  constructor(
    served: Served,
    { isLinearizable, readsBinary = false }: Pick<QueryWait, 'isLinearizable' | 'readsBinary'>,
  ) {
    this.readsBinary = readsBinary;
    this.isLinearizable = isLinearizable;
    this.#served = served;
    served.queries.add(this);
  }

  forKeys(keys: Iterable<string>): void {
    const { byKey } = this.#served;
    for (const key of this.#keys) if (byKey.get(key)?.delete(this) && byKey.get(key)?.size === 0) byKey.delete(key);
    this.#keys = [...keys];
    for (const key of this.#keys) byKey.getOrInsertComputed(key, () => new Set()).add(this);
  }

  wake(): void {
    this.isSeen = false;
    this.#resume?.();
  }

  onEnd(end: () => void): void {
    this.#ends.push(end);
  }

  woken(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }

  end(): void {
    this.#served.queries.delete(this);
    this.forKeys([]);
    for (const end of this.#ends) end();
  }
}
