import type { ClusterId, NodeId } from '@paxakos/core/contracts';
import { type ExploredWorld, idOf, type SetupStep } from './explored-world.ts';
import { type EphemeralFact, type Fact, isEphemeral } from './fact.ts';
import { firstLifeStart, type LocalEvent } from './local-event.ts';
import type { LocalState, LocalStates, Step } from './local-states.ts';

const messagesMax = 10_000;

interface Delivery {
  readonly to: number;
  readonly event: LocalEvent;
}

/** Called with each new fact. If the fact is a message, `underWay` names the receivers that it has not reached yet. */
type OnFact = (fact: Exclude<Fact, EphemeralFact>, underWay: string) => void;

/** Brings a world to the state in which its exploration begins. First, the founders meet. Then, the steps in `before` happen. */
export class WorldSetup {
  readonly #world: ExploredWorld;
  readonly #processes: readonly string[];
  readonly #nodes: readonly LocalStates[];
  readonly #onFact: OnFact;
  readonly #locals: LocalState[] = [];
  #pending: Delivery[] = [];
  /** The nodes that receive messages in the current step. */
  #reached: string;
  /** The cluster that newcomers are told to join. */
  #cluster: ClusterId | undefined;

  constructor(world: ExploredWorld, processes: readonly string[], nodes: readonly LocalStates[], onFact: OnFact) {
    this.#world = world;
    this.#processes = processes;
    this.#nodes = nodes;
    this.#onFact = onFact;
    this.#reached = processes.map(idOf).join('');
  }

  /** Returns the state of each process. */
  run(): readonly LocalState[] {
    for (const id of this.#world.founders) this.#start(id, 'founder');
    this.#deliverPending();
    for (const step of this.#world.before ?? []) this.#take(step);
    for (const node of this.#locals.keys()) this.#happen(node, { type: 'begin' });
    for (const copy of this.#world.copies ?? '') this.#copy(copy);
    return this.#locals;
  }

  #indexOf(id: NodeId): number {
    return this.#processes.findIndex((process) => idOf(process) === id);
  }

  #copy(copy: string): void {
    const node = this.#indexOf(idOf(copy));
    const lifeStart = (this.#nodes[node] as LocalStates).copyOf(this.#locals[node] as LocalState);
    const index = this.#processes.indexOf(copy);
    this.#locals[index] = (this.#nodes[index] as LocalStates).begin(lifeStart).state;
  }

  #take({ at, does, texts, reaches }: SetupStep): void {
    this.#reached = reaches ?? this.#processes.map(idOf).join('');
    if (does === 'start') this.#start(at, 'newcomer');
    else
      this.#happen(
        this.#indexOf(at),
        does === 'append' ? { type: 'prepend', texts: texts?.split(' ') ?? [] } : { type: does },
      );
    this.#deliverPending();
  }

  #start(id: NodeId, origin: 'founder' | 'newcomer'): void {
    const node = this.#indexOf(id);
    this.#advance(node, (this.#nodes[node] as LocalStates).begin(firstLifeStart(origin, this.#cluster)));
  }

  #happen(node: number, event: LocalEvent): void {
    const state = this.#locals[node];
    if (state === undefined) throw new Error(`${this.#processes[node]} is used in a step before it has started`);
    this.#advance(node, (this.#nodes[node] as LocalStates).step(state, event));
  }

  #advance(node: number, { state, facts }: Step): void {
    this.#locals[node] = state;
    for (const fact of facts) {
      if (isEphemeral(fact)) continue;
      if (fact.type !== 'sent') {
        this.#onFact(fact, '');
        continue;
      }
      const { message, sender, to } = fact;
      this.#cluster ??= sender.cluster;
      const others = to.split('').filter((id) => !this.#reached.includes(id));
      // A message that arrives during the setup does not arrive again during the exploration.
      this.#onFact(fact, this.#world.lost.includes(message.type) ? '' : others.join(''));
      const event: LocalEvent = { type: 'deliver', sender, message };
      for (const id of to) if (this.#reached.includes(id)) this.#pending.push({ to: this.#indexOf(id), event });
    }
  }

  #deliverPending(): void {
    for (let count = 0; this.#pending.length > 0; count += 1) {
      if (count > messagesMax) throw new Error(`the nodes still send messages after ${messagesMax} deliveries`);
      const [{ to, event }] = this.#pending as [Delivery];
      this.#pending = this.#pending.slice(1);
      if (this.#locals[to] !== undefined) this.#happen(to, event);
    }
  }
}
