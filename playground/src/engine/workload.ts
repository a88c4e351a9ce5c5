import { type Client, connect } from '@paxakos/client';
import type { AppendOptions, Commit } from '@paxakos/core';
import { isAppendError } from '@paxakos/core/plugin-kit';
import { Life, type SeededRandom } from '@paxakos/simulator/internal/browser';
import type { AddEntry } from './counter.ts';
import type { Process } from './machine.ts';
import { founders } from './settings.ts';
import { clusterName, type World } from './world.ts';

/** The steady load skips a process that has this many appends without a result. */
const pendingMax = 4;

/** The appends of a run: single ones of the user, and a steady load. */
export class Workload {
  readonly #world: World;
  readonly #processes: () => readonly Process[];
  readonly #random: SeededRandom;
  readonly #pending = new WeakMap<Process, number>();
  #count = 0;
  #cancelLoad = (): void => {};
  #client: { readonly life: Life; connected: Promise<Client> | undefined } | undefined;

  constructor(world: World, processes: () => readonly Process[]) {
    this.#world = world;
    this.#processes = processes;
    this.#random = world.random.fork('workload');
  }

  /** Appends on a node. By default, the entry adds a number from 1 to 9. */
  append({ id, life, node }: Process, options: AppendOptions = {}, amount?: number): void {
    const entry = this.#nextEntry(amount);
    const where = options.round === undefined ? '' : ` in round ${options.round.from}`;
    this.#world.call(life, `append(${signed(entry.amount)})${where}`, () =>
      this.#checked(id, entry, () => node.append(entry, options)),
    );
  }

  /** Appends from a process that is not a member. It connects on first use. */
  appendAsClient(): void {
    const world = this.#world;
    this.#client ??= { life: new Life(world.scheduler, 'client', 1, { rate: 1, base: 0 }), connected: undefined };
    const client = this.#client;
    const { life } = client;
    const entry = this.#nextEntry();
    world.call(life, `append(${signed(entry.amount)})`, async () => {
      client.connected ??= connect({
        id: life.node,
        members: founders.map((id) => ({ id })),
        cluster: clusterName,
        transport: world.network.transport(life),
        clock: life,
        random: this.#random.fork(entry.id).next,
      });
      const connected = await client.connected.catch((error: unknown) => {
        client.connected = undefined;
        throw error;
      });
      return this.#checked(life.node, entry, () => connected.append(entry));
    });
  }

  /** Begins or ends the steady load, as the settings say. Each append goes to a random process. */
  followLoad(): void {
    this.#cancelLoad();
    const { scheduler, settings } = this.#world;
    if (settings.load === 0) return;
    this.#cancelLoad = scheduler.after(1_000 / settings.load, () => {
      const pendingOn = (process: Process): number => this.#pending.get(process) ?? 0;
      const ready = this.#processes().filter((each) => !each.life.isPaused && pendingOn(each) < pendingMax);
      this.followLoad();
      if (ready.length === 0) return;
      const process = this.#random.pick(ready);
      const entry = this.#nextEntry();
      const ended = (): void => void this.#pending.set(process, pendingOn(process) - 1);
      this.#pending.set(process, pendingOn(process) + 1);
      const append = (): Promise<string> =>
        this.#checked(process.id, entry, () => process.node.append(entry)).finally(ended);
      // More than one append a second would crowd everything else out of the journal.
      if (settings.load > 1) append().catch(() => {});
      else this.#world.call(process.life, `append(${signed(entry.amount)})`, append, 'load');
    });
  }

  #nextEntry(amount = 1 + this.#random.below(9)): AddEntry {
    this.#count += 1;
    return { id: `e${this.#count}`, type: 'add', amount };
  }

  /** Appends, and tells the checkers what the caller was promised. */
  async #checked(node: string, entry: AddEntry, append: () => Promise<Commit<unknown>>): Promise<string> {
    const world = this.#world;
    const operation = { entry, node };
    world.touched.add(node);
    world.observe({ type: 'invoked', operation });
    try {
      const { round } = await append();
      world.observe({ type: 'settled', operation, settled: { kind: 'committed', round } });
      return `committed in round ${round}`;
    } catch (error) {
      if (isAppendError(error)) {
        const { code, effect } = error;
        world.observe({ type: 'settled', operation, settled: { kind: 'failed', code, effect, isFinal: true } });
      }
      throw error;
    }
  }
}

const signed = (amount: number): string => (amount < 0 ? `−${-amount}` : `+${amount}`);
