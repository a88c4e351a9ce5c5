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
      '    signal.throwIfAborted();\n  }',
      '  }',
      'returns because of a stop',
    ],
    ['a run without its lock goes on unseen', 'this.#beatAt >= this.#abandonAt', 'false', 'goes on after a lost lock'],
  ),
  ...of('runs/job-call', 'job-stops', [
    'a run is repeated while it outlasts a stop',
    'this.#isStopped && !this.#hasEnded',
    'false',
    'is repeated once it has ended',
  ]),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/lease-handle.ts',
    [['H111 a stop aborts a run at once', "!this.isRun || late === 'release'", 'true']],
    ['schedules', 'campaigns/stop-model'],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/stop-grace.ts',
    [['H111 a stop aborts the lock of a run before the run', 'if (this.#isInRun(holder)) continue;', '']],
    ['schedules', 'campaigns/stop-model'],
  ),
];
