// Goal: if the leader is killed, cut off or paused under load, every node that can receive messages has the right leader hint within 1 s,
// and every append on another node succeeds and takes effect once. Method: clusters with the default features of `startNode`, on a
// virtual clock. SEEDS sets the number of seeds, and FROM the first seed.
import type { NodeBuilder, Session } from '@paxakos/core';
import { add, DecoratedCluster, TestDisk, type TestState } from '@paxakos/testing';
import test from 'ava';
import { loadFeatures } from 'paxakos';
import { agreedLeader } from '../../src/drill/agreed-leader.ts';

const hintMsMax = 1_000;
/** A muted leader still receives messages, but its own messages are lost. */
const faults = ['killed', 'cut off', 'paused', 'muted'] as const;
const decorations = await loadFeatures({});

type Cluster = DecoratedCluster<object>;

interface Append {
  readonly node: string;
  readonly id: string;
  readonly hasTicket: boolean;
  result: { readonly outcome: unknown } | { readonly error: unknown } | undefined;
}

/** Appends on each node at random intervals. Half of the appends have a session ticket. */
class Load {
  readonly appends: Append[] = [];
  /** The nodes that append nothing at the moment. */
  readonly resting = new Set<string>();
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async begin(id: string): Promise<void> {
    const { clock, random } = this.#cluster;
    const session = await clock.run(this.#cluster.node(id).session());
    const timers = clock.view();
    const next = (): void => {
      if (!this.resting.has(id)) void this.#append(id, random() < 0.5 ? session : undefined);
      timers.after(random() * 80, next);
    };
    next();
  }

  async #append(node: string, session: Session | undefined): Promise<void> {
    const entry = add(1, `e${this.appends.length}`);
    const append: Append = { node, id: entry.id, hasTicket: session !== undefined, result: undefined };
    this.appends.push(append);
    const ticket = session?.next();
    try {
      const commit = await this.#cluster.node(node).append(entry, ticket && { session: ticket });
      append.result = { outcome: await commit.applied() };
    } catch (error) {
      append.result = { error };
    }
    if (ticket !== undefined) session?.acknowledge(ticket);
  }
}

class FailingCluster extends DecoratedCluster<object> {
  strike(id: string, fault: (typeof faults)[number]): void {
    if (fault === 'killed') this.kill(id);
    else if (fault === 'cut off') this.network.cut(id);
    else if (fault === 'muted') for (const other of this.ids) this.network.link(id, other).set({ loss: 1 });
    else {
      this.network.pause(id);
      this.of(id).clock.freeze();
    }
  }

  mend(id: string): void {
    this.network.heal();
    for (const other of this.ids) this.network.link(id, other).set({ loss: 0 });
    this.network.resume(id);
    this.of(id).clock.thaw();
  }

  /** Lets `hintMsMax` pass. Resolves to the time since which these nodes have agreed on a leader; infinite if they do not agree then. */
  async agreementMs(ids: readonly string[]): Promise<number> {
    let sinceMs = Number.POSITIVE_INFINITY;
    for (let passedMs = 10; passedMs <= hintMsMax; passedMs += 10) {
      await this.clock.pass(10);
      const isAgreed = agreedLeader(ids.map((id) => this.node(id))) !== undefined;
      sinceMs = isAgreed ? Math.min(sinceMs, passedMs) : Number.POSITIVE_INFINITY;
    }
    return sinceMs;
  }
}

async function loadedCluster(seed: number): Promise<{ readonly cluster: FailingCluster; readonly load: Load }> {
  const decorate = (builder: NodeBuilder<TestState, object>): NodeBuilder<TestState, object> =>
    decorations.reduce((below, decoration) => below.with(decoration as never) as never, builder);
  const cluster = new FailingCluster({ ids: [...(seed % 5 === 0 ? 'abcde' : 'abc')], seed, decorate });
  cluster.network.setAll({ delayMs: 0.2 + cluster.random() * 5, jitterMs: cluster.random() * 5 });
  for (const id of cluster.ids) await cluster.start(id, { storage: new TestDisk().storage() });
  await cluster.clock.until(() => agreedLeader(cluster.nodes) !== undefined);
  const load = new Load(cluster);
  for (const id of cluster.ids) await load.begin(id);
  await cluster.clock.pass(50 + cluster.random() * 500);
  return { cluster, load };
}

/** Returns the appends whose results are wrong. Only an append without a ticket on the former leader may fail. */
function wrongAppends(appends: readonly Append[], log: readonly string[], former: string): readonly string[] {
  return appends.flatMap(({ hasTicket, id, node, result }) => {
    const place = log.indexOf(id) + 1;
    if (log.lastIndexOf(id) + 1 !== place) return [`${id} has taken effect twice`];
    if (result === undefined) return [];
    if ('outcome' in result) return result.outcome === place ? [] : [`${id} returns ${result.outcome}, not ${place}`];
    const mayFail =
      node === former && !hasTicket && (place === 0 || (result.error as { effect?: string }).effect !== 'none');
    return mayFail ? [] : [`${id} fails on ${node}: ${String(result.error)}`];
  });
}

async function run(seed: number) {
  const fault = faults[seed % faults.length] as (typeof faults)[number];
  const { cluster, load } = await loadedCluster(seed);
  const former = agreedLeader(cluster.nodes) as string;
  const others = cluster.ids.filter((id) => id !== former);
  if (fault === 'killed' || fault === 'paused') load.resting.add(former);
  const struck = load.appends.filter(({ node, result }) => node !== former && result === undefined).length;
  cluster.strike(former, fault);
  const hintsMs = [await cluster.agreementMs(fault === 'muted' ? cluster.ids : others)];
  if (fault !== 'killed') {
    cluster.mend(former);
    load.resting.delete(former);
    hintsMs.push(await cluster.agreementMs(cluster.ids));
  }
  for (const id of cluster.ids) load.resting.add(id);
  const awaited = load.appends.filter(({ node }) => fault !== 'killed' || node !== former);
  await cluster.clock.until(() => awaited.every(({ result }) => result !== undefined));
  const reader = cluster.node(others[0] as string);
  const log = await cluster.clock.run(reader.read((state) => [...state.log], { consistency: 'linearizable' }));
  const problems = [
    ...(hintsMs.some((ms) => ms > hintMsMax) ? [`wrong hints (right after ${hintsMs.join(' and ')} ms)`] : []),
    ...wrongAppends(load.appends, log, former),
  ];
  const described = problems.map((problem) => `seed ${seed}, ${former} is ${fault}: ${problem}`);
  return { hintMs: hintsMs[0] as number, appends: awaited.length, struck, problems: described };
}

test('failover: leader hints are right within 1 s, and no append on a follower or with a ticket ends unknown', async (t) => {
  t.timeout(3_600_000);
  const [from, seeds] = [Number(process.env['FROM'] ?? 0), Number(process.env['SEEDS'] ?? 40)];
  const runs: Awaited<ReturnType<typeof run>>[] = [];
  for (let seed = from; seed < from + seeds; seed += 1) runs.push(await run(seed));
  const sum = (name: 'appends' | 'struck'): number => runs.reduce((total, each) => total + each[name], 0);
  const times = runs.map(({ hintMs }) => hintMs).sort((a, b) => a - b);
  t.log(`${seeds} runs: right hints after ${times[seeds >> 1]} ms (median), ${times.at(-1)} ms at most`);
  t.log(`${sum('appends')} appends; ${sum('struck')} were in progress on a follower at the moment of the fault`);
  t.deepEqual(
    runs.flatMap(({ problems }) => problems),
    [],
  );
  t.true(sum('struck') > 0);
});
