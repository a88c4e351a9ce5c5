import test from 'ava';
import { Resend } from '../../src/protocol/terms/resend.ts';
import { defaultTuning } from '../../src/protocol/terms/settings.ts';

test('Resend: doubles its interval up to the limit, varies it there, and begins again after a reset', (t) => {
  const resend = new Resend();
  const effects = { now: 0, wakeAt: (at: number) => void wakes.push(at) };
  const step = { effects, settings: { tuning: defaultTuning } };
  const wakes: number[] = [];
  const sentAt: number[] = [];
  for (; effects.now <= 7_000; effects.now += 50) {
    if (effects.now === 6_500) resend.reset();
    if (resend.take(step)) sentAt.push(effects.now);
  }
  t.deepEqual(sentAt, [0, 150, 450, 1_050, 2_250, 4_250, 5_650, 6_500, 6_650, 6_950]);
  t.deepEqual([...new Set(wakes)], [150, 450, 1_050, 2_250, 4_250, 5_650, 7_650, 6_650, 6_950, 7_550]);
});
