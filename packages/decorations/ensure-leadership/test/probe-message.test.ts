// Goal: version 3 of the format keeps its bytes, and malformed probes are ignored. Method: recorded samples.
import { readFileSync } from 'node:fs';
import test from 'ava';
import { decodeProbe, encodeProbe } from '../src/probe-message.ts';

const golden: Record<string, string> = JSON.parse(readFileSync('test/golden/version-3.json', 'utf8'));
const samples = {
  invitation: { number: 1, isInviting: true, lost: new Map<string, number>() },
  probe: { number: 40, isInviting: false, lost: new Map(Object.entries({ a: 17, b: 0 })) },
};

for (const [name, probe] of Object.entries(samples))
  test(`survey: "${name}" has its recorded bytes`, (t) => {
    t.is(Buffer.from(encodeProbe(probe)).toString('hex'), golden[name] ?? '');
    t.deepEqual(decodeProbe(encodeProbe(probe)), probe);
  });

test('survey: ignores a probe that is cut short, has an unknown flag, or counts more losses than probes', (t) => {
  for (const hex of ['', '0301', '0300010161', '030201', '030001016120', '020001'])
    t.is(decodeProbe(Buffer.from(hex, 'hex')), undefined, hex);
});
