import type { Probe, ProbeReading } from '@paxakos/coordination';
import type { DecorationHost } from '@paxakos/core/contracts';
import { Durations, longBounds } from './durations.ts';
import { type Samples, single } from './families.ts';
import { Tally } from './tally.ts';

const probeOf = (api: unknown): Probe | undefined =>
  (api as Readonly<Record<symbol, Probe>> | undefined)?.[Symbol.for('paxakos.probe')];

/** Measures locks, maps and schedules, if the node has them. No label contains the name of a lock, a key or a schedule. */
export class CoordinationMeter {
  readonly #probes: readonly Probe[];
  readonly #parts: readonly (() => Samples)[];

  constructor(host: DecorationHost) {
    const [locks, maps, schedules] = ['locks', 'maps', 'schedules'].map((name) => probeOf(host.uses[name]));
    this.#probes = [locks, maps, schedules].filter((probe) => probe !== undefined);
    const parts = [locks && meterLocks(host, locks), schedules && meterSchedules(host, schedules)];
    this.#parts = parts.filter((part) => part !== undefined);
  }

  async read(): Promise<{ readonly samples: Samples; readonly limits: ProbeReading['limits'] }> {
    const readings = await Promise.all(this.#probes.map((probe) => probe.read()));
    const missed = readings.find(({ missedTicks }) => missedTicks !== undefined)?.missedTicks;
    return {
      samples: Object.assign({ schedule_missed_ticks: single(missed) }, ...this.#parts.map((part) => part())),
      limits: Object.assign({}, ...readings.map(({ limits }) => limits)),
    };
  }
}

function meterLocks({ clock, onEvent }: DecorationHost, probe: Probe): () => Samples {
  const waits = new Durations(longBounds);
  const failures = new Tally('code', ['PAXAKOS_ABORTED', 'PAXAKOS_LEASE_TABLE_FULL', 'PAXAKOS_LEASE_TIMEOUT']);
  let lost = 0;
  let expired = 0;
  onEvent('trouble', ({ trouble }) => {
    if (trouble.type === 'lost') lost += trouble.count ?? 1;
  });
  // The entries that a node replays before it starts have been counted in its former life.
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

function meterSchedules({ clock }: DecorationHost, probe: Probe): () => Samples {
  const durations = new Durations(longBounds);
  const outcomes = new Tally('outcome', ['succeeded', 'failed', 'interrupted']);
  probe.addObserver((operation, work) => {
    if (operation.type !== 'run') return work();
    const startedAt = clock.now();
    const end = (outcome: string): void => {
      durations.add(clock.now() - startedAt);
      outcomes.add(outcome);
    };
    const run = work();
    run.then(
      () => end('succeeded'),
      () => end(operation.signal.aborted ? 'interrupted' : 'failed'),
    );
    return run;
  });
  return () => ({ schedule_run_duration_seconds: durations.samples(), schedule_runs_total: outcomes.samples() });
}
