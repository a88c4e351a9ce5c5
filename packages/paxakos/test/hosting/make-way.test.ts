// Goal: a host whose handler has thrown makes way for a correction, but two faulty processes do not take turns. Method: a table.
import test from 'ava';
import { mustMakeWay } from '../../src/replica/hosting/failure-policy.ts';

test('H105 mustMakeWay: only for a later process that waits in its start, and can host', (t) => {
  const beside = (hostSince: number | undefined, role: string, startingSince?: number) =>
    mustMakeWay([
      { role: 'host', startingSince: hostSince },
      { role, startingSince },
    ]);
  t.deepEqual(
    [beside(undefined, 'heir', 5), beside(undefined, 'reserve', 5), beside(4, 'heir', 5)],
    [true, true, true],
  );
  t.deepEqual([beside(undefined, 'heir'), beside(6, 'heir', 5), beside(5, 'heir', 5)], [false, false, false]);
  for (const role of ['loading', 'resting', 'unfit', 'failed']) t.false(beside(undefined, role, 5));
  t.false(mustMakeWay([{ role: 'heir', startingSince: 5 }]), 'the card of the host itself may still say heir');
});
