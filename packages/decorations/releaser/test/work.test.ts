// Goal: claims that do not change cost nothing. Method: count the steps of the leaser and the releaser while nothing happens.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { startedCluster } from './lease-cluster.ts';

const countSteps = stepCounter('/packages/decorations/');

test('releaser: the cost of a check does not grow with the number of claims in the table', async (t) => {
  const stepsWith = async (claims: number): Promise<number> => {
    const cluster = await startedCluster();
    await cluster.lead('a');
    const session = { session: 's', holder: 'nobody', durationMs: 3_600_000 };
    const appends = Array.from({ length: claims }, (_, at) => {
      const claim = { names: [`n${at}`], claim: `c${at}`, limit: 1, queue: false };
      return cluster.append('a', { id: `t${at}`, type: 'lease/take', ...session, claims: [claim] });
    });
    await Promise.all(appends);
    await cluster.clock.pass(1_000);
    const steps = await countSteps(() => cluster.clock.pass(10_000));
    await cluster.stopAll();
    return steps;
  };
  const few = await stepsWith(10);
  const many = await stepsWith(2_000);
  t.true(many <= few * 1.1, `${few} steps with 10 claims, ${many} with 2,000`);
});
