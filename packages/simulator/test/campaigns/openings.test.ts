// Goal: no required branch is so rare that a campaign of 250 seeds can miss it. Method: each opening must reach the branches that chance
// seldom does, in the first seed that has it.
import { cases } from '@paxakos/testing';
import test from 'ava';
import { campaign } from '../../src/index.ts';

const ofVersions = [
  'append: PAXAKOS_UPGRADE',
  'fault: setAddress',
  'a node is stranded',
  'fault: snapshot',
  'fault: deploy',
];
const ofLastingFaults = [
  'append: PAXAKOS_OUTDATED',
  'an outdated node continues with newer code',
  'a no-op replaces a rejected entry',
  'fault: diskLimited',
  'a full link drops a frame',
  'fault: refuseAll',
  'a frame of another format is reported',
];

for (const [seed, requires] of cases(
  [[42, ofVersions]],
  [
    [44, ofLastingFaults],
    [47, ['a torn tail is cut off', 'a flipped bit is read', 'a damaged disk is refused']],
    [48, ['a node resumes', 'fault: promote', 'fault: replace']],
    [49, ['fault: secondSet', 'fault: second', 'message: occupied']],
    [50, ['a snapshot of megabytes is stored', 'fault: clone', 'message: overlap']],
  ],
))
  test(`openings: seed ${seed} reaches ${requires.join(', ')}`, async (t) => {
    const { failures, unmet } = await campaign({ from: seed, seeds: 1, requires });
    t.deepEqual([...failures.map(({ violation }) => violation), ...unmet], []);
  });
