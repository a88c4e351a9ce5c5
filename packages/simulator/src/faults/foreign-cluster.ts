import type { World } from '../cluster/world.ts';

/** The interval between two checks of the other cluster, in ms. */
const lookMs = 100;

/**
 * Founds another cluster on a separate bus, with the same name and ids, then connects the two buses for a while. Checkers watch both
 * clusters. Returns false if another cluster already exists.
 */
export function connectForeignCluster(world: World, forMs: number): boolean {
  if (world.hasForeignCluster) return false;
  world.hasForeignCluster = true;
  const foreign = world.createOther('foreign cluster');
  for (const host of foreign.hosts) host.start();
  foreign.clients.begin();
  const until = world.scheduler.now + forMs;
  const look = (): void => {
    const isFounded = foreign.log.isFoundedIn(foreign.plan.founders);
    if (isFounded && foreign.network.neighbour === undefined) connect();
    if (!world.isHealed && world.scheduler.now < until) world.scheduler.after(lookMs, look);
    else end();
  };
  const connect = (): void => {
    for (const side of [world, foreign]) side.observe({ type: 'intruded' });
    world.network.neighbour = foreign.network;
    foreign.network.neighbour = world.network;
    world.count('fault: foreign');
  };
  const end = (): void => {
    world.network.neighbour = undefined;
    world.hasForeignCluster = false;
    foreign.shutDown();
    foreign.end();
  };
  look();
  return true;
}
