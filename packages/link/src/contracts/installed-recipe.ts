/** A metric of a recipe. A histogram records milliseconds, and shows seconds. */
export type RecipeMetric<Context = never> = { readonly help: string } & (
  | { readonly type: 'counter'; readonly label?: { readonly name: string; readonly values: readonly string[] } }
  | { readonly type: 'histogram' }
  /** `read` should use stale reads, so that it works in an outage. If it fails or takes 1 s, the scrape lacks the gauge. */
  | { readonly type: 'gauge'; read(context: Context): Promise<number | undefined> }
);

/** The sum and the number of several values that were recorded for one counter or histogram. `label` is empty if the metric has none. */
export type Recorded = readonly [metric: string, label: string, sum: number, count: number];

/** The request of the service `metrics/record`, with which a client adds to the metrics of its member. */
export interface RecordBatch {
  /** A random id of the client's process, which changes with each restart. */
  readonly sender: string;
  /** Grows with each new batch of the sender. */
  readonly number: number;
  readonly records: readonly Recorded[];
}

/** Asks for up to `limit` items whose names come after `after`, in the order of their names. */
export interface ListingRange {
  readonly after: string;
  readonly limit: number;
  readonly signal: AbortSignal;
}

/** One row in the listing of a recipe. */
export interface ListedItem {
  readonly name: string;
  /** The columns that every operator sees. */
  readonly summary: Readonly<Record<string, string | number | boolean | null>>;
  /** The data of the application. Only a request with the admin token gets it. */
  readonly value?: unknown;
}

/** A recipe on a member, as metrics and the admin endpoint see it. */
export interface InstalledRecipe {
  readonly name: string;
  readonly api: object;
  readonly lockPrefix: string | undefined;
  readonly mapName: string | undefined;
  readonly metrics: Readonly<Record<string, RecipeMetric>>;
  /** Each function receives what the recipe records in its counters and histograms. */
  readonly recorders: ((metric: string, amount: number, label?: string) => void)[];
  readGauge(metric: string): Promise<number | undefined>;
  readonly list: ((range: ListingRange) => Promise<readonly ListedItem[]>) | undefined;
}
