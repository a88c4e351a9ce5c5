// Goal: the failure detector asks, takes detours and allows bids at the moments that docs/liveness.md explains. Method: play each file of
// `transcripts`, and compare. After an intended change, `PAXAKOS_GOLDEN=update` writes the files anew, and the difference needs a review.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import test from 'ava';
import { play } from './transcript.ts';

for (const name of readdirSync('test/transcripts'))
  test(`failure detector: behaves as in ${name}`, (t) => {
    const path = `test/transcripts/${name}`;
    const played = play(readFileSync(path, 'utf8'));
    if (process.env.PAXAKOS_GOLDEN === 'update') writeFileSync(path, played);
    t.is(played, readFileSync(path, 'utf8'));
  });
