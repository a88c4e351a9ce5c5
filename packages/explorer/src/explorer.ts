import type { Message } from '@paxakos/core/contracts';
import { type ExploredWorld, idOf } from './explored-world.ts';
import { type Fact, isEphemeral } from './fact.ts';
import { FactRegistry } from './fact-registry.ts';
import { FactSetChecks } from './fact-set-checks.ts';
import { FactSets } from './fact-sets.ts';
import { GrowingInts } from './growing-ints.ts';
import { HashIndex } from './hash-index.ts';
import { mixed } from './hash-of.ts';
import { hasObsoleteMessages, isObsolete } from './is-obsolete.ts';
import type { LocalEvent } from './local-event.ts';
import { type LocalState, LocalStates } from './local-states.ts';
import { type ReachedGoal, ReachedGoals } from './reached-goals.ts';
import { textOfMessage } from './text-of-message.ts';
import { WorldSetup } from './world-setup.ts';

/** The result of an exploration. */
export interface Exploration {
  readonly world: string;
  /** The number of distinct states, and the number of transitions between them. */
  readonly states: number;
  readonly transitions: number;
  /** The search depth: the fewest events needed to reach the most distant state. */
  readonly depth: number;
  /** True if all states of the world were explored. */
  readonly isWhole: boolean;
  readonly localStates: number;
  readonly factSets: number;
  /** The broken rule, and the shortest sequence of events that breaks it. */
  readonly violation: { readonly rule: string; readonly trace: readonly string[] } | undefined;
  /** The goals of the world that were reached. `unreached` contains the names of all other goals. */
  readonly reached: readonly ReachedGoal[];
  readonly unreached: readonly string[];
}

export interface ExplorationLimits {
  /** The number of states after which the exploration ends. Default: no limit. */
  readonly states?: number;
}

/** The result of applying an event to a node in a given state. States and facts are identified by index. */
interface Outcome {
  readonly state: number;
  readonly facts: readonly number[];
  readonly broken: string | undefined;
}

const budgets = ['crashes', 'losses', 'snapshots', 'wakes'] as const;
const spends = { crash: 0, lose: 1, snapshot: 2, wake: 3 } as const;
const budgetBits = 4;
const plainEvents = ['write', 'append', 'start', 'crash', 'lose', 'snapshot', 'wake'] as const;
/** The message types that the lives of one incarnation use to detect each other. */
const aboutLives = new Set<Message['type']>(['announce', 'announced', 'challenge', 'response', 'overlap']);

/**
 * Explores all states of a world, breadth-first. A message can arrive at any time after it was sent, any number of times, or never. A world
 * state therefore consists of each node's local state, plus every message sent so far. A node that is down is equivalent to one that
 * receives nothing. States are distinguished by 64-bit hashes.
 */
export class Explorer {
  readonly #world: ExploredWorld;
  readonly #processes: readonly string[];
  readonly #nodes: readonly LocalStates[];
  readonly #registry = new FactRegistry();
  readonly #factSets: FactSets;
  readonly #outcomes: Map<number, Outcome>[][];
  readonly #seen = new HashIndex();
  /**
   * All world states in one flat list. Each consists of one local-state index per node, the index of its fact set, and the remaining
   * budgets for crashes and other limited events.
   */
  readonly #states = new GrowingInts();
  readonly #parents = new GrowingInts();
  /** The event that led to each state: the node where it happened, and either the fact that was delivered or the kind of event. */
  readonly #events = new GrowingInts();
  #transitions = 0;
  readonly #hasObsoleteMessages: boolean;
  readonly #goals: ReachedGoals;
  #violation: Exploration['violation'];

  constructor(world: ExploredWorld) {
    this.#world = world;
    this.#hasObsoleteMessages = hasObsoleteMessages(world);
    this.#processes = `${world.founders}${world.newcomers ?? ''}${world.copies ?? ''}`.split('');
    this.#nodes = this.#processes.map((process) => new LocalStates(world, process));
    this.#outcomes = this.#processes.map(() => []);
    this.#obsolete = this.#processes.map(() => []);
    const checks = new FactSetChecks(world, this.#registry);
    this.#goals = new ReachedGoals(world.goals, this.#registry, checks);
    this.#factSets = new FactSets(this.#registry, checks, (added, facts) =>
      this.#checkGoals(this.#registry.at(added).fact, facts),
    );
  }

  get #width(): number {
    return this.#processes.length + 2;
  }

  run({ states: limit = Number.POSITIVE_INFINITY }: ExplorationLimits = {}): Exploration {
    let depth = 0;
    let levelEnd = 1;
    let at = 0;
    try {
      this.#begin();
      for (; at < this.#parents.length && this.#violation === undefined; at += 1) {
        if (at === levelEnd) {
          depth += 1;
          levelEnd = this.#parents.length;
        }
        if (this.#parents.length >= limit) break;
        this.#expand(at);
      }
    } catch (error) {
      this.#violation = { rule: `before the exploration: ${(error as Error).message}`, trace: [] };
    }
    const isWhole = at === this.#parents.length && this.#violation === undefined;
    return {
      world: this.#world.name,
      states: this.#parents.length,
      transitions: this.#transitions,
      depth,
      isWhole,
      localStates: this.#nodes.reduce((sum, { size }) => sum + size, 0),
      factSets: this.#factSets.size,
      violation: this.#violation,
      reached: this.#goals.reached,
      unreached: this.#goals.unreached,
    };
  }

  /** Checks whether a new fact satisfies one of the world's goals. Facts from before the exploration do not count. */
  #checkGoals(added: Fact, facts: readonly number[]): void {
    const states = this.#parents.length;
    if (states > 0) this.#goals.check(added, facts, states);
  }

  #begin(): void {
    let set = 0;
    const note = (fact: Fact): void => {
      set = this.#factSets.with(set, [this.#registry.add(fact).index]);
    };
    this.#beginStrangers(note);
    const setup = new WorldSetup(this.#world, this.#processes, this.#nodes, (fact, underWay) =>
      note(fact.type === 'sent' ? { ...fact, to: underWay } : fact),
    );
    const locals = setup.run().map(({ index }) => index);
    const left = budgets.reduce((sum, name, index) => sum + ((this.#world[name] ?? 0) << (index * budgetBits)), 0);
    this.#visit(locals, set, left, -1, -1);
  }

  /** Replays the history of the other cluster. Only its messages matter here. */
  #beginStrangers(note: (fact: Fact) => void): void {
    const { founders, lost, strangers } = this.#world;
    if (strangers === undefined) return;
    const processes = founders.toUpperCase().split('');
    const world = { ...this.#world, before: strangers };
    const nodes = processes.map((process) => new LocalStates(world, process));
    const setup = new WorldSetup(world, processes, nodes, (fact) => {
      if (fact.type === 'sent' && !lost.includes(fact.message.type)) note({ ...fact, type: 'strayed', to: founders });
    });
    setup.run();
  }

  /**
   * Adds a state unless it is already known. Two states count as the same if they differ only in messages that can no longer
   * matter.
   */
  #visit(locals: readonly number[], set: number, left: number, parent: number, event: number): void {
    let first = mixed(left + 0x51ed270b);
    let second = mixed(left ^ 0x2545f491);
    for (const local of locals) {
      first = mixed(Math.imul(first, 31) ^ local);
      second = mixed(Math.imul(second, 0x01000193) + local + 0x7ed55d16);
    }
    const states = locals.map((local, node) => (this.#nodes[node] as LocalStates).at(local));
    for (const fact of this.#factSets.open(set)) {
      const receivers = this.#receivers(fact);
      const live = receivers === 0 ? 0 : this.#live(fact, receivers, states, left);
      if (receivers !== 0 && live === 0) continue;
      first = (first ^ mixed(fact * 64 + live + 1)) >>> 0;
      second = (second ^ mixed(fact * 64 + live + 0x5000001)) >>> 0;
    }
    const next = this.#parents.length;
    if (this.#seen.add(first, second, next) < next) return;
    for (const local of locals) this.#states.push(local);
    this.#states.push(set);
    this.#states.push(left);
    this.#parents.push(parent);
    this.#events.push(event);
  }

  /**
   * Caches whether a message can still matter, for each node and local state. Each pairing of a message with a set of still-possible faults
   * takes two bits: 0 if not computed yet, 1 if the message can matter, 2 if it cannot.
   */
  readonly #obsolete: Uint8Array[][];

  /** Returns a bitmask of the receivers that a message can still affect. */
  #live(fact: number, receivers: number, states: readonly LocalState[], left: number): number {
    if (!this.#hasObsoleteMessages) return receivers;
    let live = 0;
    for (let node = 0; node < states.length; node += 1)
      if ((receivers & (1 << node)) !== 0 && !this.#isObsolete(fact, node, states[node] as LocalState, left))
        live |= 1 << node;
    return live;
  }

  #isFaulty(node: number): boolean {
    return (this.#world.faulty ?? this.#processes).includes(this.#processes[node] as string);
  }

  #isObsolete(fact: number, node: number, { index, progress }: LocalState, left: number): boolean {
    const crash = (left & 15) > 0 && this.#isFaulty(node);
    const loss = ((left >> budgetBits) & 15) > 0 && this.#isFaulty(node);
    const shift = (crash ? 2 : 0) + (loss ? 4 : 0);
    const byState = this.#obsolete[node] as Uint8Array[];
    let answers = byState[index];
    if (answers === undefined || fact >= answers.length) {
      const longer = new Uint8Array(Math.max(fact + 1, this.#registry.size));
      if (answers !== undefined) longer.set(answers);
      byState[index] = longer;
      answers = longer;
    }
    const known = ((answers[fact] as number) >> shift) & 3;
    if (known > 0) return known === 2;
    const { fact: said } = this.#registry.at(fact);
    const sendsEntries = !this.#world.lost.includes('entries');
    const isNeverNeeded = said.type === 'sent' && isObsolete(said.message, progress, { crash, loss }, sendsEntries);
    answers[fact] = (answers[fact] as number) | ((isNeverNeeded ? 2 : 1) << shift);
    return isNeverNeeded;
  }

  #expand(at: number): void {
    const width = this.#width;
    const locals = this.#processes.map((_, node) => this.#states.at(at * width + node));
    const set = this.#states.at(at * width + width - 2);
    const left = this.#states.at(at * width + width - 1);
    for (let node = 0; node < locals.length; node += 1) {
      const state = (this.#nodes[node] as LocalStates).at(locals[node] as number);
      for (const [code, name] of plainEvents.entries()) {
        if (!this.#may(node, state, name, left)) continue;
        const spent = name in spends ? 1 << (spends[name as keyof typeof spends] * budgetBits) : 0;
        this.#follow(at, node, code, locals, set, left - spent);
      }
      if (state.isBusy) continue;
      for (const fact of this.#factSets.open(set)) {
        if ((this.#receivers(fact) & (1 << node)) === 0) continue;
        this.#follow(at, node, plainEvents.length + fact, locals, set, left);
      }
    }
  }

  #may(node: number, state: LocalState, name: (typeof plainEvents)[number], left: number): boolean {
    const has = (spend: keyof typeof spends): boolean => ((left >> (spends[spend] * budgetBits)) & 15) > 0;
    switch (name) {
      case 'write':
        return state.mayWrite;
      case 'start':
        return state.mayStart;
      case 'append':
        return state.mayAppend && !state.isBusy;
      case 'wake':
        return state.mayWake && has(name);
      default:
        return has(name) && this.#isFaulty(node);
    }
  }

  readonly #masks: number[] = [];

  /** Returns a message's receivers as a bitmask. Facts other than messages have no receivers. */
  #receivers(fact: number): number {
    const known = this.#masks[fact];
    if (known !== undefined) return known;
    const { fact: said } = this.#registry.at(fact);
    const mask =
      said.type === 'sent' || said.type === 'strayed'
        ? this.#processes.reduce((bits, process, at) => (said.to.includes(idOf(process)) ? bits | (1 << at) : bits), 0)
        : 0;
    this.#masks[fact] = mask;
    return mask;
  }

  #follow(at: number, node: number, code: number, locals: readonly number[], set: number, left: number): void {
    const event = code * this.#processes.length + node;
    try {
      const next = [...locals];
      const facts = this.#happen(next, node, code, set);
      this.#factSets.open(set);
      const isNew = next.some((local, other) => local !== locals[other]);
      if (!isNew && facts.every((fact) => this.#factSets.holds(fact))) return;
      this.#transitions += 1;
      this.#visit(next, this.#factSets.with(set, facts), left, at, event);
    } catch (error) {
      this.#fail(at, event, (error as Error).message);
    }
  }

  /**
   * Applies an event to a process, and returns the resulting facts. In a world with copied disks, the `aboutLives` messages are delivered
   * immediately and left out of the result.
   */
  #happen(locals: number[], node: number, code: number, set: number): readonly number[] {
    const { state, facts, broken } = this.#outcome(node, locals[node] as number, code, set);
    if (broken !== undefined) throw new Error(broken);
    locals[node] = state;
    if (this.#world.copies === undefined) return facts;
    return facts.flatMap((fact) => {
      const { fact: said } = this.#registry.at(fact);
      if (said.type !== 'sent' || !aboutLives.has(said.message.type)) return [fact];
      const receivers = this.#receivers(fact);
      return locals.flatMap((local, at) => {
        const isReached = (receivers & (1 << at)) !== 0 && !(this.#nodes[at] as LocalStates).at(local).isBusy;
        return isReached ? this.#happen(locals, at, plainEvents.length + fact, set) : [];
      });
    });
  }

  #outcome(node: number, local: number, code: number, set: number): Outcome {
    const outcomes = this.#outcomes[node] as Map<number, Outcome>[];
    const known = outcomes[local]?.get(code);
    if (known !== undefined) return known;
    const outcome = this.#compute(node, local, code, set);
    const ofState = outcomes[local] ?? new Map<number, Outcome>();
    outcomes[local] = ofState.set(code, outcome);
    return outcome;
  }

  #compute(node: number, local: number, code: number, set: number): Outcome {
    const states = this.#nodes[node] as LocalStates;
    try {
      const { state, facts } = states.step(states.at(local), this.#event(code));
      const lasting = facts.filter((fact) => !isEphemeral(fact));
      for (const fact of facts) if (isEphemeral(fact)) this.#checkGoals(fact, this.#factSets.open(set));
      return { state: state.index, facts: lasting.map((fact) => this.#registry.add(fact).index), broken: undefined };
    } catch (error) {
      return { state: local, facts: [], broken: (error as Error).message };
    }
  }

  #event(code: number): LocalEvent {
    const plain = plainEvents[code];
    if (plain !== undefined) return { type: plain };
    const { fact } = this.#registry.at(code - plainEvents.length);
    if (fact.type !== 'sent' && fact.type !== 'strayed') throw new Error(`the fact "${fact.type}" is not a message`);
    return { type: fact.type === 'sent' ? 'deliver' : 'stray', sender: fact.sender, message: fact.message };
  }

  #fail(at: number, event: number, rule: string): void {
    if (this.#violation !== undefined) return;
    const events = [event];
    for (let state = at; state > 0; state = this.#parents.at(state)) events.push(this.#events.at(state));
    this.#violation = { rule, trace: events.reverse().map((code) => this.#describe(code)) };
  }

  #describe(event: number): string {
    const id = this.#processes[event % this.#processes.length] as string;
    const happened = this.#event(Math.floor(event / this.#processes.length));
    if (!('sender' in happened)) return `${id}: ${happened.type}`;
    return `${id} ← ${happened.sender.life}: ${textOfMessage(happened.message)}`;
  }
}
