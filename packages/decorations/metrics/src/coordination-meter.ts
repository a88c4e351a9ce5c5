import type { DecorationHost } from '@paxakos/core/contracts';
import type { ClientServices, InstalledRecipe, ProbeReading } from '@paxakos/link';
import type { Probe } from '@paxakos/link/internal';
import { type Recorder, recordService } from './client-records.ts';
import { Durations, longBounds } from './durations.ts';
import { type Samples, single } from './families.ts';
import { jobKindSamples } from './job-kind-samples.ts';
import { meterRecipe } from './recipe-meter.ts';
import { Tally } from './tally.ts';

const probeOf = (api: unknown): Probe | undefined =>
  (api as Readonly<Record<symbol, Probe>> | undefined)?.[Symbol.for('paxakos.probe')];

/** Measures locks, maps and recipes, if the node has them. No label contains the name of a lock or a key. */
export class CoordinationMeter {
  readonly #host: DecorationHost;
  readonly #apis: unknown[];
  readonly #locks: (() => Samples) | undefined;
  readonly #recipes: (() => Promise<Samples>)[] = [];
  /** The recorders, by the name of their metric. */
  readonly #recorders = new Map<string, Recorder>();

  constructor(host: DecorationHost) {
    const { clients, locks, maps } = host.uses;
    const probe = probeOf(locks);
    this.#host = host;
    this.#apis = [locks, maps];
    this.#recorders.set('map_evictions_total', (sum, map) => probeOf(maps)?.countEvictions?.(map, sum));
    this.#locks = probe && meterLocks(host, probe, this.#recorders);
    (clients as ClientServices | undefined)?.serve('metrics/record', recordService(this.#recorders));
  }

  /** Resolves to the number of evicted values for each map, by the name of the map. */
  async evictions(): Promise<Iterable<readonly [string, number]>> {
    return (await probeOf(this.#host.uses.maps)?.read())?.evictions ?? [];
  }

  addRecipe(recipe: InstalledRecipe): void {
    this.#apis.push(recipe.api);
    const countRuns = probeOf(recipe.api)?.countJobRuns;
    if (countRuns !== undefined) this.#recorders.set('job_kind_runs_total', (sum, label) => countRuns(label, sum));
    this.#recipes.push(meterRecipe(this.#host, recipe, this.#recorders));
  }

  async read(): Promise<{ readonly samples: Samples; readonly limits: ProbeReading['limits'] }> {
    const readings = await Promise.all(this.#apis.flatMap((api) => probeOf(api)?.read() ?? []));
    const jobs = jobKindSamples(readings.flatMap(({ jobKinds = [] }) => jobKinds));
    return {
      samples: Object.assign({}, jobs, this.#locks?.(), ...(await Promise.all(this.#recipes.map((read) => read())))),
      limits: Object.assign({}, ...readings.map(({ limits }) => limits)),
    };
  }
}

function meterLocks({ clock, onEvent }: DecorationHost, probe: Probe, recorders: Map<string, Recorder>): () => Samples {
  const waits = new Durations(longBounds);
  const failures = new Tally('code', ['PAXAKOS_ABORTED', 'PAXAKOS_LEASE_TABLE_FULL', 'PAXAKOS_LEASE_TIMEOUT']);
  let lost = 0;
  let expired = 0;
  recorders.set('lock_wait_duration_seconds', (sum, _, count) => waits.add(sum / count, count));
  recorders.set('lock_failures_total', (sum, code) => failures.add(code, sum));
  recorders.set('locks_lost_total', (sum) => {
    lost += sum;
  });
  onEvent('trouble', ({ trouble }) => {
    if (trouble.type === 'lost') lost += trouble.count ?? 1;
  });
  // Subscribe only after `init`: the entries that a node replays at its start were already counted before the restart.
  onEvent('init', () =>
    onEvent('apply', ({ entry, outcome }) => {
      if (outcome === true && entry?.type === 'lease/clear') expired += 1;
    }),
  );
  probe.addObserver((operation, work) => {
    if (operation.type !== 'take') return work();
    const startedAt = clock.now();
    const taken = work();
    taken.then(
      () => waits.add(clock.now() - startedAt),
      (error: unknown) => failures.addError(error),
    );
    return taken;
  });
  return () => ({
    lock_wait_duration_seconds: waits.samples(),
    lock_failures_total: failures.samples(),
    locks_lost_total: single(lost),
    lock_holders_expired_total: single(expired),
  });
}
