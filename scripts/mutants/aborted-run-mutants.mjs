// Bugs in the handling of aborted runs.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, test, ...changes) =>
  mutantsOf(
    `packages/schedules/src/${file}.ts`,
    changes.map(([title, ...rest]) => [`H111 ${title}`, ...rest]),
    ['schedules', `campaigns/${test}`],
  );

export const abortedRunMutants = [
  ...of(
    'runs/job-call',
    'aborted-runs',
    [
      'a run that returns after the abort succeeds',
      'signal.isTaken || this.#hasCheckThrown',
      'false',
      'returns because of a stop',
    ],
    [
      'a run that swallows the error of check() succeeds',
      ' || this.#hasCheckThrown',
      '',
      'cannot have seen that abort',
    ],
    [
      'the signal of a finished run is aborted',
      '      this.#unwatchLock();\n      signal.close();\n',
      '',
      'is never aborted',
    ],
    ['a run without its lock goes on unseen', 'this.#beatAt >= this.#abandonAt', 'false', 'goes on after a lost lock'],
  ),
  ...of('runs/job-call', 'job-stops', [
    'a run is repeated while it outlasts a stop',
    'this.#isStopped && !this.#hasEnded',
    'false',
    'is not repeated',
  ]),
];
