import type { ProbeReading } from '@paxakos/link';
import { labelled, type Sample, type Samples } from './families.ts';

/** Returns the samples for each kind of job. `@paxakos/schedules` limits the number of kinds. */
export function jobKindSamples(kinds: NonNullable<ProbeReading['jobKinds']>): Samples {
  const split = (field: 'jobs' | 'runs', label: string): readonly Sample[] =>
    kinds.flatMap((each) =>
      Object.entries(each[field]).map(([name, value]) => ({ value, labels: { kind: each.kind, [label]: name } })),
    );
  return {
    job_kind_jobs: split('jobs', 'state'),
    job_kind_oldest_due_seconds: labelled(
      'kind',
      kinds.map(({ kind, oldestDueMs }) => [kind, oldestDueMs / 1_000]),
    ),
    job_kind_paused: labelled(
      'kind',
      kinds.map(({ kind, isPaused }) => [kind, isPaused]),
    ),
    job_kind_runs_total: split('runs', 'outcome'),
  };
}
