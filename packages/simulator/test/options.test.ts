// Goal: a call with an invalid option fails, and the message says what to pass instead. Method: one call for each case.
import test from 'ava';
import { campaign, shrink, simulate } from '../src/index.ts';

const invalid = [
  [{ seed: -1 }, /seed is -1: pass an integer/],
  [{ seed: 1.5 }, /seed is 1\.5: pass an integer/],
  [{ seed: 1, appendsPerSecond: 0 }, /appendsPerSecond is 0: pass a number from 0.1 to 1,000/],
  [{ seed: 1, profile: 'wild' }, /profile is "wild": pass one of none, calm, rough, storm/],
  [{ seed: 1, sessions: true }, /sessions is true: pass one of none, lasting, expiring/],
  [{ seed: 1, heals: true }, /heals is true: pass one of all, majority/],
  [{ seed: 1, heals: 'majority' }, /heals is "majority": also pass decorate/],
  [{ seed: 1, nodes: 8 }, /nodes is 8: pass an integer from 1 to 7/],
  [{ seed: 1, horizonMs: -1 }, /horizonMs is -1: pass milliseconds/],
  [{ seed: 1, workload: () => ({}) }, /pass a state and its workload/],
] as const;

test('simulate and campaign: reject an invalid option with an error that names the option, its value and the remedy', async (t) => {
  for (const [options, message] of invalid)
    await t.throwsAsync(simulate(options as never), { code: 'PAXAKOS_INVALID', message } as never);
  await t.throwsAsync(campaign({ seeds: 0 }), { message: /seeds is 0: pass a positive integer/ });
});

test('shrink: rejects a run that passes', async (t) => {
  await t.throwsAsync(shrink({ seed: 1, profile: 'none', horizonMs: 100 }), { message: /pass a seed whose run fails/ });
});
