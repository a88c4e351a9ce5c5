// Goal: `autofill` breaks nothing under any fault, and no gap remains after the faults end. Method: simulated clusters whose
// clients also append for specific rounds; all checkers of the simulator are active.
import { campaign } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { autofill } from '../../src/index.ts';

const delayMs = 15;

test('autofill: keeps committed entries under all faults, and leaves no gap once the faults end', async (t) => {
  const seen = { filled: 0, gaps: 0 };
  const { failures } = await campaign({
    seeds: seedCount(12, 3),
    requires: [],
    decorate: (builder) => builder.with(autofill({ delayMs, leadership: 'acquire' })),
    drive(node, { clock, id, isHealed, reportViolation, signal }) {
      let first: number | undefined;
      let since = 0;
      let filled = 0;
      node.on('gaps', ({ gaps }) => {
        seen.gaps += 1;
        if (first === gaps[0]?.from) return;
        first = gaps[0]?.from;
        since = clock.now();
      });
      const look = (): void => {
        if (signal.aborted) return;
        seen.filled += node.autofill.filled - filled;
        filled = node.autofill.filled;
        const isAble = isHealed() && node.participation.type === 'active' && node.status !== 'disoriented';
        if (!isAble) since = clock.now();
        if (first !== undefined && clock.now() - since > delayMs * 64 + 4_000)
          reportViolation(`${id} has had a gap at round ${first} for ${clock.now() - since} ms`);
        clock.after(50, look);
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => ({ seed, violation })),
    [],
  );
  t.true(seen.filled > coverageFloor(15) && seen.gaps > coverageFloor(100), JSON.stringify(seen));
});
