// Goal: a process without a lease table never counts a lease as held on the strength of an outdated report. Method: apply its entries to a
// table directly, and decide when each report arrives.
import { OutcomeSlot } from '@paxakos/core/internal';
import { flushMicrotasks, seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { type LeaseEntry, LeaseTable } from '../src/index.ts';
import { RemoteLeaser } from '../src/remote/remote-leaser.ts';
import { reportedClaim } from '../src/remote/session-report.ts';

function remote() {
  const clock = new TestClock();
  const table = new LeaseTable();
  const control = { round: 0, isHoldingBack: false, heldBack: [] as (() => void)[] };
  const leaser = new RemoteLeaser(
    {
      id: 'w',
      clock: clock.view(),
      append: async (entry) => {
        control.round += 1;
        const commit = new OutcomeSlot(control.round);
        commit.fill(table.apply(entry as LeaseEntry));
        return commit;
      },
      report: ({ session, seen }) =>
        new Promise((resolve) => {
          // A request that waits for a change is never answered, as if its answer were lost.
          if (seen !== undefined) return;
          const claims = Array.from(table.claimsOf(session), (claim) => reportedClaim(table, claim));
          const renewal = table.session(session)?.renewal ?? 0;
          const value = { summary: '', claims, renewal, allowsBatches: false } as const;
          const deliver = resolve.bind(undefined, { round: control.round, value });
          if (control.isHoldingBack) control.heldBack.push(deliver);
          else deliver();
        }),
    },
    seeded(1),
    3_000,
  );
  const clear = (): void => {
    control.round += 1;
    for (const { session, renewal } of table.sessions())
      table.apply({ id: 'x', type: 'lease/clear', version: 1, session, renewal });
  };
  return { clock, control, leaser, clear };
}

test('RemoteLeaser: a renewal does not extend a lease that was cleared before it', async (t) => {
  const { clock, control, leaser, clear } = remote();
  const lease = await leaser.takeLease('x');
  await flushMicrotasks();
  const { expiresAt } = lease;
  clear();
  control.isHoldingBack = true;
  await clock.pass(1_100);
  t.is(lease.expiresAt, expiresAt);
  control.heldBack.shift()?.();
  await flushMicrotasks();
  t.false(lease.isHeld);
});

test('RemoteLeaser: ignores a report that a later one has overtaken', async (t) => {
  const { clock, control, leaser, clear } = remote();
  control.isHoldingBack = true;
  const taking = leaser.takeLease('x');
  await flushMicrotasks();
  clear();
  await clock.pass(1_100);
  // The first report shows the cleared token. The second one follows a probe, and the third the entry that has made the claim again.
  const [late, probed] = control.heldBack;
  probed?.();
  await flushMicrotasks();
  control.heldBack[2]?.();
  const lease = await taking;
  late?.();
  await flushMicrotasks();
  t.deepEqual([lease.isHeld, lease.token], [true, 4]);
});
