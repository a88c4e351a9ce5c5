export type Value = string | Uint8Array | object;

/** Ends a watch or a worker. */
export type Stop = () => Promise<unknown>;

/** The features that paxakos and its peers share. Each workload is written once, against this interface. */
export interface Store {
  set(key: string, value: Value): Promise<unknown>;
  /** `like` has the type of the stored value, which a client of Redis must know. */
  get(key: string, like: Value): Promise<unknown>;
  getMany(keys: readonly string[]): Promise<readonly unknown[]>;
  increment(key: string): Promise<number>;
  entries(prefix: string): Promise<readonly unknown[]>;
  deletePrefix(prefix: string): Promise<unknown>;
  /** Calls `onChange` after each `setWatched` of the key. */
  watch(key: string, onChange: () => void): Promise<Stop>;
  setWatched(key: string, value: Value): Promise<unknown>;
  /** Takes a lock, and releases it. */
  lock(name: string): Promise<unknown>;
  /** Wins an election, and resigns. */
  elect(name: string): Promise<unknown>;
  /** Moves an amount between two keys. */
  transact(from: string, to: string): Promise<unknown>;
  /** Moves an amount with code that the server runs. Resolves to the outcome. */
  append(from: string, to: string): Promise<unknown>;
  query(account: string): Promise<unknown>;
  plan(kind: string, key: string, data: object, group?: string): Promise<unknown>;
  handle(kind: string, options: { concurrency: number; hasGroups?: boolean }, job: () => Promise<void>): Promise<Stop>;
  /** Begins a schedule that runs only after a `trigger`. */
  schedule(name: string, job: () => Promise<void>): Promise<Stop>;
  trigger(name: string): Promise<unknown>;
}
