// Goal: the stored record of a schedule never changes without a new `format`.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { checkedHandling } from '../../src/jobs/handle-arguments.ts';
import { claimedJob, endedJob, headIn, jobStatusOf } from '../../src/jobs/job-record.ts';
import { dated } from '../../src/record/date-transitions.ts';
import { claimed, ended } from '../../src/record/run-transitions.ts';
import { historyOf } from '../../src/record/schedule-history.ts';
import { isRecord, type ScheduleRecord } from '../../src/record/schedule-record.ts';
import { created, offerOf, paused } from '../../src/record/tick-transitions.ts';
import { joined } from '../../src/runs/process-line.ts';
import { checkedSchedule } from '../../src/runs/run-arguments.ts';

const golden = JSON.parse(readFileSync('test/golden/version-1.json', 'utf8'));
const withoutData = (job: string): string => job.replace(',"data":[1]', '');

test('a record with a running, a waiting and an ended run has the recorded text', (t) => {
  const schedule = checkedSchedule('report', '* * * * * *', () => {}, { overlap: 'allow', interrupted: 'retry' });
  const timeAt = (ms: number) => ({ reached: ms, ceiling: ms, cluster: 'c' });
  let record = created(schedule, timeAt(500), []);
  for (const [lane, startedAt] of [1_001, 3_002].entries()) {
    const offer = offerOf(record, schedule, timeAt(startedAt), { hasTrigger: false, busy: [] });
    record = claimed(offer.record, { startedAt, node: 'a', token: lane + 1, lane }) as ScheduleRecord;
  }
  record = ended(record, schedule, 1, { outcome: 'interrupted', durationMs: 5, error: 'AbortError: x' }, 1_000);
  t.is(JSON.stringify({ ...record, history: undefined }), golden.record);
  const failure = { outcome: 'failed', durationMs: 7, error: 'Error: y' } as const;
  record = ended(joined(record, 'a', 0), { ...schedule, failed: 'retry' }, 2, failure, 1_000);
  record = claimed(record, { startedAt: 4_009, node: 'a', token: 3, lane: 0, overdueAt: 9_009 }) as ScheduleRecord;
  t.is(JSON.stringify({ ...paused(record, timeAt(4_500)), rollCall: 0.5 }), golden.recordWithLastRunOnce);
  t.is(JSON.stringify(historyOf(JSON.parse(golden.recordWithOptionalFields))), JSON.stringify(historyOf(record)));
});

test('the record of a date has the recorded text', (t) => {
  const schedule = checkedSchedule('report', new Date(5_000), () => {}, {});
  t.is(JSON.stringify(dated(undefined, schedule, { reached: 500, ceiling: 500, cluster: 'c' })), golden.recordWithDate);
});

test('isRecord: accepts the recorded value, but no later format and no damaged value', (t) => {
  const record = JSON.parse(golden.record);
  t.true(isRecord(record) && isRecord(JSON.parse(golden.recordWithOptionalFields)));
  const damaged = ['cursor', 'spans', 'nextAt', 'token', 'waiting', 'running', 'last', 'counts'].flatMap((name) =>
    [undefined, 'x', [null]].map((value) => ({ ...record, [name]: value })),
  );
  t.deepEqual([null, 5, { ...record, format: 2 }, ...damaged].filter(isRecord), []);
});

test('a job that a stop has interrupted has the recorded text', (t) => {
  const { stoppedJob } = JSON.parse(readFileSync('test/golden/job-1.json', 'utf8'));
  const first = claimedJob({ format: 1 }, 7, { startedAt: 5, node: 'a', token: 2, overdueAt: 9 });
  const end = { outcome: 'interrupted', durationMs: 3, error: 'x', stack: 'at y', isStopped: true } as const;
  const policy = checkedHandling('mail', () => {}, {});
  t.is(JSON.stringify(endedJob(first, first.run, policy, end)), stoppedJob);
});

test('a failed job has the recorded text, and the same status as one that has its error twice', (t) => {
  const { failedJob, failedJobWithErrorTwice } = JSON.parse(readFileSync('test/golden/job-1.json', 'utf8'));
  const first = claimedJob({ format: 1 }, 7, { startedAt: 5, node: 'a', token: 2, overdueAt: 9 });
  const end = { outcome: 'failed', durationMs: 3, error: 'Error: x', stack: 'at y' } as const;
  const policy = checkedHandling('mail', () => {}, {});
  t.is(JSON.stringify(endedJob(first, first.run, policy, end)), failedJob);
  for (const text of [failedJob, failedJobWithErrorTwice]) {
    const value = new TextEncoder().encode(text);
    t.like(jobStatusOf('mail', { key: 'a', version: 8, state: 'failed', value }), { error: end.error, last: end });
  }
});

test('a job with a group has the recorded text', (t) => {
  const { groupedJob } = JSON.parse(readFileSync('test/golden/job-2.json', 'utf8'));
  const claim = { startedAt: 5, node: 'a', token: 2, overdueAt: 9 };
  t.is(JSON.stringify(claimedJob({ format: 2, group: 'g', plannedAt: 4 }, 7, claim)), withoutData(groupedJob));
  t.deepEqual({ ...headIn({ value: new TextEncoder().encode(groupedJob) }), data: [1] }, JSON.parse(groupedJob));
});

test('a job in its second attempt has the recorded text', (t) => {
  const { job } = JSON.parse(readFileSync('test/golden/job-1.json', 'utf8'));
  const claim = { startedAt: 5, node: 'a', token: 2, overdueAt: 9 };
  const first = claimedJob({ format: 1, by: 1 }, 7, claim);
  const policy = checkedHandling('mail', () => {}, { failed: 'retry' });
  const failed = endedJob(first, first.run, policy, { outcome: 'failed', durationMs: 3, error: 'Error: x' });
  t.is(JSON.stringify(claimedJob(failed, 7, claim)), withoutData(job));
  t.deepEqual({ ...headIn({ value: new TextEncoder().encode(job) }), data: [1] }, JSON.parse(job));
});
