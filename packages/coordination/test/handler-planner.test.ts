// Goal: the plan of a handler has the effect that it had in 0.11.0, until the maps have format 11. Method: the changes that each format makes.
import test from 'ava';
import { recipeCodec } from '../src/state/entries/recipe-codec.ts';
import { handlerPlanner } from '../src/state/jobs/handler-planner.ts';

const instant = Temporal.Instant.fromEpochMilliseconds(1_800_000_000_000);
const given = [
  instant,
  { at: instant },
  { data: [JSON.rawJSON('1')] },
  { at: new Date(5) },
  new Date(5),
  { if: 'absent' },
];

function effectOf(format: number, options: object): unknown {
  let effect: unknown;
  const write = ({ value }: { value?: Uint8Array }): boolean => {
    effect = value && recipeCodec.decode(value);
    return true;
  };
  try {
    handlerPlanner(format, write).plan('kind', 'key', options);
    return effect;
  } catch (error) {
    return Object(error).code;
  }
}

test("a handler's plan keeps its effect below format 11", (t) => {
  t.deepEqual(
    given.map((options) => effectOf(10, options)),
    [
      { format: 1 },
      'PAXAKOS_INVALID',
      { format: 1, data: [{ rawJSON: '1' }] },
      { format: 1, at: 5 },
      'PAXAKOS_INVALID',
      'PAXAKOS_INVALID',
    ],
  );
});

test("a handler's plan follows the common rules from format 11 on", (t) => {
  t.deepEqual(
    given.map((options) => effectOf(11, options)),
    [
      'PAXAKOS_INVALID',
      { format: 1, at: instant.epochMilliseconds },
      'PAXAKOS_INVALID',
      { format: 1, at: 5 },
      'PAXAKOS_INVALID',
      { format: 1 },
    ],
  );
});
