// Goal: version 2 of the format keeps its bytes, and malformed messages are ignored. Method: recorded samples.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { decodeCanvass, encodeCanvass } from '../src/canvass-message.ts';

const golden: Record<string, string> = JSON.parse(readFileSync('test/golden/version-2.json', 'utf8'));
const samples = {
  first: { type: 'question', id: 1, urgency: 'first', via: '', committed: 7 },
  again: { type: 'question', id: 2, urgency: 'again', via: '', committed: 7 },
  overdue: { type: 'question', id: 3, urgency: 'overdue', via: 'b', committed: 7 },
  answer: { type: 'answer', id: 3, misses: 1, path: ['b', 'a'] },
  read: { type: 'read', id: 9, round: 0 },
  seen: { type: 'seen', id: 9, round: 8 },
} as const;

for (const [name, message] of Object.entries(samples))
  test(`canvass: "${name}" has its recorded bytes`, (t) => {
    t.is(Buffer.from(encodeCanvass(message)).toString('hex'), golden[name] ?? '');
    t.deepEqual(decodeCanvass(encodeCanvass(message)), message);
  });

test('canvass: ignores a message that is cut short, has an unknown kind, or names too many members', (t) => {
  for (const hex of ['', '0203', '0203030101', '02060100', `02030301${'0161'.repeat(9)}`])
    t.is(decodeCanvass(Buffer.from(hex, 'hex')), undefined, hex);
});
