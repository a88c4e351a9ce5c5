import { memoryNetwork } from '@paxakos/core/memory';
import { seeded, TestClock, TestDisk } from '@paxakos/testing';
import { type Features, startNode } from '../src/index.ts';
import { slowStorage } from './slow-storage.ts';

/** Starts nodes with the defaults of `startNode` on a virtual clock. Each holds a lock. The first of `ids` leads. */
export async function strainedCluster(
  size: number,
  seed = 1,
  features: Pick<Features<never>, 'ensureLeadership' | 'leadership' | 'masterLeases'> = {},
) {
  const clock = new TestClock();
  const random = seeded(seed);
  const network = memoryNetwork({ clock: clock.view(), random });
  network.setAll({ delayMs: 1, jitterMs: 1 });
  const names = ['a', 'b', 'c', 'd', 'e'].slice(0, size);
  const syncs = new Map<string, number>();
  const stores = new Map(names.map((id) => [id, new TestDisk()]));
  const start = async (id: string, at: number) => {
    const [timers, transport] = [clock.view(), network.transport(id)];
    const node = await startNode({
      id,
      members: names.map((each) => ({ id: each })),
      locks: { label: id },
      maps: { config: true },
      transport,
      storage: slowStorage((stores.get(id) as TestDisk).storage(), timers, () => syncs.get(id) ?? 0),
      clock: timers,
      random: seeded(seed * 10 + at),
      logger: false,
      features: features as object,
    });
    return { node, timers, transport };
  };
  const lives = new Map<string, Awaited<ReturnType<typeof start>>>();
  for (const [at, id] of names.entries()) lives.set(id, await start(id, at));
  const nodeOf = (id: string) => (lives.get(id) as Awaited<ReturnType<typeof start>>).node;
  await clock.pass(3_000);
  const locks = await clock.run(Promise.all(names.map((id) => nodeOf(id).locks.take(id))));
  await clock.pass(random() * 4_000);
  const leader = names.find((id) => nodeOf(id).status === 'leading') as string;
  const ids = [leader, ...names.filter((id) => id !== leader)] as [string, string, string, string, string];
  /** The counters of all bids that a voter has seen. */
  const bids = new Set<number>();
  for (const id of names)
    nodeOf(id).on('directive', ({ kind, number }) => kind === 'prepare' && bids.add(number.counter));

  return {
    clock,
    network,
    nodeOf,
    ids,
    random,
    slow(this: void, syncMs: number, roundTripMs: number, disks = names): void {
      for (const id of disks) syncs.set(id, syncMs);
      network.setAll({ delayMs: Math.max(1, roundTripMs / 2) });
    },
    kill(this: void, id: string): void {
      lives.get(id)?.timers.kill();
      void lives.get(id)?.transport.close();
      lives.delete(id);
      stores.get(id)?.crash();
    },
    /** Starts a node that was killed. It has lost its lock. */
    async revive(this: void, id: string): Promise<void> {
      lives.set(id, await clock.run(start(id, size + names.indexOf(id))));
    },
    loseDisk(this: void, id: string): void {
      stores.set(id, new TestDisk());
    },
    /** Cuts links one way. `'01'` is the link from the first of `ids` to the second. */
    cut(this: void, links: readonly string[]): void {
      for (const link of links)
        network.link(ids[Number(link[0])] ?? '', ids[Number(link[1])] ?? '').set({ isCut: true });
    },
    /** Makes links lose this share of their frames. They are named as for `cut`. */
    lose(this: void, links: readonly string[], loss: number): void {
      for (const link of links) network.link(ids[Number(link[0])] ?? '', ids[Number(link[1])] ?? '').set({ loss });
    },
    /** Cuts and restores the links of a node, each for `ms`. */
    flap(this: void, id: string, ms: number): void {
      const set = (isCut: boolean): void => {
        for (const other of names)
          for (const link of [network.link(id, other), network.link(other, id)]) link.set({ isCut });
        clock.view().after(ms, () => set(!isCut));
      };
      set(true);
    },
    /** Lets each node write for a while, with a pause of a second after each write. */
    async work(this: void, ms: number, writers = [...lives.keys()]) {
      const errors: string[] = [];
      const writes = writers.map(() => 0);
      const until = clock.now + ms;
      let slowestMs = 0;
      bids.clear();
      const write = async (id: string, at: number): Promise<void> => {
        while (clock.now < until) {
          const since = clock.now;
          await nodeOf(id)
            .maps.config.set(id, since)
            .then(
              () => (writes[at] = (writes[at] ?? 0) + 1),
              (error: unknown) => errors.push(`${id}: ${String(error)}`),
            );
          slowestMs = Math.max(slowestMs, Math.round(clock.now - since));
          await new Promise<void>((resolve) => clock.view().after(1_000, resolve));
        }
      };
      for (const [at, id] of writers.entries()) void write(id, at);
      await clock.pass(ms);
      const lost = writers.filter((id) => locks[names.indexOf(id)]?.signal.aborted);
      return { elections: bids.size, writes: Math.min(...writes), slowestMs, lost, errors };
    },
  };
}
