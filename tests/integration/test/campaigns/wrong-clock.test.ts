// Goal: the wrong wall clock of the workload "key expiry" ends with the faults, so that it cannot pass for a stall of the jobs. Method: a sole
// member, whose clock gets one fixed error at each step during the faults, and takes no step after them.
import { simulate } from '@paxakos/simulator';
import test from 'ava';
import { decoratedSimulation } from '../../src/decorated/decorated-simulation.ts';
import type { Participant, Workload } from '../../src/decorated/workload.ts';
import { jobs } from '../../src/decorated/workloads/jobs.ts';
import { keyExpiry } from '../../src/decorated/workloads/key-expiry.ts';

function withError(errorMs: number): Workload {
  const rigged = (participant: Participant): Participant => {
    const { context } = participant;
    const random = {
      next: () => context.random.next(),
      below: (bound: number) => context.random.below(bound),
      between: (least: number, most: number) => context.random.between(least, most) / 4,
      chance: () => !context.isHealed(),
      pick: (choices: readonly number[]) => (choices.includes(errorMs) ? errorMs : context.random.pick(choices)),
    };
    return { ...participant, context: { ...context, random } } as Participant;
  };
  return {
    ...keyExpiry,
    create() {
      const workload = keyExpiry.create();
      const run = workload.run.bind(workload);
      return Object.assign(workload, { run: (participant: Participant) => run(rigged(participant)) });
    },
  };
}

for (const errorMs of [-120_000, 7_200_000])
  test.serial(`all jobs end, although the clock of a sole member was wrong by ${errorMs} ms`, async (t) => {
    t.timeout(600_000);
    const simulation = await decoratedSimulation([withError(errorMs), jobs]);
    const { violation, coverage } = await simulate({ ...simulation, seed: 1, nodes: 1, profile: 'none' });
    t.is(violation, undefined);
    t.true(coverage.has('a wall clock steps'));
  });
