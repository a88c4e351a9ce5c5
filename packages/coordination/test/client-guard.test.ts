import test from 'ava';
import { withOneWish } from '../src/maps/member/map-guard.ts';

test('client guard: a batch gets at most one place in the queue, and none for a call that only reads', (t) => {
  const step = { kind: 'turn', place: 0, skip: 0, wish: 'wait' } as const;
  const reading = { conditions: [{ map: 'm', key: 'k', version: 9 }], operations: [], step };
  const writing = { ...reading, operations: [{ map: 'm', key: 'own' }] };
  t.like(
    withOneWish([reading, writing, writing]),
    ['none', 'wait', 'none'].map((wish) => ({ step: { wish } })),
  );
});
