// Invariants: no node breaks one of its own rules, reports a faulty peer, or ejects its state unprompted. A node may fail only because of a
// disk fault during its current life, or because another process is using its id. Likewise, a hook failure, or a failure to start or stop,
// must be explained by a disk fault during the current life.
import { IdentityError, isPaxakosError } from '@paxakos/core';
import type { NodeId, PaxakosEvent } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';
import { type Harm, isCausedBy } from './is-caused-by.ts';

/** The reason that the simulation itself passes when it ejects a state. */
export const ejectedOnPurpose = 'the simulation ejects the state';

/** The reasons that a node reports if parts of a long message were lost, or if the sender of a large entry has ended during its transfer. */
const givenUp: readonly string[] = [
  'an incomplete message was discarded',
  'a large block of a message did not arrive completely',
];

/** The reasons that a node reports if several processes run under one id. */
const conflictReason =
  /^two processes with different storage|has the id of this node|under the id of this node|with copies of one storage|a vote that this node never cast/;

/** The reasons that a node reports because of another cluster, a stranger, or a founder whose program lists different members. */
const intruderReason =
  /^the peer reports a vote that this node never cast|^another cluster named|^the peer belongs to the cluster|^the peer creates the cluster with|^the founding that the peer reports|clusters with the same name answer|has the id of this node|under the id of this node/;

export class InvariantsChecker implements Checker {
  readonly #reportViolation: ReportViolation;
  /** The disk faults in each life of a node. */
  readonly #harmed = new WeakMap<Life, Set<Harm>>();
  /** For each node, the error codes that its process may fail with because another process is using the same id. */
  readonly #conflicts = new Map<NodeId, Set<string>>();
  #isIntruded = false;
  #hasOtherFormat = false;
  /**
   * The node processes that run old code and have ejected (discarded) their state. They fetch a snapshot, and must refuse it if it contains an entry
   * that their code does not handle.
   */
  readonly #ejectedWithOldCode = new Set<Life>();

  constructor(reportViolation: ReportViolation) {
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'intruded') this.#isIntruded = true;
    else if (observation.type === 'formatsDiffer') this.#hasOtherFormat = true;
    else if (observation.type === 'conflicting') {
      const codes = this.#conflicts.getOrInsertComputed(observation.node, () => new Set());
      for (const code of observation.codes) codes.add(code);
    } else if (observation.type === 'harmed') this.#harms(observation.life).add(observation.by);
    else if (observation.type === 'refused') {
      const { error, life, what } = observation;
      if (!isCausedBy(this.#harms(life), error))
        this.#reportViolation(`${life.node} cannot ${what}, and no disk fault explains why: ${String(error)}`);
    } else if (observation.type === 'event') this.#event(observation.life, observation.event);
  }

  #harms(life: Life): Set<Harm> {
    return this.#harmed.getOrInsertComputed(life, () => new Set());
  }

  #event(life: Life, event: PaxakosEvent): void {
    if (event.type === 'eject' && life.unknownType !== undefined) this.#ejectedWithOldCode.add(life);
    if (event.type === 'failure') this.#failed(life, event.error);
    else if (event.type === 'hookError') {
      const isTooNew = this.#ejectedWithOldCode.has(life) && isPaxakosError(event.error, 'PAXAKOS_SNAPSHOT');
      if (!isTooNew && !isCausedBy(this.#harms(life), event.error))
        this.#reportViolation(`${event.hook} failed on ${life.node}: ${String(event.error)}`);
    } else if (event.type === 'eject' && event.reason !== ejectedOnPurpose)
      this.#reportViolation(`${life.node} ejects its state: ${String(event.reason)}`);
    else if (event.type === 'trouble' && event.trouble.type === 'refused' && !this.#isExpected(event.trouble.reason))
      this.#reportViolation(
        `${life.node} refuses a message from ${event.trouble.peer ?? 'an unknown peer'}: ${event.trouble.reason}`,
      );
  }

  #isExpected(reason = ''): boolean {
    if (givenUp.includes(reason) || (this.#conflicts.size > 0 && conflictReason.test(reason))) return true;
    if (reason.includes('the format version is unknown')) return this.#hasOtherFormat;
    return this.#isIntruded && intruderReason.test(reason);
  }

  #failed(life: Life, error: unknown): void {
    if (isPaxakosError(error, 'PAXAKOS_INVARIANT'))
      this.#reportViolation(`${life.node} broke a rule: ${String(error)}`);
    else if (!isPaxakosError(error)) this.#reportViolation(`${life.node} failed: ${String(error)}`);
    else if (error instanceof IdentityError) {
      if (this.#conflicts.get(life.node)?.has(error.code) !== true)
        this.#reportViolation(`${life.node} ended, although no other process has its id: ${String(error)}`);
    } else if (!isCausedBy(this.#harms(life), error))
      this.#reportViolation(`${life.node} failed, and no disk fault explains why: ${String(error)}`);
  }
}
