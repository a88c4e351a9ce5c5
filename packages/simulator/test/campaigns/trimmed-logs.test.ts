// Goal: a change of the members never stops a cluster of bare nodes whose logs are trimmed, and a cluster that stops for another reason
// says why. Method: seeded changes and restarts under load. No operator and no decoration sends a snapshot.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import type { World } from '../../src/cluster/world.ts';
import { SeededRandom } from '../../src/engine/seeded-random.ts';
import type { Fault } from '../../src/faults/fault.ts';
import { worldOf } from './faulty-world.ts';

const loadMs = 12_000;
const spares = ['d', 'e', 'f'];

function faultsOf(random: SeededRandom, founders: readonly string[], hasRestarts: boolean): Fault[] {
  const at = (): number => random.pick([400, 1_000, 3_000, 5_000]) + random.below(2_000);
  const changes = spares.slice(0, 1 + random.below(3)).map(
    (node): Fault =>
      random.pick([
        { at: at(), kind: 'add', node, votes: true },
        { at: at(), kind: 'add', node, votes: true },
        { at: at(), kind: 'promote', node },
        { at: at(), kind: 'replace', node: random.pick(founders), by: node, force: false },
      ] as const),
  );
  const restarts = random
    .sample([...founders, ...spares], hasRestarts ? 3 : 0)
    .map((node): Fault => ({ at: at(), kind: 'stop', node, downMs: random.below(4_000) }));
  return [...changes, ...restarts];
}

async function settled<T>(world: World, call: Promise<T>): Promise<T | Error> {
  let result: { readonly value: T | Error } | undefined;
  const note = (value: T | Error): void => {
    result = { value };
  };
  call.then(note, note);
  while (result === undefined) await world.scheduler.runUntil(world.scheduler.now + 500);
  return result.value;
}

async function run(seed: number) {
  const random = new SeededRandom(seed, 'trimmed logs');
  const founders = ['a', 'b', 'c'].slice(0, random.pick([1, 1, 2, 3]));
  const hasRestarts = random.chance(0.5);
  const trimming = {
    spares,
    retain: { entries: random.pick([1, 20, 200]), bytes: 20_000 },
    segmentBytes: 4_096,
    snapshotEveryBytes: random.pick([6_000, 60_000]),
    tuning: { recentBytesMax: random.pick([2_000, 100_000]) },
    appendsPerSecond: 20,
    pages: 0,
  };
  const { world } = worldOf(faultsOf(random, founders, hasRestarts), founders.length, trimming, seed);
  for (const id of founders) world.host(id).start();
  world.clients.begin();
  await world.scheduler.runUntil(loadMs);
  world.clients.stop();
  await world.scheduler.runUntil(loadMs + 15_000);
  const members = world.memberHosts.filter(({ node }) => node !== undefined);
  const errors: string[] = [];
  let hasCommitted = false;
  for (const host of members) {
    hasCommitted ||=
      !host.isStranded && (await settled(world, world.clients.append(host, world.nextEntry(), {}))) === true;
    const health = await settled(world, host.node?.health() ?? Promise.reject(new Error('the node has ended')));
    const text = JSON.stringify(health instanceof Error ? health.message : health.details);
    if (host.isStranded && !/"stranded".*catchUp/.test(text)) errors.push(`${host.id} is stranded, and says ${text}`);
    if (!hasCommitted && !/catchUp/.test(text)) errors.push(`${host.id} cannot commit, and says ${text}`);
  }
  const stranded = members.filter(({ isStranded }) => isStranded);
  const stateless = stranded.filter(({ id, node }) => !founders.includes(id) && node?.round === 0);
  const voters = world.log.model?.nextVoters ?? new Map();
  const early = stateless.filter(({ id }) => voters.has(id)).map(({ id }) => id);
  if (2 * early.length >= voters.size) errors.push(`the majority needs ${early.join(' or ')}, which has no state`);
  if (!hasCommitted && !hasRestarts) errors.push('a change of the members has stopped the cluster');
  const joined = members.filter(({ id, node }) => !founders.includes(id) && node?.participation.type === 'active');
  world.end();
  return { errors: [...errors, ...(world.violation ? [JSON.stringify(world.violation)] : [])], stateless, joined };
}

test('P10: changes of the members stop no bare cluster with a trimmed log, and stranded members say why', async (t) => {
  const from = Number(process.env.FROM ?? 1);
  const seen = { stateless: 0, joined: 0 };
  for (let seed = from; seed < from + seedCount(200, 8); seed += 1) {
    const { errors, stateless, joined } = await run(seed);
    t.deepEqual(errors, [], `FROM=${seed} SEEDS=1`);
    seen.stateless += stateless.length;
    seen.joined += joined.length;
  }
  t.log(seen);
  t.true(seen.stateless > 0 && seen.joined > 0);
});
