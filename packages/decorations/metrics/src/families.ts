/** The type and the help text of each metric, by its name without the prefix `paxakos_`. */
export const families = {
  status: ['gauge', '1 for the present status of the node'],
  healthy: ['gauge', '1 if the node can serve appends and linearizable reads'],
  problem: ['gauge', '1 for each problem that node.health() reports, by code'],
  has_majority: ['gauge', '1 if a majority of the voters has answered this scrape'],
  spare_members: ['gauge', 'The number of further voters that may fail; 0 without a majority'],
  voters: ['gauge', 'The number of voting members'],
  has_leader: ['gauge', '1 if a majority and the leader have answered this scrape'],
  is_leader: ['gauge', '1 if the node leads, and a majority has answered this scrape'],
  leader_changes_total: ['counter', 'The leaders that the node has seen one after another, including the first'],
  applied_round: ['gauge', 'The last round that the node has applied'],
  lag_rounds: ['gauge', 'The committed rounds that the node has not applied yet'],
  peer_up: ['gauge', '1 if the peer has answered this scrape'],
  peer_round_trip_seconds: ['histogram', 'The round trips to each peer that has metrics, one for each scrape'],
  appends_in_progress: ['gauge', 'The appends of the node that are in an attempt'],
  append_duration_seconds: ['histogram', 'The time until an append is committed, including its retries'],
  append_failures_total: ['counter', 'The failed attempts to append, by error code; a retry may still succeed'],
  sync_duration_seconds: ['histogram', 'The time until a write to the log is durable'],
  troubles_total: ['counter', 'The trouble events of the node, by type'],
  limit_used: ['gauge', 'The used part of each limit'],
  limit_max: ['gauge', 'The size of each limit'],
  map_evictions_total: [
    'counter',
    'The live values that this member, its replicas and its clients have evicted, by map',
  ],
  lock_wait_duration_seconds: ['histogram', 'The time until a call of this member or its replicas gets its lock'],
  lock_failures_total: [
    'counter',
    'The calls of this member and its replicas that did not get their lock, by error code',
  ],
  locks_lost_total: ['counter', 'The locks and terms that this member and its replicas have lost against their will'],
  lock_holders_expired_total: [
    'counter',
    'The members and clients whose locks the cluster has freed for their silence',
  ],
  job_kind_jobs: ['gauge', 'The jobs of each kind in the cluster: due, delayed, blocked, running or failed'],
  job_kind_oldest_due_seconds: [
    'gauge',
    'The time for which the oldest due job of each kind has been due; 0 if none is',
  ],
  job_kind_paused: ['gauge', '1 if the kind of job is paused'],
  job_kind_runs_total: [
    'counter',
    'The runs of each kind of job on this member, its replicas and its clients, by outcome',
  ],
} as const;

/** The type and the help text of a metric. */
export type Family = readonly [type: string, help: string];

type FamilyName = keyof typeof families;

export type Labels = Readonly<Record<string, string | number>>;

/** One line of a scrape. */
export interface Sample {
  readonly value: number;
  readonly labels?: Labels;
  /** For a histogram: `_bucket`, `_sum` or `_count`. */
  readonly suffix?: string;
}

/** The samples of one node. A metric that the node cannot know is absent. */
export type Samples = { readonly [Name in FamilyName]?: readonly Sample[] | undefined };

/** Returns the samples of a metric that has no labels of its own. */
export const single = (value: number | boolean | undefined): readonly Sample[] =>
  value === undefined ? [] : [{ value: Number(value) }];

/** Returns a sample for each value of a label. */
export const labelled = (label: string, values: Iterable<readonly [string, number | boolean]>): readonly Sample[] =>
  Array.from(values, ([key, value]) => ({ value: Number(value), labels: { [label]: key } }));
