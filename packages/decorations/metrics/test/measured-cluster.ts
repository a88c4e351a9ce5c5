import { clients } from '@paxakos/client';
import { type CoordinatedState, coordinated, locks, maps } from '@paxakos/coordination';
import { createNode, type NodeOptions } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { schedules } from '@paxakos/schedules';
import { RunningCluster, type TestState, testStates } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import { appendMeter, type MetricsOptions, metrics, timedStorage } from '../src/index.ts';

type State = CoordinatedState<TestState>;

function build(options: NodeOptions<State>, given: MetricsOptions, wallClock: () => number) {
  const storage = timedStorage(options.storage || volatileStorage());
  return createNode<State>({ ...options, storage })
    .with(trackLeadership())
    .with(heartbeats())
    .with(ensureLeadership())
    .with(delegation())
    .with(appendMeter())
    .with(clients())
    .with(locks())
    .with(maps({ config: true }))
    .with(schedules({ wallClock }))
    .with(metrics({ ...given, storage }))
    .start();
}

type MeasuredNode = Awaited<ReturnType<typeof build>>;

/** Returns the value of each series in the text of a scrape, by its name and labels. `node_id="ID"` and the prefix are left out. */
export function seriesOf(text: string, id: string): Record<string, number> {
  const lines = text.split('\n').filter((line) => line.includes(`node_id="${id}"`));
  return Object.fromEntries(
    lines.map((line) => {
      const at = line.lastIndexOf(' ');
      const name = line.slice('paxakos_'.length, at).replace(new RegExp(`node_id="${id}",?`), '');
      return [name.replace(',}', '}').replace('{}', ''), Number(line.slice(at))];
    }),
  );
}

/** Nodes with the decorations of `startNode` and with metrics, on one virtual clock. */
export class MeasuredCluster extends RunningCluster<
  State,
  Pick<MeasuredNode, 'locks' | 'maps' | 'schedules' | 'metrics'>
> {
  readonly #options: MetricsOptions;

  constructor(options: MetricsOptions = {}, ids: readonly string[] = ['a', 'b', 'c']) {
    super({ ids, seed: 7 });
    this.#options = options;
  }

  override async start(id: string, given: Partial<NodeOptions<State>> = {}): Promise<MeasuredNode> {
    const clock = this.clock.view();
    const transport = this.network.transport(id);
    const options = { id, members: this.founders, state: coordinated(testStates()), transport, clock, ...given };
    const wallClock = () => Date.UTC(2030, 0) + this.clock.now;
    const node = await this.clock.run(build({ random: this.random, ...options }, this.#options, wallClock));
    this.lives.set(id, { node, clock, transport, events: [] });
    return node;
  }

  /** Starts all nodes, and waits for a leader. */
  async settled(): Promise<this> {
    await this.startAll();
    await this.clock.pass(4_000);
    return this;
  }

  get leader(): string {
    return this.nodes.find(({ status }) => status === 'leading')?.id as string;
  }

  get followers(): [string, string] {
    return this.ids.filter((id) => id !== this.leader) as [string, string];
  }

  text(id: string): Promise<string> {
    return this.clock.run(this.node(id).metrics.registry.metrics());
  }

  async scrape(id: string): Promise<Record<string, number>> {
    return seriesOf(await this.text(id), id);
  }
}
