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

/** The names that the `unchecked` option accepts. */
export const checkerNames: readonly string[] = [
  'invariants',
  'one value',
  'promises',
  'durability',
  'participation',
  'one life',
  'mandate',
  'quorum',
  'agreement',
  'integrity',
  'honesty',
  'order of application',
  'state equality',
  'linearizability',
  'progress',
  'memory',
  'replay',
];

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
  const as =
    (name: string): ReportViolation =>
    (problem) =>
      reportViolation(name, problem);
  const all = [
    new InvariantsChecker(as('invariants')),
    new OneValueChecker(log, as('one value')),
    new PromisesChecker(log, as('promises')),
    new DurabilityChecker(log, as('durability')),
    new ParticipationChecker(log, as('participation')),
    new OneLifeChecker(as('one life')),
    new MandateChecker(log, as('mandate')),
    new QuorumChecker(log, as('quorum')),
    new AgreementChecker(log, as('agreement')),
    new IntegrityChecker(log, as('integrity')),
    new HonestyChecker(log, as('honesty')),
    new ApplicationOrderChecker(log, as('order of application')),
    new StateEqualityChecker(log, as('state equality')),
    new LinearizabilityChecker(log, models, as('linearizability')),
    new ProgressChecker(as('progress')),
    new MemoryChecker(log, openBytesMax, as('memory')),
    new ReplayChecker(snapshotEveryBytes, as('replay')),
  ];
  return all.filter(({ name }) => !unchecked.includes(name));
}
