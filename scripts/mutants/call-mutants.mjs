// Bugs in calls that share their work, and in the limits of encoded values.
import { mutantsOf } from './mutants-of.mjs';

const at = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, tests);
const [shared, huge] = [
  ['paxakos', 'shared-calls'],
  ['paxakos', 'huge-values'],
];

export const callMutants = [
  ...at(
    'coordination/src/application-state/batches/serve-batches',
    shared,
    ['H114 a batch runs a query that authorize refuses', "decisions[at] === 'allowed'", "decisions[at] !== 'late'"],
    [
      'H114 a batch runs a query without a verdict',
      "=== 'allowed' ? query",
      "=== 'allowed' || decisions[at] === 'late' ? query",
    ],
    ['H114 the answer to a batch has any size', 'resultBytesMax / 2', 'resultBytesMax * 99'],
  ),
  ...at('coordination/src/application-state/batches/serve-batches', huge, [
    'H114 a query gets the refusal of another argument',
    'refused.query.argument,',
    'query.argument,',
  ]),
  ...at(
    'coordination/src/application-state/type-gate',
    ['paxakos', 'new-entry-types'],
    ['H114 an entry skips the gate while an earlier one waits', ' && queue.isIdle', ''],
  ),
  ...at('coordination/src/application-state/version-layers', shared, [
    'H114 an append inherits the description of another',
    'void appends?.descriptions.set(signal, description)',
    'void (description && appends?.descriptions.set(signal, description))',
  ]),
  ...at('requests/src/spare-signals', shared, [
    'H114 an append inherits an aborted signal',
    ' || spare.signal.aborted',
    '',
  ]),
];
