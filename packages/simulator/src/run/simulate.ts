import type { AnyState } from '@paxakos/core';
import { jsonCodec } from '@paxakos/core';
import { startClientProcesses } from '../cluster/client-process.ts';
import { SessionClients } from '../cluster/session-clients.ts';
import type { Violation } from '../cluster/simulated-environment.ts';
import { Surveyor } from '../cluster/surveyor.ts';
import { World } from '../cluster/world.ts';
import { describeFault } from '../faults/fault.ts';
import { Nemesis } from '../faults/nemesis.ts';
import { planOf } from '../faults/plan.ts';
import { majorityPlanOf } from '../faults/plan-majority.ts';
import { restoreCluster } from '../faults/restore-cluster.ts';
import {
  type CheckedSimulation,
  checkedSimulation,
  horizonMsDefault,
  type SimulationOptions,
} from '../options/simulation-options.ts';
import { ConvergencePhase } from './convergence-phase.ts';
import { MajorityPhase } from './majority-phase.ts';

/** The result of a run. */
export interface SimulationResult {
  readonly seed: number;
  readonly passed: boolean;
  /** The property that did not hold. */
  readonly violation: Violation | undefined;
  /** The faults of the run, in the order of the plan. With the `keep` option, these are only the faults that were kept. */
  readonly faults: readonly string[];
  /** The last 400 lines of the transcript; empty if the run passed. */
  readonly transcript: readonly string[];
  /** A hash of all events. If the hashes of two runs differ, the runs were different. */
  readonly fingerprint: string;
  /** The number of times that the run reached each branch of the protocol and each fault. */
  readonly coverage: ReadonlyMap<string, number>;
  /** The number of appends and reads that were attempted. `committed` is the number of acknowledged appends. */
  readonly appends: number;
  readonly committed: number;
  /** The number of events. `worldMs` is the duration of the run, in simulated milliseconds. */
  readonly events: number;
  readonly worldMs: number;
  /**
   * The time that the cluster took to recover after the faults, in simulated milliseconds; `undefined` if the run failed, or if too many
   * nodes lost their data.
   */
  readonly levelAfterMs: number | undefined;
  /** The duration of the faults, in simulated milliseconds. */
  readonly faultsMs: number;
  /** The part of `faultsMs` during which progress was required, because a majority had been healthy for long enough. */
  readonly judgedMs: number;
  /** The number of objects whose histories were too complex to check for linearizability. */
  readonly undecided: number;
  /**
   * The command that replays the run. It has only the options that have a flag: `seed`, `profile`, `heals`, `nodes`, `horizonMs` and `keep`.
   * If the run has others, such as `state`, `laggards` or `appendsPerSecond`, add `--state` with a module that exports them. That module must
   * have a `state`, so repeat a run of the testbed with such options by calling `simulate` again.
   */
  readonly replay: string;
}

/**
 * Simulates a whole cluster on a virtual clock, with faults that depend on the seed, and checks its behaviour. The same seed and
 * options always produce exactly the same run. If a property does not hold, the result contains it as `violation`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const { violation, replay } = await simulate({ seed: 42 });
 * ```
 */
export async function simulate<S extends AnyState, Apis extends object = object>(
  options: SimulationOptions<S, Apis>,
): Promise<SimulationResult> {
  const checked = checkedSimulation(options);
  const { seed, keep, invariant } = checked;
  const plan = (checked.heals === 'all' ? planOf : majorityPlanOf)(seed, checked.limits);
  const faults = keep === undefined ? plan.faults : plan.faults.filter((_, index) => keep.includes(index));
  const members = plan.founders.map((id) => ({ id }));
  const world: World = new World({
    seed,
    plan,
    factory: checked.state(members, plan.window, plan.pages),
    codec: checked.codec,
    probe: {
      digest(state) {
        try {
          invariant?.(state);
        } catch (error) {
          world.reportViolation('invariant', String(error));
        }
        return checked.digest?.(state) ?? new TextDecoder().decode((checked.codec ?? jsonCodec).encode(state.freeze()));
      },
    },
    workload: (id, random) => checked.workload(id, random, plan.fillingBytesMax),
    models: checked.models,
    checked,
    onLine: checked.onLine,
  });
  return await run(world, checked, faults);
}

async function run(
  world: World,
  checked: CheckedSimulation,
  faults: World['plan']['faults'],
): Promise<SimulationResult> {
  const { seed } = checked;
  const nemesis = new Nemesis(world, checked.changes);
  const lastPhase =
    checked.heals === 'all' ? new ConvergencePhase(world, nemesis) : new MajorityPhase(world, nemesis, checked);
  let levelAfterMs: number | undefined;
  for (const id of world.plan.founders) world.host(id).start();
  if (world.plan.founders.length === 1) world.count('a cluster of one');
  nemesis.plan(faults);
  world.clients.begin();
  beginSessions(world, checked);
  startClientProcesses(world, checked.limits.profile !== 'none');
  const surveyor = new Surveyor(world);
  surveyor.begin();
  try {
    await world.scheduler.runUntil(world.plan.horizonMs);
    if (world.violation === undefined) levelAfterMs = await lastPhase.run();
    if (world.plan.restores && levelAfterMs !== undefined) await restoreCluster(world);
    for (const { disk } of world.hosts) if (disk.torn > 0) world.count('a crash loses unsynced data', disk.torn);
  } catch (error) {
    world.reportViolation('simulation', String((error as Error).stack ?? error));
  }
  for (const { reason } of world.log.model?.skipped.values() ?? []) world.count(`skipped: ${reason}`);
  world.end();
  return {
    seed,
    passed: world.violation === undefined,
    violation: world.violation,
    faults: faults.map((fault) => `${fault.at} ms: ${describeFault(fault)}`),
    transcript: world.violation === undefined ? [] : world.transcript.lines,
    fingerprint: world.transcript.fingerprint,
    coverage: world.coverage.counts,
    appends: world.clients.appends,
    committed: world.clients.committed,
    events: world.scheduler.events,
    worldMs: world.scheduler.now,
    levelAfterMs,
    faultsMs: world.plan.horizonMs,
    judgedMs: surveyor.judgedMs,
    undecided: world.undecided,
    replay: replayOf(checked),
  };
}

function beginSessions(world: World, { seed, sessions }: CheckedSimulation): void {
  if (sessions === 'none') return;
  const clients = new SessionClients(world);
  clients.begin();
  // A flood of tickets is four times as long as a flood of sessions, so fewer seeds get one.
  if (sessions === 'expiring') void clients.flood(seed % 4 === 3 ? 'tickets' : 'sessions');
}

function replayOf({ seed, heals, limits, keep, nodes }: CheckedSimulation): string {
  const parts = [`paxakos simulate --seed ${seed} --profile ${limits.profile}`];
  if (heals === 'majority') parts.push('--majority');
  if (nodes !== undefined) parts.push(`--nodes ${nodes}`);
  if (limits.horizonMs !== horizonMsDefault) parts.push(`--horizon-ms ${limits.horizonMs}`);
  if (keep !== undefined) parts.push(`--keep ${keep.length === 0 ? 'none' : keep.join()}`);
  return parts.join(' ');
}
