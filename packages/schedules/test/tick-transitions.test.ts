import test from 'ava';
import { adapted, created, nextTickOf } from '../src/record/tick-transitions.ts';
import { checkedSchedule } from '../src/runs/run-arguments.ts';

test('schedule rules: the ticks that a lost cluster may have run stay taken if the clocks step back', (t) => {
  const schedule = checkedSchedule('report', 1_000, () => {}, {});
  const at = (ms: number, cluster: string) => ({ reached: ms, ceiling: ms, cluster });
  const restored = adapted(created(schedule, at(100_000, 'lost'), []), schedule, at(200_000, 'new'));
  const earlier = at(150_000, 'new');
  t.is(nextTickOf(adapted(restored, schedule, earlier), schedule.timetable, earlier), 201_000);
});
