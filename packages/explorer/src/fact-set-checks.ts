import type { CoordNum, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { Voters } from '@paxakos/simulator/internal/membership-model';
import type { ExploredWorld } from './explored-world.ts';
import type { FactRegistry, RegisteredFact } from './fact-registry.ts';
import { nameOf } from './name-of.ts';
import { votersOf } from './voters-of.ts';

/** Returns the voters of a round as text. */
export function textOfVoters(voters: Iterable<readonly [NodeId, IncarnationId]>): string {
  return [...voters]
    .map(([, incarnation]) => incarnation)
    .sort()
    .join();
}

/** The log derived from a set of facts, and the voters derived from that log. */
interface DerivedLog {
  readonly log: ReadonlyMap<RoundNum, string>;
  readonly voters: readonly Voters[];
}

/**
 * Checks these rules for the whole set of facts whenever a fact is added:
 *
 * - In each round, only one entry is ever chosen or committed (agreement).
 * - In each round, a coordination number stands for one entry (P4).
 * - A majority of the round's cluster has accepted each committed entry under one number (P6). An acceptance counts only if it
 *   comes from the incarnation that the log records for the member (P10).
 * - A proposal is inside the window (P9), and a majority of the round's cluster has promised its number (P5).
 * - All nodes derive the same voters from the log (P9, P10).
 * - If a node has reported that an entry will never be committed, the entry is not chosen (H53).
 */
export class FactSetChecks {
  readonly #world: ExploredWorld;
  readonly #registry: FactRegistry;

  constructor(world: ExploredWorld, registry: FactRegistry) {
    this.#world = world;
    this.#registry = registry;
  }

  /** Returns the rule that is broken by adding `added` to `facts`, or `undefined` if no rule is broken. */
  violation(added: RegisteredFact, facts: readonly number[], holds: (fact: number) => boolean): string | undefined {
    for (const [other, reason] of added.conflicts) if (holds(other)) return reason;
    const { fact, committed } = added;
    if (fact.type === 'accepted') {
      const all = [...facts, added.index];
      return this.#chosen(this.#derive(all), all, fact.round);
    }
    if (committed.length > 0) {
      const derived = this.#derive([...facts, added.index]);
      for (const { round, text } of committed) {
        const chosen = this.#chosenIn(derived, facts, round);
        if (!chosen.includes(text))
          return `P6: ${text} is committed in round ${round}, but a majority accepted only [${chosen.join()}]`;
      }
    }
    if (fact.type === 'governs') {
      const voters = textOfVoters(this.#derive(facts).voters[fact.from] ?? []);
      return voters === fact.voters
        ? undefined
        : `P9: ${fact.voters} vote in round ${fact.from}, but the voters in the log are ${voters}`;
    }
    if (fact.type === 'sent' && fact.message.type === 'propose') {
      const { number, from, entries } = fact.message;
      return this.#unfounded(this.#derive(facts), facts, number, from, from + entries.length - 1);
    }
    return undefined;
  }

  /** Returns the voters of each round that the window covers, according to these facts. */
  votersOf(facts: readonly number[]): readonly Voters[] {
    return this.#derive(facts).voters;
  }

  #derive(facts: readonly number[]): DerivedLog {
    const log = new Map<RoundNum, string>();
    for (const index of facts) for (const { round, text } of this.#registry.at(index).committed) log.set(round, text);
    return { log, voters: votersOf(this.#world, log) };
  }

  /** Returns every entry that a majority has accepted in a round under a single coordination number. */
  #chosenIn({ voters }: DerivedLog, facts: readonly number[], round: RoundNum): string[] {
    const governing = voters[round] ?? new Map<NodeId, IncarnationId>();
    const counts = new Map<string, { text: string; votes: number }>();
    for (const index of facts) {
      const { fact } = this.#registry.at(index);
      if (fact.type !== 'accepted' || fact.round !== round || governing.get(fact.node) !== fact.incarnation) continue;
      const count = counts.getOrInsertComputed(fact.number, () => ({ text: fact.text, votes: 0 }));
      count.votes += 1;
    }
    return [...counts.values()].filter(({ votes }) => votes * 2 > governing.size).map(({ text }) => text);
  }

  #chosen(derived: DerivedLog, facts: readonly number[], round: RoundNum): string | undefined {
    const chosen = this.#chosenIn(derived, facts, round);
    const [first] = chosen;
    if (first === undefined) return undefined;
    const known = derived.log.get(round) ?? first;
    const other = chosen.find((text) => text !== known);
    if (other !== undefined) return `agreement: ${known} and ${other} are chosen in round ${round}`;
    for (const index of facts) {
      const { fact } = this.#registry.at(index);
      if (fact.type === 'denied' && fact.text === first) return `H53: ${first} is chosen, but its append failed`;
    }
    return undefined;
  }

  #unfounded(
    { voters }: DerivedLog,
    facts: readonly number[],
    number: CoordNum,
    from: RoundNum,
    to: RoundNum,
  ): string | undefined {
    for (let round = from; round <= to; round += 1) {
      const governing = voters[round];
      if (governing === undefined)
        return `P9: an entry is proposed in round ${round}, but the window ends at ${voters.length - 1}`;
      const promised = this.#promisedFor(facts, number, round);
      const votes = [...governing.values()].filter((incarnation) => promised.has(incarnation)).length;
      if (votes * 2 <= governing.size)
        return `P5: round ${round} has a proposal under ${nameOf(number)} with promises from [${[...promised].join()}]`;
    }
    return undefined;
  }

  /** Returns the incarnations that have promised a coordination number for a round. */
  #promisedFor(facts: readonly number[], number: CoordNum, round: RoundNum): Set<IncarnationId> {
    const promised = new Set<IncarnationId>();
    const name = nameOf(number);
    for (const index of facts) {
      const { fact } = this.#registry.at(index);
      if (fact.type === 'promised' && fact.number === name) promised.add(fact.incarnation);
      if (fact.type !== 'sent' || fact.message.type !== 'promise') continue;
      const { message } = fact;
      if (nameOf(message.number) === name && message.from <= round && round <= message.through)
        promised.add(message.incarnation);
    }
    return promised;
  }
}
