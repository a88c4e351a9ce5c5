// State equality: after each round, every node's state and the outcome that `apply` returned match a plain replay of the log. Snapshots
// thaw to that same state, and their members and window match the log. The caller of `append` receives the entry's round and that round's
// outcome.
import type { RoundNum } from '@paxakos/core/contracts';
import type { SnapshotImage } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import { describeCluster } from '../observe/describe.ts';
import type { InferredLog } from '../observe/inferred-log.ts';
import type { Checker, Observation, Operation, ReportViolation } from '../observe/observation.ts';

/** Compares states by their digests. */
export class StateEqualityChecker implements Checker {
  readonly #log: InferredLog;
  readonly #reportViolation: ReportViolation;
  /** For each life that is starting, the round of the snapshot that it restores. */
  readonly #restored = new WeakMap<Life, RoundNum>();
  readonly #thawed = new WeakMap<Life, string>();

  constructor(log: InferredLog, reportViolation: ReportViolation) {
    this.#log = log;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'applied': {
        const { life, round, outcome, digest } = observation;
        const expected = this.#check(life, round, digest);
        if (expected !== undefined && JSON.stringify(expected.outcome) !== JSON.stringify(outcome))
          this.#reportViolation(
            `round ${round}: ${life.node} returns ${JSON.stringify(outcome)}, not ${JSON.stringify(expected.outcome)}`,
          );
        const [jobs, expectedJobs] = [observation, expected].map((each) => each?.jobs?.join(', ') || 'nothing');
        if (expected !== undefined && jobs !== expectedJobs)
          this.#reportViolation(`round ${round}: the handler of ${life.node} calls ${jobs}, not ${expectedJobs}`);
        return;
      }
      case 'settled':
        if (observation.settled.kind === 'applied' && observation.operation.isRead !== true)
          this.#given(observation.operation, observation.settled.round, observation.settled.outcome);
        return;
      case 'saved':
        return this.#checkFacts(observation.life, observation.image);
      case 'restored':
        this.#restored.set(observation.life, observation.image.round);
        return;
      case 'backupGiven':
        this.#restored.set(observation.life, observation.round);
        return;
      case 'thawed': {
        const round = this.#restored.get(observation.life);
        this.#restored.delete(observation.life);
        if (round !== undefined) this.#check(observation.life, round, observation.digest);
        else this.#thawed.set(observation.life, observation.digest);
        return;
      }
      case 'event': {
        const { event, life } = observation;
        const digest = this.#thawed.get(life);
        if (event.type === 'install' && digest !== undefined) this.#check(life, event.round, digest);
      }
    }
  }

  #given({ entry, node }: Operation, round: RoundNum, outcome: unknown): void {
    const { model } = this.#log;
    const held = model?.entries[round]?.id;
    const expected = model?.round(round);
    if (expected === undefined || held !== entry.id)
      this.#reportViolation(
        `${node} reports an outcome of ${entry.id} in round ${round}, which contains ${held ?? 'no such entry'}`,
      );
    else if (JSON.stringify(expected.outcome) !== JSON.stringify(outcome))
      this.#reportViolation(
        `${node} returns ${JSON.stringify(outcome)} for ${entry.id}, but its outcome is ${JSON.stringify(expected.outcome)}`,
      );
  }

  #checkFacts({ node }: Life, { facts, round }: SnapshotImage): void {
    const expected = this.#log.model?.round(round);
    if (expected === undefined || describeCluster(expected) === describeCluster(facts)) return;
    const found = describeCluster(facts);
    this.#reportViolation(
      `a snapshot of ${node} after round ${round} contains ${found}, but the log contains ${describeCluster(expected)}`,
    );
  }

  #check(
    { node }: Life,
    round: RoundNum,
    digest: string,
  ): { readonly outcome: unknown; readonly jobs?: readonly string[] } | undefined {
    const expected = this.#log.model?.round(round);
    if (expected === undefined)
      this.#reportViolation(`${node} has the state of round ${round}, but the log is not committed up to there`);
    else if (expected.digest !== digest)
      this.#reportViolation(`after round ${round}, the state of ${node} is ${digest}, not ${expected.digest}`);
    return expected;
  }
}
