// Gaps: the other workloads close most gaps before `autofill` does. This one opens wide gaps, and `GapWatch` checks that they are filled.
import type { Workload } from '../workload.ts';
import { outcomeOf, repeat } from './steps.ts';

/** Lets the leader append an entry far ahead of the log. */
export const gaps: Workload = {
  name: 'gaps',
  branches: ['a gap is filled'],
  create() {
    let ids = 0;
    return {
      async run(participant) {
        const { context, node } = participant;
        if (node === undefined) return;
        await repeat(participant, 3_000, async () => {
          if (node.status !== 'leading' || context.isHealed()) return true;
          ids += 1;
          const ending = new AbortController();
          context.clock.after(500, () => ending.abort());
          const options = { round: { from: node.committed + context.random.pick([3, 8, 16]) }, signal: ending.signal };
          return 'value' in (await outcomeOf(node.append({ id: `gap ${ids}`, type: 'beat' }, options)));
        });
      },
    };
  },
};
