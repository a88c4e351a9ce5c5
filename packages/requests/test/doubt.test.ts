// Goal: an append fails with the effect 'none' only if none of its copies can have taken effect (H51). Method: the rule, for each kind of error.
import { InvalidError, LostError, SessionExpiredError } from '@paxakos/core/contracts';
import test from 'ava';
import { errorAfter, leavesDoubt } from '../src/doubt.ts';

const [expired, refused, lost] = [new SessionExpiredError(), new LostError('none', 'a'), new LostError('unknown', 'a')];

test('H51 doubt: a copy that was refused, or whose ticket had expired, leaves none', (t) => {
  t.deepEqual([expired, refused, lost].map(leavesDoubt), [false, false, true]);
});

test('H51 doubt: an expired ticket has had no effect if no copy is in doubt, and other errors stay as they are', (t) => {
  t.like(errorAfter(expired, false), { code: 'PAXAKOS_SESSION_EXPIRED', effect: 'none' });
  t.is(errorAfter(refused, false), refused);
  t.is(errorAfter(lost, false), lost);
});

test('H51 doubt: each error has an unknown effect if a copy is in doubt', (t) => {
  for (const error of [expired, refused, lost])
    t.like(errorAfter(error, true), { code: error.code, effect: 'unknown' });
  const invalid = new InvalidError('entry', 1, 'pass another');
  t.like(errorAfter(invalid, true), { effect: 'unknown', cause: invalid });
});
