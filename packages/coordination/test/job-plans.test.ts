// Goal: a refused date says what is wrong with it. Method: plans with the usual slips.
import test from 'ava';
import { jobPlanner } from '../src/state/jobs/job-plans.ts';

test('plan names a date that is invalid, out of range, or in the place of the options', (t) => {
  const { plan } = jobPlanner(() => t.fail());
  t.throws(() => plan('mail', 'a', { at: new Date(Number.NaN) }), { message: /^plan\.at is an invalid Date: / });
  t.throws(() => plan('mail', 'a', { at: new Date(-1) }), { message: /^plan\.at is 1969-12-31T23:59:59\.999Z: / });
  t.throws(() => plan('mail', 'a', new Date(0) as never), {
    message: 'plan has the options [object Date]: pass a plain object with any of at, data, group, if',
  });
});
