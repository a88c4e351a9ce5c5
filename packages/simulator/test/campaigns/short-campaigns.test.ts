// Goal: a campaign passes only if its runs reach all branches that it requires, and ends early if `onResult` returns false.
// Method: campaigns with few seeds. The fixed campaign with every fault is in campaign.test.ts.
import test from 'ava';
import { beyondHealingMax, campaign } from '../../src/index.ts';

test('campaign: fails if no run reaches a required branch', async (t) => {
  const result = await campaign({ seeds: 1, profile: 'none', requires: ['message: prepare', 'fault: crash'] });
  t.false(result.passed);
  t.deepEqual(result.unmet, ['fault: crash']);
  t.deepEqual(result.failures, []);
});

test('beyondHealingMax: is 1, plus 0.1 % of the runs if there are faults', (t) => {
  t.deepEqual(
    [1, 49, 50, 250, 1_000].map((runs) => beyondHealingMax(runs)),
    [1, 1, 1, 1, 2],
  );
  t.is(beyondHealingMax(1_000, 'none'), 1);
  t.is(beyondHealingMax(3_000, 'storm'), 4);
});

test('campaign: ends early if onResult returns false', async (t) => {
  const { runs } = await campaign({ seeds: 100, profile: 'none', requires: [], onResult: ({ seed }) => seed < 1 });
  t.is(runs, 2);
});
