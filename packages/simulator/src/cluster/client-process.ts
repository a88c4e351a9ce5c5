import { Life } from '../engine/life.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { SimulatedEnvironment } from './simulated-environment.ts';

/** The longest time between two faults of a process, and the longest fault, in ms. */
const calmMsMax = 5_000;
const faultMsMax = 2_500;

/** Starts the processes of `driveClient`, if the application has that option. */
export function startClientProcesses(world: SimulatedEnvironment, hasFaults: boolean): void {
  if (world.checked.application.driveClient === undefined) return;
  for (const id of ['client-1', 'client-2']) new ClientProcess(world, id).begin(hasFaults);
}

/**
 * A process on the bus that is not a node. Its faults come from a separate random sequence, so adding such a process does not change the other faults
 * of a seed.
 */
class ClientProcess {
  readonly #world: SimulatedEnvironment;
  readonly #id: string;
  readonly #random: SeededRandom;
  readonly #nodes: readonly string[];
  #life: Life | undefined;

  constructor(world: SimulatedEnvironment, id: string) {
    this.#world = world;
    this.#id = id;
    this.#random = world.random.fork(id);
    this.#nodes = [...world.plan.founders, ...world.plan.spares];
  }

  begin(hasFaults: boolean): void {
    this.#start();
    const { plan, scheduler } = this.#world;
    let at = this.#random.below(calmMsMax);
    while (hasFaults && at < plan.horizonMs) {
      const forMs = Math.min(this.#random.below(faultMsMax), plan.horizonMs - at);
      scheduler.at(at, () => scheduler.after(forMs, this.#strike(forMs)));
      at += forMs + 1 + this.#random.below(calmMsMax);
    }
  }

  /** Begins a fault, and returns the function that ends it. */
  #strike(forMs: number): () => void {
    const world = this.#world;
    const life = this.#life as Life;
    const fault = this.#random.pick(['crashes', 'is paused', 'is cut off', 'is cut off']);
    world.note(`${this.#id} ${fault} for ${forMs} ms`);
    if (fault === 'crashes') {
      life.end();
      return () => this.#start();
    }
    if (fault === 'is paused') {
      life.pause();
      return () => life.resume();
    }
    const both = this.#nodes.flatMap((node) => [[this.#id, node] as const, [node, this.#id] as const]);
    const ways = this.#random.sample(both, 1 + this.#random.below(both.length));
    for (const way of ways) world.network.cut(...way);
    return () => {
      for (const way of ways) world.network.mend(...way);
    };
  }

  #start(): void {
    const world = this.#world;
    const ordinal = (this.#life?.ordinal ?? 0) + 1;
    const clock = { rate: 1, base: this.#random.below(1_000_000), wallNow: world.wallClockOf(this.#id) };
    const life = new Life(world.scheduler, this.#id, ordinal, clock);
    this.#life = life;
    const context = world.driveContext(life, this.#random.fork(`application ${ordinal}`));
    const members = this.#nodes.map((id) => ({ id }));
    try {
      const transport = world.network.transport(life);
      world.checked.application.driveClient?.({ ...context, transport, cluster: world.cluster, members });
    } catch (error) {
      context.reportViolation(String(error));
    }
  }
}
