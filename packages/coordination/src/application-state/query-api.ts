/** Functions that read the state `S`, by name. Each takes at most one argument, is synchronous, and must not change the state. */
export type QueryFunctions<S = never> = Readonly<Record<string, (state: S, argument: never) => unknown>>;

/** The queries of a member that the compiler does not know. Their results are unchecked, like that of `JSON.parse`. */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type UnknownQueries = Readonly<Record<string, (state: never, argument?: any) => any>>;

export interface WatchQueryOptions {
  /** Rejects a query with `PAXAKOS_ABORTED`, and ends a watch without an error. */
  readonly signal?: AbortSignal | undefined;
}

export interface RunQueryOptions extends WatchQueryOptions {
  /**
   * A `'linearizable'` query sees every entry that was committed before the call. A `'stale'` one needs no majority, and may miss entries.
   * @defaultValue `'linearizable'`
   */
  readonly consistency?: 'linearizable' | 'stale' | undefined;
}

type ArgumentsOf<Query, Options> = Query extends (state: never, ...rest: infer Rest) => unknown
  ? [] extends Rest
    ? [argument?: Rest[number], options?: Options]
    : [argument: Rest[0], options?: Options]
  : never;

type ResultOf<Query> = Query extends (state: never, argument: never) => infer Result ? Result : never;

/** The calls that read the application's state through the `queries` of a member definition. */
export interface QueryCalls<Q = UnknownQueries> {
  /**
   * Runs a query on a member, and resolves to a copy of its result. The argument may have 63 KiB of bytes or of JSON, and the result 1 MiB.
   *
   * @throws `QueryError` (`PAXAKOS_QUERY`) if the query fails, and `InvalidError` (`PAXAKOS_INVALID`) if the member lacks it.
   * @throws `NoQuorumError` (`PAXAKOS_NO_QUORUM`) if no majority answers within 30 s.
   * @example
   * ```ts
   * const cents = await replica.query('balance', 'ada');
   * ```
   */
  query<Name extends keyof Q & string>(
    name: Name,
    ...rest: ArgumentsOf<Q[Name], RunQueryOptions>
  ): Promise<ResultOf<Q[Name]>>;
  /**
   * Yields the linearizable result of a query, and then each different one. It skips results, above all for a slow reader, but never goes
   * back to an earlier state. It survives an outage, ends with `stop()`, and throws if the query fails.
   *
   * @example
   * ```ts
   * for await (const cents of replica.watch('balance', 'ada')) console.log(cents);
   * ```
   */
  watch<Name extends keyof Q & string>(
    name: Name,
    ...rest: ArgumentsOf<Q[Name], WatchQueryOptions>
  ): AsyncIterableIterator<ResultOf<Q[Name]>>;
}
