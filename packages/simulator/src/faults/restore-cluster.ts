import { type Backup, backupOf } from '../cluster/backup.ts';
import type { World } from '../cluster/world.ts';
import { ConvergencePhase } from '../run/convergence-phase.ts';
import { Nemesis } from './nemesis.ts';

/** Clients use the restored cluster for this many ms before the convergence phase begins. */
const useMs = 1_000;

/** Shuts the cluster down as if all its disks were lost. The founders then start a new cluster from a backup. */
export async function restoreCluster(world: World): Promise<void> {
  const keeper = world.hosts.find(({ node }) => node?.status === 'leading');
  const snapshot = await keeper?.node?.takeSnapshot({ consistency: 'stale' });
  if (snapshot === undefined) return;
  const backup = await whileRunning(world, backupOf(snapshot, world.factory, world.codec));
  world.shutDown();
  const restored = world.createOther('restored cluster', { backup, models: [] });
  for (const host of restored.hosts) host.start();
  restored.clients.begin();
  await world.scheduler.runUntil(world.scheduler.now + useMs);
  if (world.violation === undefined) await new ConvergencePhase(restored, new Nemesis(restored, {})).run();
  if (world.violation !== undefined) return;
  if (restored.clients.committed > 0) world.count('fault: restore');
  restored.end();
}

/** Keeps the simulation running until the backup is complete, because a node reads a large state one slice at a time. */
async function whileRunning(world: World, reading: Promise<Backup>): Promise<Backup> {
  let backup: Backup | undefined;
  void reading.then((read) => {
    backup = read;
  });
  while (backup === undefined) await world.scheduler.runUntil(world.scheduler.now + 1);
  return backup;
}
