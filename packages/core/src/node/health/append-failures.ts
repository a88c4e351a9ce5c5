import type {
  AppendError,
  HealthProblem,
  NodeId,
  NoQuorumError,
  RecentError,
  RoundNum,
} from '../../contracts/index.ts';
import type { AttemptFailure } from '../../protocol/terms/effect.ts';
import { appendErrorOf } from '../append/append-errors.ts';
import { problem } from '../runtime/health-problem.ts';
import type { HealthParts } from './health-parts.ts';
import { adviceOnWrites } from './slowness.ts';
import { lostMajority } from './unconfirmed-voters.ts';
import { absentMs, adviceOnSilent } from './wait-causes.ts';

/** Append errors with these codes occur in normal operation, so `health()` does not list them among the last errors. */
const ordinary: ReadonlySet<string> = new Set(['PAXAKOS_LOST', 'PAXAKOS_CONVERGED', 'PAXAKOS_RAILROADED']);

/** The time for which a refusal by the voters counts as a problem if the log does not advance, in milliseconds. */
const refusalMs = 10_000;

/** Turns failed attempts into errors, and remembers them for `health()`. */
export class AppendFailures {
  readonly #core: HealthParts;
  /** The last error with each code, the oldest first. */
  readonly #errors = new Map<string, { readonly error: AppendError; readonly at: number; readonly round: RoundNum }>();
  /** Tracks consecutive failed attempts at one round, in which the members `ids` were reachable but did not vote. */
  #unvoted:
    | { readonly ids: readonly NodeId[]; readonly round: RoundNum; readonly since: number; readonly at: number }
    | undefined;

  constructor(core: HealthParts) {
    this.#core = core;
  }

  /** Returns the error for a failed attempt, and remembers it. */
  errorOf(reported: AttemptFailure): AppendError {
    const { applier, contacts, missing, options } = this.#core;
    const failure = this.#withoutBlameless(reported);
    if (failure.code === 'disoriented' && applier.fault !== undefined) return applier.fault.errorOf(failure.effect);
    const error = appendErrorOf(
      failure,
      options.codec,
      options.tuning.queuedBytesMax,
      (ids) => contacts.silentMsOf(ids),
      (ids) => adviceOnSilent(this.#core, ids),
      () => adviceOnWrites(this.#core),
    );
    missing.explain(error, failure);
    const lost = failure.code === 'noQuorum' || failure.code === 'passive' ? lostMajority(this.#core) : undefined;
    if (lost !== undefined) error.message = `${lost.message}: ${lost.remedy}`;
    if (ordinary.has(error.code)) return error;
    if (failure.code === 'noQuorum') this.#noteUnvoted(failure.unreachable.map(({ node }) => node));
    this.#errors.delete(error.code);
    this.#errors.set(error.code, { error, at: options.clock.now(), round: applier.round });
    return error;
  }

  /** Returns the last error with each code, the latest first. */
  lastErrors(now: number): readonly RecentError[] {
    const errors = [...this.#errors.values()].reverse();
    return errors.map(({ error: { code, message }, at }) => ({ code, message, agoMs: now - at }));
  }

  /** Returns a problem if a recent attempt found no majority because voter hooks abstained, and no entry has been applied since. */
  abstentionProblem(now: number): HealthProblem | undefined {
    const last = this.#errors.get('PAXAKOS_NO_QUORUM');
    if (last?.round !== this.#core.applier.round || now > last.at + refusalMs) return undefined;
    return (last.error as NoQuorumError).abstentions.length > 0 ? problem('abstained', last.error.message) : undefined;
  }

  /**
   * Returns a problem if members answer, but do not vote. Does so only once attempts have failed for a while, because a single failure may just come
   * from the end of an outage.
   */
  unvotedProblem(now: number): HealthProblem | undefined {
    const last = this.#unvoted;
    if (last?.round !== this.#core.applier.round || now > last.at + refusalMs || last.at < last.since + refusalMs / 2)
      return undefined;
    const message = `nothing commits, because needed members answer, but do not vote: ${last.ids.join(', ')}`;
    const found = problem('noVotes', message);
    return { ...found, remedy: this.#core.missing.adviceOnStranded(last.ids) ?? found.remedy };
  }

  /**
   * If this node is stranded (it needs a snapshot), removes the responsive members from the unreachable ones. They do not vote only because this
   * node asks for rounds that are long committed.
   */
  #withoutBlameless(failure: AttemptFailure): AttemptFailure {
    const { contacts, protocol } = this.#core;
    if (failure.code !== 'noQuorum' || !protocol.isStranded) return failure;
    const unreachable = failure.unreachable.filter(({ node }) => contacts.silentMsOf([node]) >= refusalMs);
    return { ...failure, unreachable };
  }

  #noteUnvoted(missing: readonly NodeId[]): void {
    const {
      applier: { round },
      contacts,
      options,
    } = this.#core;
    const at = options.clock.now();
    const ids = missing.filter((id) => contacts.silentMsOf([id]) < absentMs * 2);
    const since = this.#unvoted?.round === round && at < this.#unvoted.at + refusalMs ? this.#unvoted.since : at;
    this.#unvoted = ids.length === 0 ? undefined : { ids, round, since, at };
  }
}
