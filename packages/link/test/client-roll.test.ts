// Goal: a member tells a running twin from late messages of a client that is gone.
import type { Clock, Sender } from '@paxakos/core/contracts';
import test from 'ava';
import { ClientRoll } from '../src/member/client-roll.ts';

/** Returns the last statement, after the former process has been heard at these times beside its busy successor. */
function verdictAfter(...times: number[]): string | undefined {
  let now = 0;
  const roll = new ClientRoll({ now: () => now } as Clock);
  const hear = (life: string) => roll.hear({ id: 'w', life } as Sender, false)?.type;
  hear('former');
  hear('next');
  for (now of times) for (const life of ['next', 'former']) hear(life);
  return hear('next');
}

test('ClientRoll: a former process that keeps sending is a twin, but two late messages prove nothing', (t) => {
  t.is(verdictAfter(1_000, 2_000, 3_000), 'twin');
  t.not(verdictAfter(1_000, 3_400), 'twin');
});
