import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { OutcomeEncoder } from '../src/member/outcome-encoder.ts';

test('outcomes: among appends that overlap, only one may exceed 16 MiB', (t) => {
  const outcomes = new OutcomeEncoder({ ...jsonCodec, encode: (length) => new Uint8Array(length as number) });
  const limit = 16 * 1024 * 1024;
  const atArrival = outcomes.excesses;
  for (const length of [limit, limit + 1, limit]) t.is(outcomes.encode(length, atArrival)?.length, length);
  t.throws(() => outcomes.encode(limit + 1, atArrival), { code: 'PAXAKOS_INVALID' });
  t.is(outcomes.encode(limit + 1, outcomes.excesses)?.length, limit + 1);
});
