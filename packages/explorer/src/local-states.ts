import type { ExploredWorld } from './explored-world.ts';
import type { Fact } from './fact.ts';
import { HashIndex } from './hash-index.ts';
import { hashOf } from './hash-of.ts';
import type { LifeStart, LocalEvent, Progress } from './local-event.ts';
import { LocalNode } from './local-node.ts';

/** A state of one process, and the event that led to this state within the current life. */
export interface LocalState {
  readonly index: number;
  readonly lifeStart: LifeStart;
  /** Undefined at the beginning of a life. */
  readonly before: { readonly state: LocalState; readonly event: LocalEvent } | undefined;
  readonly mayWrite: boolean;
  readonly isBusy: boolean;
  readonly mayStart: boolean;
  readonly mayAppend: boolean;
  readonly mayWake: boolean;
  readonly progress: Progress;
}

/** The result of applying an event to a node. */
export interface Step {
  readonly state: LocalState;
  /** The facts in the order in which they happened. */
  readonly facts: readonly Fact[];
}

/**
 * All the states that one process has reached. The same events always lead to the same protocol, so each state is stored as a sequence of
 * events.
 */
export class LocalStates {
  readonly #world: ExploredWorld;
  readonly #process: string;
  readonly #known = new HashIndex();
  readonly #states: LocalState[] = [];

  constructor(world: ExploredWorld, process: string) {
    this.#world = world;
    this.#process = process;
  }

  get size(): number {
    return this.#states.length;
  }

  at(index: number): LocalState {
    return this.#states[index] as LocalState;
  }

  /** Begins a life. */
  begin(lifeStart: LifeStart): Step {
    const node = new LocalNode(this.#world, this.#process, lifeStart);
    return { facts: node.takeFacts(), state: this.#note(node, lifeStart, undefined) };
  }

  /** Returns the information that a clone starts with, given a copy of this node's disk. The clone can start at any time. */
  copyOf(state: LocalState): LifeStart {
    return { ...this.#rebuild(state).nextLife(false), life: 1, isDormant: true };
  }

  /** Returns the result of an event. Throws if the event breaks a rule. */
  step(state: LocalState, event: LocalEvent): Step {
    if (event.type === 'start') return this.begin({ ...state.lifeStart, isDormant: false });
    const node = this.#rebuild(state);
    if (event.type === 'crash' || event.type === 'lose') {
      const lifeStart = node.nextLife(event.type === 'lose');
      const { state: restarted, facts } = this.begin(lifeStart);
      return { state: restarted, facts: [node.endedAs(lifeStart), ...facts] };
    }
    node.happen(event);
    return { facts: node.takeFacts(), state: this.#note(node, state.lifeStart, { state, event }) };
  }

  #rebuild(state: LocalState): LocalNode {
    const events: LocalEvent[] = [];
    for (let at = state.before; at !== undefined; at = at.state.before) events.push(at.event);
    const node = new LocalNode(this.#world, this.#process, state.lifeStart);
    for (const event of events.reverse()) node.happen(event);
    node.takeFacts();
    return node;
  }

  #note(node: LocalNode, lifeStart: LifeStart, before: LocalState['before']): LocalState {
    const [first, second] = hashOf(node.fingerprint);
    const next = this.#states.length;
    const index = this.#known.add(first, second, next);
    if (index < next) return this.at(index);
    const { mayWrite, isBusy, mayStart, mayAppend, mayWake, progress } = node;
    const state = { index, lifeStart, before, mayWrite, isBusy, mayStart, mayAppend, mayWake, progress };
    this.#states.push(state);
    return state;
  }
}
