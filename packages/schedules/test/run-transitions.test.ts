import test from 'ava';
import { claimed } from '../src/record/run-transitions.ts';
import { created } from '../src/record/tick-transitions.ts';
import { checkedSchedule } from '../src/runs/run-arguments.ts';

test('H51 a claim takes the first tick out of the line, so that no other process runs it', (t) => {
  const schedule = checkedSchedule('report', 1_000, () => {}, {});
  const tick = (scheduledAt: number) => ({ scheduledAt, attempt: 1, isTriggered: false });
  const empty = created(schedule, { reached: 0, ceiling: 0, cluster: 'shop' }, []);
  const claim = { startedAt: 2_500, node: 'a', token: 7, lane: 0 };
  const record = claimed({ ...empty, waiting: [tick(1_000), tick(2_000)] }, claim);
  t.deepEqual(record?.waiting, [tick(2_000)]);
  t.deepEqual(record?.running, [{ ...tick(1_000), ...claim }]);
});
