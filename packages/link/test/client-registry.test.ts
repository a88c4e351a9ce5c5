// Goal: a member tells a running twin from late messages of a client that is gone.
import type { Clock, Sender } from '@paxakos/core/contracts';
import test from 'ava';
import { ClientRegistry } from '../src/member/client-registry.ts';

/** Returns the last statement, after the former process has been heard at these times beside its busy successor. */
function verdictAfter(times: number[], serialAt = (at: number): number | undefined => at): string | undefined {
  let now = 0;
  const registry = new ClientRegistry({ now: () => now } as Clock);
  const hear = (life: string) => registry.hear({ id: 'w', life } as Sender, serialAt(now))?.type;
  hear('former');
  hear('next');
  for (now of times) for (const life of ['next', 'former']) hear(life);
  return hear('next');
}

test('ClientRegistry: a former process that keeps sending is a twin, but two late messages prove nothing', (t) => {
  t.is(verdictAfter([1_000, 2_000, 3_000]), 'twin');
  t.not(verdictAfter([1_000, 3_400]), 'twin');
});

test('ClientRegistry: repetitions of old messages prove nothing, but hellos do after one new message', (t) => {
  const times = [1_000, 2_000, 3_000];
  const verdicts = [7, 8].map((serial) =>
    verdictAfter(times, (at) => (at === 0 ? 7 : at === 1_000 ? serial : undefined)),
  );
  t.not(verdicts[0], 'twin');
  t.is(verdicts[1], 'twin');
});
