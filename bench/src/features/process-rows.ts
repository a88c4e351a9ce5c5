import { systems } from '../compare/systems.ts';
import { live } from '../large/life.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { startRemote } from '../remote.ts';
import { Scope } from '../scope.ts';
import type { Row } from './row.ts';

const firstStart: Row = {
  name: 'start-first',
  title: 'from the start of the first process to its first write',
  vias: ['startReplica', 'startNode'],
  peer: 'Redis',
  target: 2.3,
  coldTurns: 5,
  prepare:
    async ({ via, isPeer, scope: { build } }) =>
    async () => {
      await using scope = new Scope(build);
      const directory = scope.newDirectory();
      const startedAt = performance.now();
      const place = isPeer ? (await startSyncedRedis(scope, directory)).url : directory;
      const serverMs = performance.now() - startedAt;
      const store = via === 'startNode' ? 'node' : 'replica';
      return serverMs + (await live(scope, [isPeer ? 'redis' : store, place, 1, 1])).ms;
    },
};

const furtherStart: Row = {
  name: 'start-further',
  title: 'from the start of a further process to its first write',
  vias: ['startReplica'],
  peer: 'Redis',
  coldTurns: 5,
  async prepare({ isPeer, scope }) {
    const directory = scope.newDirectory();
    const args = isPeer
      ? ['redis', (await startSyncedRedis(scope, directory)).url, 1, 1]
      : ['replica', directory, 1, 1];
    await live(scope, args);
    return async () => {
      await using ofTurn = new Scope(scope.build);
      return (await live(ofTurn, args)).ms;
    };
  },
};

const memoryGoalMb = 180;

const memory: Row = {
  name: 'memory',
  title: 'the peak memory of a host that rewrites 1,000 keys of 1.5 kB for 13 s',
  vias: ['startReplica', 'startNode'],
  peer: 'the goal',
  target: 1,
  unit: 'MB',
  coldTurns: 1,
  async prepare({ via, isPeer, scope }) {
    if (isPeer) return async () => memoryGoalMb;
    const member = await startRemote(scope, 'busy', { storage: scope.newDirectory(), isReplica: via !== 'startNode' });
    return (ms) => member.rewrite(1_000, 1_500, 100 * ms);
  },
};

/** Three processes compile their code at once, so a warm-up by time alone would be too short on few cores. */
const warmingAppends = 50_000;

function threeNodes(inFlight: number): Row {
  return {
    name: `three-${inFlight}`,
    title: `\`append\` at the leader of three nodes, ${inFlight.toLocaleString('en')} in flight`,
    vias: ['startNode'],
    peer: 'the floor',
    async prepare({ isPeer, scope, sized }) {
      const system = await systems[isPeer ? 'floor' : 'json'].start(scope);
      await (await system.roles()).leader?.run('append', { inFlight, operations: sized(warmingAppends) });
      return async (ms) => {
        const { leader } = await system.roles();
        return 1_000 / Number((await leader?.run('append', { inFlight, ms: 4 * ms }))?.perSecond);
      };
    },
  };
}

/** The rows that need processes of their own. */
export const processRows: readonly Row[] = [
  firstStart,
  furtherStart,
  memory,
  // This ratio is 0.15 of the floor's rate.
  { ...threeNodes(64), target: 6.7 },
  threeNodes(1_024),
];
