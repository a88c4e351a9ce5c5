// Bugs that store another value than the caller has given. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const values = ['paxakos', 'given-values'];

export const valueMutants = [
  ...mutantsOf(
    'packages/coordination/src/maps/calls/map-format.ts',
    [['H136 a set stores a later value', 'copyOfArgument(given, valueBytesMax)', 'given']],
    values,
  ),
  ...mutantsOf(
    'packages/schedules/src/jobs/job-calls.ts',
    [['H136 a plan stores later data', 'copyOfArgument(options.data, dataBytesMax)', 'options.data']],
    values,
  ),
  ...mutantsOf(
    'packages/core/src/contracts/is-plain.ts',
    [['H136 raw JSON is stored as another value', '!JSON.isRawJSON(value)', 'true']],
    values,
  ),
  ...mutantsOf(
    'packages/coordination/src/state/jobs/handler-planner.ts',
    [['H112 the stored plan of a handler changes its effect', 'format >= headsVersion', 'format >= wideLimitsVersion']],
    ['coordination', 'handler-planner'],
  ),
];
