// Queries: the round of the last note is a register that only grows. So a query is linearizable if it returns the round of a note, and no
// lower one than any append or query that had ended before it began. A watch begins like a query, grows, and reaches the last note.
import assert from 'node:assert/strict';
import type { QueryCalls } from '@paxakos/coordination';
import { ownQueries } from '@paxakos/coordination/internal';
import type { AnyLogEntry, Commit } from '@paxakos/core';
import { type DecoratedState, OwnState } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { impatience, outcomeOf, repeat } from './steps.ts';

const functions = { lastRound: (own: OwnState): number => own.lastNote?.round ?? 0 };
type Calls = QueryCalls<typeof functions>;
type Asker = Participant<{ readonly ownQueries?: Calls; append(entry: AnyLogEntry): Promise<Commit<number>> }>;

const callsOf = ({ apis }: Asker): Calls => apis.ownQueries ?? (apis as unknown as Calls);

class Queries implements WorkloadRun<Asker['apis']> {
  readonly #rounds = new Set([0]);
  readonly #watched = new Map<Asker, number>();
  /** The highest round that an append or a linearizable query has returned. */
  #floor = 0;
  #ids = 0;

  async run(participant: Asker): Promise<void> {
    const { context } = participant;
    this.#watch(participant).catch((error: unknown) => {
      if (!context.signal.aborted) context.reportViolation(`queries: ${String(error)}`);
    });
    await repeat(participant, 500, () =>
      context.random.chance(0.4) ? this.#append(participant) : this.#query(participant),
    );
  }

  async #append({ apis }: Asker): Promise<boolean> {
    this.#ids += 1;
    const outcome = await outcomeOf(
      apis.append({ id: `queried ${this.#ids}`, type: 'note' }).then((commit) => commit.applied()),
    );
    if ('value' in outcome) this.#floor = Math.max(this.#floor, outcome.value);
    return 'value' in outcome;
  }

  async #query(participant: Asker): Promise<boolean> {
    const { node, context } = participant;
    const floor = this.#floor;
    if (node !== undefined && node.round < floor) context.count('a member that is behind gets a query');
    const outcome = await outcomeOf(callsOf(participant).query('lastRound', undefined, impatience(participant, 500)));
    if ('error' in outcome) return false;
    this.#check('a query', outcome.value, floor);
    this.#floor = Math.max(this.#floor, outcome.value);
    return true;
  }

  async #watch(participant: Asker): Promise<void> {
    const { signal } = participant.context;
    let floor = this.#floor;
    this.#watched.set(participant, -1);
    try {
      for await (const round of callsOf(participant).watch('lastRound', undefined, { signal })) {
        this.#check('a watch', round, floor);
        this.#watched.set(participant, round);
        floor = round + 1;
      }
    } catch (error) {
      // A watch ends with a node that fails.
      await outcomeOf(Promise.reject(error));
    } finally {
      this.#watched.delete(participant);
    }
  }

  #check(call: string, round: number, floor: number): void {
    assert(round >= floor, `${call} returns the note of round ${round}, but must see round ${floor}`);
    assert(this.#rounds.has(round), `${call} returns round ${round}, which has no note`);
  }

  checkState({ own: { lastNote } }: DecoratedState): void {
    this.#rounds.add(lastNote?.round ?? 0);
  }

  unmetCondition(current: readonly Asker[]): string | undefined {
    const isBehind = (participant: Asker): boolean => (this.#watched.get(participant) ?? this.#floor) < this.#floor;
    return current.some(isBehind) ? `a watch has not reached round ${this.#floor}` : undefined;
  }
}

const factory = { create: (): OwnState => assert.fail(), thaw: (frozen: never): OwnState => new OwnState(frozen) };

/** Appends notes, and reads them with queries and watches, on members and clients. */
export const queries: Workload = {
  name: 'queries',
  decorations: [ownQueries(factory, functions)],
  branches: ['a member that is behind gets a query'],
  create: () => new Queries() as never,
};
