// Goal: setbacks that follow one another cost few attempts (H123). Method: a line whose attempts only count themselves.
import test from 'ava';
import { type QueuedAppend, SendQueue } from '../../src/internal/index.ts';

test('H123 SendQueue: after a setback without a success since the last one, only two appends are sent', (t) => {
  const line = new SendQueue({ appendsMax: 1_000, bytesMax: 1e6 });
  const sent: QueuedAppend[] = [];
  const ask = (place: QueuedAppend): void => line.ask(place, { onTurn: () => void sent.push(place) });
  for (let count = 0; count < 100; count += 1) ask(line.enter(10));
  const counts = [1, 2, 3].map(() => {
    const wave = sent.splice(0);
    for (const place of wave) line.interrupt(place, true);
    for (const place of wave) ask(place);
    return sent.length;
  });
  t.deepEqual(counts, [100, 2, 2]);
});
