import { TestDisk } from '@paxakos/testing';
import type { FrozenMaps } from '../src/state/table/frozen-maps.ts';
import { ClientCluster } from './client-cluster.ts';

export const epochMs = Date.parse('2027-01-01T00:00:00Z');

/** Starts three members with disks and wall clocks. `wrongMs` has the error of each clock, and may change later. */
export async function datedCluster(wrongMs: Record<string, number> = {}, first: Record<string, object> = {}) {
  const cluster = new ClientCluster();
  const { clock, ids } = cluster;
  const disks = new Map(ids.map((id) => [id, new TestDisk()]));
  const views = new Map<string, { kill(): void }>();
  const start = (id: string, { hasDates = true, ...options }: { hasDates?: boolean } = {}) => {
    const wallNow = () => epochMs + clock.now + (wrongMs[id] ?? 0);
    const view = Object.assign(clock.view(), hasDates && { wallNow });
    views.set(id, view);
    return cluster.start(id, { clock: view, storage: (disks.get(id) as TestDisk).storage(), ...options });
  };
  const kill = (id: string): void => {
    views.get(id)?.kill();
    cluster.kill(id);
    disks.get(id)?.crash();
  };
  const goDown = async (ms: number, returning = ids): Promise<void> => {
    for (const id of ids) kill(id);
    await clock.pass(ms);
    await Promise.all(returning.map((id) => start(id)));
  };
  const frozen = async (id = 'a'): Promise<FrozenMaps> => {
    const reading = cluster.node(id).read((state) => state.freeze(), { consistency: 'linearizable' });
    return ((await clock.run(reading)) as { maps: FrozenMaps }).maps;
  };
  await Promise.all(ids.map((id) => start(id, first[id])));
  await clock.pass(1_000);
  return { cluster, clock, start, kill, goDown, frozen };
}
