import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, ReportViolation } from '../observe/observation.ts';
import type { SequentialModel } from '../testbed/sequential-model.ts';
import { AgreementChecker } from './agreement-checker.ts';
import { ApplicationOrderChecker } from './application-order-checker.ts';
import { DurabilityChecker } from './durability-checker.ts';
import { HonestyChecker } from './honesty-checker.ts';
import { IntegrityChecker } from './integrity-checker.ts';
import { InvariantsChecker } from './invariants-checker.ts';
import { LinearizabilityChecker } from './linearizability-checker.ts';
import { MandateChecker } from './mandate-checker.ts';
import { MemoryChecker } from './memory-checker.ts';
import { OneLifeChecker } from './one-life-checker.ts';
import { OneValueChecker } from './one-value-checker.ts';
import { ParticipationChecker } from './participation-checker.ts';
import { ProgressChecker } from './progress-checker.ts';
import { PromisesChecker } from './promises-checker.ts';
import { QuorumChecker } from './quorum-checker.ts';
import { ReplayChecker } from './replay-checker.ts';
import { StateEqualityChecker } from './state-equality-checker.ts';

interface CheckerParts {
  readonly log: InferredLog;
  readonly models: readonly SequentialModel[];
  readonly openBytesMax: number;
  readonly snapshotEveryBytes: number;
}

const checkers: Readonly<Record<string, (report: ReportViolation, parts: CheckerParts) => Checker>> = {
  invariants: (report) => new InvariantsChecker(report),
  'one value': (report, { log }) => new OneValueChecker(log, report),
  promises: (report, { log }) => new PromisesChecker(log, report),
  durability: (report, { log }) => new DurabilityChecker(log, report),
  participation: (report, { log }) => new ParticipationChecker(log, report),
  'one life': (report) => new OneLifeChecker(report),
  mandate: (report, { log }) => new MandateChecker(log, report),
  quorum: (report, { log }) => new QuorumChecker(log, report),
  agreement: (report, { log }) => new AgreementChecker(log, report),
  integrity: (report, { log }) => new IntegrityChecker(log, report),
  honesty: (report, { log }) => new HonestyChecker(log, report),
  'order of application': (report, { log }) => new ApplicationOrderChecker(log, report),
  'state equality': (report, { log }) => new StateEqualityChecker(log, report),
  linearizability: (report, { log, models }) => new LinearizabilityChecker(log, models, report),
  progress: (report) => new ProgressChecker(report),
  memory: (report, { log, openBytesMax }) => new MemoryChecker(log, openBytesMax, report),
  replay: (report, { snapshotEveryBytes }) => new ReplayChecker(snapshotEveryBytes, report),
};

/** The names that the `unchecked` option accepts. */
export const checkerNames: readonly string[] = Object.keys(checkers);

/**
 * Returns the checkers of a run, except for the `unchecked` ones. Each observation is passed to them in this order.
 * `openBytesMax` is the nodes' `tuning.openBytesMax`, which the memory checker needs. The replay checker needs their
 * `snapshotEveryBytes`.
 */
export function checkersFor(
  log: InferredLog,
  models: readonly SequentialModel[],
  unchecked: readonly string[],
  openBytesMax: number,
  reportViolation: (checker: string, problem: string) => void,
  snapshotEveryBytes: number = Number.POSITIVE_INFINITY,
): Checker[] {
  const parts = { log, models, openBytesMax, snapshotEveryBytes };
  return Object.entries(checkers)
    .filter(([name]) => !unchecked.includes(name))
    .map(([name, create]) => create((problem) => reportViolation(name, problem), parts));
}
