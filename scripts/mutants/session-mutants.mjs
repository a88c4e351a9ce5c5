// Bugs in the rules that let an append with a session ticket take effect once, and report its result honestly.
import { mutantsOf } from './mutants-of.mjs';

export const sessionMutants = [
  ...mutantsOf('packages/core/src/node/apply/session-table.ts', [
    ['H51 a session admits a ticket that has already taken effect', ' && !record.appends.find(number)', ''],
    ['H51 a session admits an acknowledged ticket', 'since && number > record.settled', 'since'],
    ['H52 an expired session is treated as new', 'since >= this.#sinceMin && ', ''],
    [
      'H52 a session does not settle a ticket that it forgets',
      'record.settled = Math.max(record.settled, oldest.number);',
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/formats/snapshot.ts', [
    ['H52 snapshots leave out the session table', 'of image.sessions ?? [])', 'of [])'],
  ]),
  ...mutantsOf('packages/core/src/node/append/local-route.ts', [
    [
      'H51 a repeated append of a session reports the round of its copy',
      'result instanceof SkippedEntry ? result.first : commit',
      'commit',
    ],
  ]),
  ...mutantsOf('packages/core/src/node/append/append-call.ts', [
    [
      'H54 an append repeats a doubtful attempt under a new ticket of its session',
      'if (this.ticket === undefined && this.rounds === undefined',
      'if (this.options.session === undefined && this.rounds === undefined',
    ],
    [
      'H54 an append without a ticket repeats a doubtful attempt',
      'if (this.ticket === undefined || innerPolicies',
      'if (innerPolicies',
    ],
    ['H53 an append forgets that an earlier attempt may have taken effect', '    this.doubt(error);\n', ''],
  ]),
];
