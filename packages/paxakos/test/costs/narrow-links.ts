// The workloads that fill a narrow link: large entries, and a member that must fetch 8 MB.
import { defineMember } from '../../src/index.ts';
import { note, upTo } from '../journal.ts';
import type { Workload } from './measure.ts';
import type { MeteredCluster } from './metered-cluster.ts';

/** A state that keeps the texts of its entries, so that its snapshot is as large as its log. */
const archive = (texts: string[] = []) => ({
  apply: (entry: ReturnType<typeof note>): number => texts.push(entry.text),
  freeze: (): string[] => [...texts],
});
const archiving = defineMember({ state: { create: () => archive(), thaw: archive } });

export function uploads(caller: Workload['caller'], bytesPerSecond: number, ordered = true, bytes = 300_000): Workload {
  const order = ordered ? 'ordered' : 'unordered';
  return {
    title: `28 documents of ${bytes / 1_000} kB, 12 at a time, ${order}: a ${caller} with ${bytesPerSecond / 1_000} kB/s and 150 ms`,
    caller,
    roundTripMs: 150,
    bytesPerSecond,
    openMax: 12,
    options: { ordered },
    calls: upTo(28).map(() => ({ kind: 'document', atMs: 0, bytes })),
  };
}

/** Appends 8 MB in entries of 10 kB. */
export async function fill(cluster: MeteredCluster): Promise<void> {
  const leader = cluster.node(cluster.leader);
  await cluster.clock.run(Promise.all(upTo(800).map((n) => leader.append(note('stock', n, 10_000)))));
  await cluster.clock.pass(3_000);
}

/** The call of the kind `join` lasts from `members.add` until the new member votes. */
export function join(source: 'log' | 'snapshot'): Workload {
  const node = { member: archiving, ...(source === 'log' && { snapshotEveryBytes: 1e9 }) };
  const writes = upTo(600).map((n) => ({ kind: 'write', atMs: n * 100, bytes: 10_000, timeoutMs: 5_000 }));
  return {
    title: `100 kB of writes a second with a timeout of 5 s: a sole member with 8 MB adds a second one, by ${source}, over 400 kB/s and 20 ms`,
    caller: 'leader',
    members: ['a'],
    node,
    async prepare(cluster) {
      await fill(cluster);
      if (source === 'snapshot') await cluster.trimLog('a', archiving);
      await cluster.clock.run(cluster.node('a').append(note('election', 0)));
      cluster.setDistance('n', 20, 400_000);
      await cluster.start('n', archiving, node);
    },
    calls: [{ kind: 'join', atMs: 0, run: (cluster) => cluster.add('n') }, ...writes],
  };
}
