import type { AnyState, StateFactory } from '@paxakos/core';
import { jsonCodec } from '@paxakos/core';
import type {
  AnyLogEntry,
  ApplyContext,
  Codec,
  Entry,
  Founding,
  Member,
  NodeId,
  RoundNum,
} from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import { readTicket } from '@paxakos/core/internal';
import { changeOf, payloadOf, ticketBytesOf } from '@paxakos/core/internal/formats';
import { ByteReader } from '@paxakos/core/plugin-kit';
import type { Backup } from '../cluster/backup.ts';
import { MembershipModel, type Voters } from './membership-model.ts';
import { notingJobs } from './noted-jobs.ts';
import { SessionModel, type SkipReason } from './session-model.ts';

/** The results of a round, as derived from the log. */
export interface ModelRound {
  readonly outcome: unknown;
  /**
   * The jobs that the state planned or cancelled while it applied the round's entry: one text for each call of `context.plan` or `context.cancel`.
   * Every node must make the same calls.
   */
  readonly jobs?: readonly string[];
  /** The digest of the state after the round. */
  readonly digest: string;
  /** The members and the window after the round, according to the log. */
  readonly members: readonly Member[];
  readonly concurrency: number;
}

/** The parts that the model uses to create and compare states. */
export interface ModelParts {
  readonly factory: StateFactory<AnyState>;
  readonly codec: Codec | undefined;
  readonly digest: (state: AnyState) => string;
  /** The snapshot from which the cluster is restored, if any. */
  readonly backup: Backup | undefined;
}

/**
 * A simple reference model of the rules for membership and for applying entries (P9, P10, P12). It applies one log to one state, round by round. In
 * this way, it determines the voters of each round in the window, and the state that every node must have after each round.
 */
export class LogModel {
  readonly #state: AnyState;
  readonly #codec: Codec;
  readonly #digest: (state: AnyState) => string;
  readonly #membership: MembershipModel;
  readonly #rounds: ModelRound[];
  /** Every incarnation that has ever been in the founding or in the log. */
  readonly named: Set<IncarnationId>;
  /** The application entries that take effect, by round. */
  readonly entries: (AnyLogEntry | undefined)[];
  /** The application entries that have no effect because of their tickets, by round. */
  readonly skipped: Map<RoundNum, { readonly id: string; readonly reason: SkipReason }> = new Map();
  // The sessions begin empty even in a cluster that is restored from a backup, because no simulated client uses a session of the former cluster
  // there.
  readonly #sessions = new SessionModel();
  readonly #reader = new ByteReader();

  constructor(founding: Founding, { backup, factory, codec, digest }: ModelParts) {
    const { members, concurrency, incarnations } = founding;
    this.#codec = codec ?? jsonCodec;
    this.#state = backup?.state ?? factory.create();
    this.#digest = digest;
    this.#membership = new MembershipModel(founding);
    this.named = new Set(incarnations.map(([, incarnation]) => incarnation));
    const first = { outcome: undefined, digest: digest(this.#state), members, concurrency };
    this.#rounds = Array.from({ length: (backup?.round ?? 0) + 1 }, () => first);
    this.entries = this.#rounds.map(() => undefined);
  }

  /** The last round applied. */
  get applied(): RoundNum {
    return this.#rounds.length - 1;
  }

  /** The last round whose voters are known. */
  get reach(): RoundNum {
    return this.#membership.reach;
  }

  /** The members after the last round applied, according to the log. */
  get members(): readonly Member[] {
    return this.#membership.members;
  }

  isMember(node: NodeId): boolean {
    return this.members.some(({ id }) => id === node);
  }

  round(round: RoundNum): ModelRound | undefined {
    return this.#rounds[round];
  }

  votersOf(round: RoundNum): Voters | undefined {
    return this.#membership.voters[round];
  }

  /** The voters of round `reach + 1`, the first round whose voters are not fixed yet. Later entries can still change them. */
  get nextVoters(): Voters {
    return this.#membership.nextVoters;
  }

  /** Applies the entry of the next round. */
  apply(entry: Entry): void {
    const round = this.applied + 1;
    const membership = this.#membership;
    let { digest } = this.#rounds.at(-1) as ModelRound;
    let outcome: unknown;
    const jobs: string[] = [];
    let value: AnyLogEntry | undefined;
    if (entry.kind === 'application' && !this.#skips(round, entry)) {
      const id = new TextDecoder().decode(entry.id);
      value = { ...(this.#codec.decode(payloadOf(entry)) as { type: string }), id };
      outcome = this.#applyToState(round, value, jobs);
      digest = this.#digest(this.#state);
    }
    const change = changeOf(entry);
    if (change !== undefined && 'type' in change) membership.change(round, change);
    else if (change !== undefined && membership.rejoin(round, change)) this.named.add(change.incarnation);
    membership.extend(round);
    const { members, concurrency } = membership;
    this.#rounds.push({ outcome, jobs, digest, members, concurrency });
    this.entries.push(value);
  }

  #skips(round: RoundNum, entry: Entry): boolean {
    const bytes = ticketBytesOf(entry);
    if (bytes === undefined) return false;
    this.#reader.open(bytes);
    const reason = this.#sessions.take(readTicket(this.#reader), round);
    if (reason !== undefined) this.skipped.set(round, { id: new TextDecoder().decode(entry.id), reason });
    return reason !== undefined;
  }

  #applyToState(round: RoundNum, value: AnyLogEntry, jobs: string[]): unknown {
    const membership = this.#membership;
    let members: readonly Member[] = membership.members;
    let { concurrency } = membership;
    const context: ApplyContext<never> = {
      round,
      change: () => {},
      setMembers: (next) => {
        members = [...next];
      },
      setConcurrency: (next) => {
        concurrency = next;
      },
    };
    const outcome = this.#state.apply(value as never, notingJobs(context, jobs));
    membership.setMembers(round, members);
    membership.setConcurrency(concurrency);
    return outcome;
  }
}
