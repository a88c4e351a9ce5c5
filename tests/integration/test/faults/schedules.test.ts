// Goal: in real processes, no tick runs twice or is missing, beyond what the options of its schedule allow. Method: one round of
// `npm run drill -- --schedules SECONDS`.
import test from 'ava';
import type { ScheduleStatus } from 'paxakos';
import { drillSchedules } from '../../src/drill/drill-schedules.ts';
import { type JobEvent, judged, type Pause } from '../../src/drill/schedule-policies.ts';

test('schedules: keep their guarantees during a rolling restart, a kill and a pause', async (t) => {
  const report = await drillSchedules(1);
  t.log(report);
  t.regex(report, /^at most once: \d+ ticks, 0 repeated/m);
  t.regex(report, /^at least once: .* 0 without a finished run/m);
  t.regex(report, /^retried: .* 0 without a finished run/m);
});

test('judged: finds a repeated tick and a missing one, unless the schedule has counted it', (t) => {
  const problemsOf = (
    name: string,
    seconds: readonly number[],
    interrupted = 0,
    pauses: Pause[] = [],
  ): readonly string[] => {
    const events = seconds.flatMap((second, attempt) =>
      (['start', 'end'] as const).map(
        (type): JobEvent => ({ type, name, id: 'a', tick: second * 1_000, attempt, at: 9e3 }),
      ),
    );
    return judged({ name, counts: { missed: 0, interrupted } } as ScheduleStatus, events, 3_000, pauses).problems;
  };
  t.deepEqual(problemsOf('at most once', [1, 2, 2, 3], 1), ['at most once: 1 ticks ran twice']);
  t.deepEqual(problemsOf('at most once', [1, 3]), ['at most once: 1 ticks are missing']);
  t.deepEqual(problemsOf('at most once', [1, 3], 1), []);
  t.deepEqual(problemsOf('at least once', [1, 3], 1), ['at least once: 1 ticks are missing']);
  t.deepEqual(problemsOf('at least once', [1, 2, 2, 3], 1), []);
  const pause = { calledAt: 1_100, from: 1_200, to: 2_500, endedAt: 2_600 };
  t.deepEqual(problemsOf('paused', [1, 3], 0, [pause]), []);
  t.deepEqual(problemsOf('paused', [1, 2, 3], 0, [pause]), ['paused: a tick of a pause ran']);
});
