import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { encodeOutcome } from '../src/member/encode-outcome.ts';

test('encodeOutcome: takes 16 MiB, and refuses one byte more', (t) => {
  const codec = { ...jsonCodec, encode: (length: unknown) => new Uint8Array(length as number) };
  const limit = 16 * 1024 * 1024;
  t.is(encodeOutcome(codec, limit)?.length, limit);
  t.throws(() => encodeOutcome(codec, limit + 1), { code: 'PAXAKOS_INVALID', message: /the entry has taken effect/ });
});
