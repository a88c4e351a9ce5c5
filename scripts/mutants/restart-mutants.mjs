// Bugs with data that must survive a restart or a snapshot: the data is not written, not read back, or silently incomplete.
import { mutantsOf } from './mutants-of.mjs';

export const restartMutants = [
  ...mutantsOf('packages/core/src/protocol/follow/applied-log.ts', [
    [
      'P8 a restart treats every accepted proposal of a committed round as committed',
      'if (held === undefined || !sameCoordNum(held.number, number)) continue;',
      'if (held === undefined) continue;',
    ],
    [
      'P3 installing a snapshot forgets accepted proposals',
      'learner.orient(image.round);\n    // The learner will',
      'learner.orient(image.round);\n    acceptor.forgetThrough(0, Number.MAX_SAFE_INTEGER);\n    // The learner will',
    ],
    [
      'P3 a snapshot is taken although the state lacks entries whose proposals were dropped',
      'const mustWait = isLossy || round !== stateRound;',
      'const mustWait = round !== stateRound;',
    ],
    [
      'P3 a snapshot of an outdated node lacks committed entries that only its log contains',
      'const isLossy = outdated === undefined ? round < this.#settled : !isInMemory;',
      'const isLossy = outdated === undefined && round < this.#settled;',
    ],
    ['P10 the founding is not written', "effects.persist([{ type: 'founding', founding }]);", ''],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/acceptor.ts', [
    [
      'P1 a restart forgets a promise that only the snapshot contains',
      'if (promised !== undefined) this.#raise(promised);',
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/learner.ts', [
    [
      'P12 an outdated node skips the entry that its code does not handle',
      'if (proposals.length > 0 && !isOutdated) effects.apply(proposals);',
      'if (proposals.length > 0) effects.apply(proposals);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/proposer.ts', [
    ["P7 a leader's own acceptance is not written", 'ticket: effects.persist([record])', 'ticket: effects.persist([])'],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/peers.ts', [
    [
      'H9 a peer remembers the lowest vote of a node instead of the highest one',
      'return order > 0 || (order === 0',
      'return order < 0 || (order === 0',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/shared-state.ts', [
    [
      'H9 a healthy node is treated as if its disk had been rolled back',
      'promised !== undefined && compareCoordNums(promised, number) >= 0;',
      'promised !== undefined && compareCoordNums(promised, number) <= 0;',
    ],
    ['H9 fetched entries hide that a disk was rolled back', '(this.hasVoted || accepted <= this.lastAtStart)', 'true'],
  ]),
  ...mutantsOf('packages/core/src/protocol/message-router.ts', [
    ['H9 a member lets a life vote without a reminder of earlier votes', 'if (!message.voted)', 'if (false)'],
  ]),
];
