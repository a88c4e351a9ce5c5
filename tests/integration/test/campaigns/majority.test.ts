// Goal: with the defaults of `startNode`, a connected majority commits and keeps its leader. Method: a fixed campaign in which only a
// majority heals. Its seeds have slow disks and links, cut links of the leader, and majorities that need a snapshot.
import { campaign } from '@paxakos/simulator';
import { casesOf, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { simulation as lagging } from '../../src/decorated/laggard-simulation.ts';
import { simulation as leased } from '../../src/decorated/leased-majority-simulation.ts';
import { simulation } from '../../src/decorated/majority-simulation.ts';

test('a connected majority commits, with at most 4 elections a minute', async (t) => {
  t.timeout(600_000);
  const requires = [
    'slow syncs',
    'slow round trips',
    'one link of the leader is cut',
    'another node is dead',
    'another node flaps',
  ].map((branch) => `majority: ${branch}`);
  const { beyondHealing, failures, unmet } = await campaign({
    ...simulation,
    heals: 'majority',
    ...(isVerifying ? { seeds: 16, requires } : { seeds: 2, requires: [] }),
  });
  t.deepEqual(
    failures.map(({ replay, violation }) => ({ replay: `${replay} --decorated`, violation })),
    [],
  );
  t.deepEqual({ beyondHealing, unmet }, { beyondHealing: 0, unmet: [] });
});

if (isVerifying)
  test('a lossy leader stays away while its slow successors wait for its snapshot', async (t) => {
    t.timeout(600_000);
    const requires = ['majority: the leader has lossy links', 'majority: slow round trips'];
    const { failures, unmet } = await campaign({ ...simulation, heals: 'majority', from: 740_059, seeds: 1, requires });
    t.deepEqual({ violations: failures.map(({ violation }) => violation), unmet }, { violations: [], unmet: [] });
  });

if (isVerifying)
  test('slow voters do not depose each other to let two members with lost disks rejoin', async (t) => {
    t.timeout(600_000);
    const requires = ['majority: slow syncs', 'majority: slow round trips'];
    const { failures, unmet } = await campaign({ ...simulation, heals: 'majority', from: 760_139, seeds: 1, requires });
    t.deepEqual({ violations: failures.map(({ violation }) => violation), unmet }, { violations: [], unmet: [] });
  });

for (const [name, options] of casesOf({ without: simulation, with: leased }, 'with'))
  test(`a leader with lossy links gives way, and a lossy network commits, ${name} master leases`, async (t) => {
    t.timeout(600_000);
    const requires = ['majority: the leader has lossy links', 'majority: all links are lossy'];
    const { failures, unmet } = await campaign({
      ...options,
      heals: 'majority',
      profile: 'none',
      from: 25,
      seeds: 2,
      requires,
    });
    t.deepEqual({ violations: failures.map(({ violation }) => violation), unmet }, { violations: [], unmet: [] });
  });

if (isVerifying)
  test('H119: members that stay behind do not keep a majority from a lock', async (t) => {
    const seeds = 24;
    // The limit only ends a hang, so it grows with the work: 24 seeds take over ten minutes on a busy machine.
    t.timeout(seeds * 200_000);
    const { failures, unmet } = await campaign({ ...lagging, heals: 'majority', seeds });
    t.deepEqual({ violations: failures.map(({ violation }) => violation), unmet }, { violations: [], unmet: [] });
  });
