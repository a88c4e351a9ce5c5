// Goal: no append is lost, applied twice or wrongly reported as cancelled if clients append on any node while nodes crash, stop,
// are cut off and lose messages. Method: the simulator's checkers, and a check that delegation was in use.
import { campaign } from '@paxakos/simulator';
import { isVerifying, seedCount } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import test from 'ava';
import { delegation } from '../../src/index.ts';

test('H51-H54: under faults, delegated appends are durable and linearizable, and report the correct effect', async (t) => {
  let most = 0;
  const { failures, unmet } = await campaign({
    seeds: seedCount(15, 2),
    from: Number(process.env.FROM ?? 1),
    sessions: 'lasting',
    requires: ['fault: crash', 'read: linearizable', 'skipped: a repeated ticket', 'a repeated append succeeds'],
    decorate: (builder) => builder.with(trackLeadership()).with(delegation()),
    drive(node, { clock, reportViolation, signal }) {
      const look = (): void => {
        if (signal.aborted) return;
        const { inFlight, remembered } = node.delegation;
        most = Math.max(most, inFlight);
        if (remembered > 16_384) reportViolation(`the node remembers ${remembered} appends of other nodes`);
        clock.after(20, look);
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => [seed, violation]),
    [],
  );
  if (isVerifying) t.deepEqual(unmet, []);
  t.true(most > 3, `${most} in flight`);
});
