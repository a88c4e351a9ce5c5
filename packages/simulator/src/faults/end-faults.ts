import type { World } from '../cluster/world.ts';
import type { Nemesis } from './nemesis.ts';

/** Ends the load, and all faults of links, disks and clocks. Nodes that are down stay down. */
export function endFaults(world: World, nemesis: Nemesis): void {
  const { clients, hosts, network } = world;
  nemesis.stop();
  world.duplicates.endClones();
  clients.stop();
  network.mendAll();
  network.weather = { latencyMs: 1, jitterMs: 1, loss: 0, duplication: 0 };
  for (const host of [...hosts, ...world.duplicates.processes]) {
    host.disk.heal();
    host.voter.agree();
    host.hasOldCode = false;
    host.rate = 1;
    host.life?.setRate(1);
    host.life?.resume();
    if (host.life !== undefined) host.life.entryMs = 0;
  }
}
