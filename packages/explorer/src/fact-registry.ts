import type { RoundNum } from '@paxakos/core/contracts';
import { fingerprint } from '@paxakos/core/internal/protocol';
import { textOf } from './entry-of.ts';
import type { Fact } from './fact.ts';
import { nameOf } from './name-of.ts';

/** A fact, together with what it asserts about individual rounds. */
export interface RegisteredFact {
  readonly index: number;
  readonly fact: Fact;
  readonly text: string;
  /** The entry that the fact assigns to each combination of a round and a coordination number. Rule P4 permits only one. */
  readonly assignments: readonly { readonly round: RoundNum; readonly number: string; readonly text: string }[];
  /** The entries that are committed according to this fact. */
  readonly committed: readonly { readonly round: RoundNum; readonly text: string }[];
  /** The facts that contradict this one, with the reason. */
  readonly conflicts: Map<number, string>;
}

const decoder = new TextDecoder();

function assignmentsOf(fact: Fact): RegisteredFact['assignments'] {
  if (fact.type === 'accepted') return [fact];
  if (fact.type !== 'sent' || fact.message.type !== 'propose') return [];
  const { number, from, entries } = fact.message;
  return entries.map((entry, index) => ({ round: from + index, number: nameOf(number), text: textOf(entry) }));
}

function committedOf(fact: Fact): RegisteredFact['committed'] {
  if (fact.type === 'known') return [fact];
  if (fact.type !== 'sent') return [];
  const { message } = fact;
  if (message.type === 'commit')
    return message.ids.map((id, index) => ({ round: message.from + index, text: decoder.decode(id) }));
  if (message.type !== 'entries') return [];
  return message.entries.map(({ round, entry }) => ({ round, text: textOf(entry) }));
}

/** Assigns an index to each fact, and tracks which facts contradict each other. */
export class FactRegistry {
  readonly #facts: RegisteredFact[] = [];
  readonly #indexes = new Map<string, number>();
  /** The facts about each subject, such as a committed round, grouped by what they assert about it. */
  readonly #claims = new Map<string, Map<string, number[]>>();

  get size(): number {
    return this.#facts.length;
  }

  at(index: number): RegisteredFact {
    return this.#facts[index] as RegisteredFact;
  }

  add(fact: Fact): RegisteredFact {
    const text = fingerprint(fact);
    const known = this.#indexes.get(text);
    if (known !== undefined) return this.at(known);
    const index = this.#facts.length;
    const [assignments, committed] = [assignmentsOf(fact), committedOf(fact)];
    const added: RegisteredFact = { index, fact, text, assignments, committed, conflicts: new Map() };
    this.#facts.push(added);
    this.#indexes.set(text, index);
    for (const { round, number, text: entry } of assignments)
      this.#claim(added, `P4: ${number} is used for two entries in round ${round}`, entry);
    for (const { round, text: entry } of committed) {
      this.#claim(added, `agreement: two entries are committed in round ${round}`, entry);
      if (entry !== 'noop') this.#claim(added, `H53: contradictory results for ${entry}`, 'committed');
    }
    if (fact.type === 'denied') this.#claim(added, `H53: contradictory results for ${fact.text}`, 'failed');
    return added;
  }

  #claim(added: RegisteredFact, subject: string, what: string): void {
    const claims = this.#claims.getOrInsertComputed(subject, () => new Map<string, number[]>());
    for (const [other, indexes] of claims) {
      if (other === what) continue;
      for (const index of indexes) {
        const reason = `${subject}: ${what} and ${other}`;
        added.conflicts.set(index, reason);
        this.at(index).conflicts.set(added.index, reason);
      }
    }
    claims.set(what, [...(claims.get(what) ?? []), added.index]);
  }
}
