// Seeds that once revealed a bug in core or in the simulator.
import test from 'ava';
import { simulate } from '../../src/index.ts';

for (const [seed, fault] of [
  [527, 'the only voter did not answer a removed member that waited for the end of its removal'],
  [1_576, 'the only voter treated a false entry from a stranger as committed'],
  [4_393, 'the simulator let the application drop a member that the majority needed'],
  [5_586, 'a removal waited for voters that had been removed in the meantime'],
  [6_271, 'a removal waited for voters that had been removed in the meantime'],
  [9_558, 'the simulator let the application give a vote to a learner without a disk, which cost the majority'],
  [301_286, 'appends that waited for a later round filled the queue'],
  [239_239_402, 'the simulator demanded progress of a sole voter to which it had not sent the needed snapshot'],
] as const)
  test(`seed ${seed} passes, but once failed because ${fault}`, async (t) => {
    const { violation } = await simulate({ seed, profile: 'rough' });
    t.is(violation, undefined);
  });
