import type { FactRegistry } from './fact-registry.ts';
import type { FactSetChecks } from './fact-set-checks.ts';
import { GrowingInts } from './growing-ints.ts';
import { HashIndex } from './hash-index.ts';
import { mixed } from './hash-of.ts';

/**
 * All fact sets reached so far. A set's index does not depend on the order in which its facts were added. Each set is stored as an earlier
 * set plus one added fact.
 */
export class FactSets {
  readonly #registry: FactRegistry;
  readonly #checks: FactSetChecks;
  readonly #onAdded: (added: number, facts: readonly number[]) => void;
  readonly #known = new HashIndex();
  readonly #before = new GrowingInts();
  readonly #added = new GrowingInts();
  readonly #first = new GrowingInts();
  readonly #second = new GrowingInts();
  /** The index of the set that is currently open. `#facts` and `#holds` are the contents of this set. */
  #open = -1;
  #facts: number[] = [];
  #holds: Uint8Array = new Uint8Array(1_024);

  /** `onAdded` is called once for each new set, with the added fact and all other facts. */
  constructor(
    registry: FactRegistry,
    checks: FactSetChecks,
    onAdded: (added: number, facts: readonly number[]) => void = () => {},
  ) {
    this.#registry = registry;
    this.#checks = checks;
    this.#onAdded = onAdded;
    this.#note(0, 0, -1, -1);
  }

  get size(): number {
    return this.#before.length;
  }

  /** Opens a set, and returns its facts. */
  open(set: number): readonly number[] {
    if (set === this.#open) return this.#facts;
    for (const fact of this.#facts) this.#holds[fact] = 0;
    const facts: number[] = [];
    for (let at = set; at > 0; at = this.#before.at(at)) facts.push(this.#added.at(at));
    this.#facts = facts.reverse();
    for (const fact of facts) this.#hold(fact);
    this.#open = set;
    return facts;
  }

  /** Returns whether the open set contains a fact. */
  holds(fact: number): boolean {
    return this.#holds[fact] === 1;
  }

  /** Returns the index of the union of `set` and `facts`. Throws if the facts contradict each other. */
  with(set: number, facts: readonly number[]): number {
    let at = set;
    let isNew = false;
    let first = this.#first.at(set);
    let second = this.#second.at(set);
    for (const [index, fact] of facts.entries()) {
      this.open(set);
      if (this.holds(fact) || facts.indexOf(fact) < index) continue;
      first = (first ^ mixed(fact * 2 + 1)) | 0;
      second = (second ^ mixed(fact * 2 + 0x10001)) | 0;
      const next = this.#before.length;
      const known = this.#known.add(first >>> 0, second >>> 0, next);
      if (known === next) {
        this.#push(first, second, at, fact);
        this.#check(at, fact);
        isNew = true;
      }
      at = known;
    }
    if (isNew) this.open(set);
    return at;
  }

  #check(before: number, added: number): void {
    const facts = this.open(before);
    const violation = this.#checks.violation(this.#registry.at(added), facts, (fact) => this.holds(fact));
    if (violation !== undefined) throw new Error(violation);
    this.#onAdded(added, facts);
  }

  #hold(fact: number): void {
    if (fact >= this.#holds.length) {
      const longer = new Uint8Array(Math.max(fact + 1, this.#holds.length * 2));
      longer.set(this.#holds);
      this.#holds = longer;
    }
    this.#holds[fact] = 1;
  }

  #note(first: number, second: number, before: number, added: number): void {
    this.#known.add(first, second, this.#before.length);
    this.#push(first, second, before, added);
  }

  #push(first: number, second: number, before: number, added: number): void {
    this.#before.push(before);
    this.#added.push(added);
    this.#first.push(first);
    this.#second.push(second);
  }
}
