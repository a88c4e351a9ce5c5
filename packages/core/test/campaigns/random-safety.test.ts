// Goal: no combination of faults breaks a rule of the protocol. Method: many random runs of a small cluster, each with its own seed.
import test from 'ava';
import { Chaos } from '../protocol/support/chaos.ts';

// Each failure names its seed. PAXAKOS_SEED=<seed> runs only this seed, and prints the transcript if the run fails.
// PAXAKOS_SEEDS=<n> runs n seeds. Core cannot depend on `@paxakos/testing`, which has `seedCount`.
const { PAXAKOS_SEED, PAXAKOS_SEEDS, PAXAKOS_VERIFY } = process.env;
const seeds =
  PAXAKOS_SEED === undefined
    ? Array.from({ length: Number(PAXAKOS_SEEDS ?? (PAXAKOS_VERIFY === 'true' ? 300 : 100)) }, (_, seed) => seed)
    : [Number(PAXAKOS_SEED)];

let atOdds = 0;

function failureOf(seed: number): string | undefined {
  const chaos = new Chaos(seed);
  try {
    chaos.run(1_500);
    chaos.heal();
    chaos.world.checker.finish();
    return undefined;
  } catch (error) {
    if (PAXAKOS_SEED !== undefined) console.log(chaos.world.transcript.join('\n'));
    const { message, stack } = error as Error;
    // If founders lose their data while they bind themselves to a founding, they may never agree on one. They then report the
    // problem, and nothing is ever appended.
    if (/bound itself to a founding with other incarnations/.test(message) && chaos.world.checker.log.size === 0) {
      atOdds += 1;
      return undefined;
    }
    return `seed ${seed}: ${PAXAKOS_SEED === undefined ? message : stack}`;
  }
}

test('P1 to P12, H16, H53: random runs break no protocol rule, and make progress once all faults end', (t) => {
  t.timeout(Math.max(600_000, seeds.length * 2_000));
  const failures = seeds.flatMap((seed) => failureOf(seed) ?? []);
  t.deepEqual(failures.slice(0, 20), [], `${failures.length} of ${seeds.length} seeds failed`);
  t.true(atOdds <= seeds.length / 100, `the founders never agreed in ${atOdds} of ${seeds.length} runs`);
});
