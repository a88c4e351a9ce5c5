import test from 'ava';
import { MemberWaits } from '../../src/node/members/member-waits.ts';

test('members: calls that wait for the same condition resume in their order, with or without a signal', async (t) => {
  const waits = new MemberWaits({ view: {} } as never, () => undefined);
  const { signal } = new AbortController();
  const resumed: number[] = [];
  let isMet = false;
  const calls = [signal, undefined, signal].map((each, at) =>
    waits.until(() => isMet, each).then(() => resumed.push(at)),
  );
  isMet = true;
  waits.refresh();
  await Promise.all(calls);
  t.deepEqual(resumed, [0, 1, 2]);
});
