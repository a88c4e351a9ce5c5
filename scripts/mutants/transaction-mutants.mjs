// Bugs in transactions that share an attempt.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, ...changes) =>
  mutantsOf(`packages/coordination/src/${file}.ts`, changes, ['coordination', 'shared-transactions']);

/** The simulator must find these. */
const simulated = (file, ...changes) => mutantsOf(`packages/coordination/src/${file}.ts`, changes);

const tested = (test, file, ...changes) =>
  mutantsOf(`packages/coordination/src/${file}.ts`, changes, ['coordination', test]);

export const transactionMutants = [
  ...tested(
    'transaction-reads',
    'maps/remote/trial-run',
    ['H117 a run counts although its keys stem from two moments', ' && this.#moments.size <= 1', ''],
    [
      'H117 a function catches its way past the limit on reads',
      "if (this.#excess !== undefined) throw this.#excess;\n    if ('error'",
      "if ('error'",
    ],
  ),
  ...tested(
    'transaction-reads',
    'maps/remote/fetched-keys',
    ['H117 a key that was deleted meanwhile counts as absent at an earlier moment', ' && slot.isSteady', ''],
    [
      'H117 a key is refused to which only an assumption leads',
      'slots[flaw]?.withheld ??',
      'slots.find((slot) => slot.withheld)?.withheld ??',
    ],
  ),
  ...tested(
    'transaction-reads',
    'maps/member/serve-keys',
    ['H117 a transaction gets the value of a refused key', 'withheld?.[at] ??', '(withheld && undefined) ??'],
    ['H117 a restricted client gets the neighbours of its keys', ', aheadBytes: 0 }', ' }'],
  ),
  ...tested('transaction-mistakes', 'maps/transactions/transaction-runner', [
    'H117 a transaction commits without its late change',
    'plan.fault ??= error;',
    'void error;',
  ]),
  ...tested('map-schemas', 'maps/schemas/dropped-values', [
    'H118 a write keeps a field with another content',
    'contentOf(former) === contentOf(value)',
    'former !== undefined',
  ]),
  ...tested(
    'map-schemas',
    'maps/schemas/value-defaults',
    ['H118 a read adds a default that differs on each call', 'return isSteady ? fields : [];', 'return fields;'],
    ['H118 a refusal at an earlier time proves a default steady', '      () => this.#repeats(sample, path),\n', ''],
    [
      'H118 the first variant vouches for the defaults of all',
      "isSteady ? sample : 'unsteady'",
      "isSteady ? (known ?? sample) : 'unsteady'",
    ],
  ),
  ...tested('map-schemas', 'maps/schemas/async-reads', [
    'H118 a read omits the default of a further variant in silence',
    'if (run === undefined) this.#parts.onSkipped();',
    '',
  ]),
  ...mutantsOf(
    'packages/decorations/schemas/src/zod-promises.ts',
    [
      ['H118 a run changes the schema of the application', 'new original.constr(def)', 'part'],
      ['H118 a rejection of a Zod check stays unhandled', '{ check, onattach', '{ onattach'],
      [
        'H118 the key of a partial record loses its mark',
        'Object.create(original, {',
        "Object.create(runnable()['_zod'], {",
      ],
      [
        'H118 a union accepts a value after an error',
        'lastThrow === earlierThrow ?',
        'lastThrow === earlierThrow || result ?',
      ],
      [
        'H118 the error of a nested validation ends the outer one',
        '({ validation, lastThrow } = outer)',
        '({ validation } = outer)',
      ],
      ['H118 a throwing property leaves a rejection unhandled', 'outer ?? context', 'context'],
    ],
    ['coordination', 'unchanged-schemas', 'rejecting-checks', 'zod-internals'],
  ),
  ...simulated('state/table/call-chain', [
    'H110 a follower ignores the conflict of the earlier call',
    "!== 'committed') return false;",
    "!== 'committed') return earlier?.type === 'conflict';",
  ]),
  ...simulated('maps/transactions/shared-view', [
    'H110 a read-only transaction returns a pending change',
    '? first : undefined',
    '? attempt : undefined',
  ]),
  ...of(
    'state/table/call-chain',
    [
      'H110 a follower commits although the earlier call has not',
      "!== 'committed') return false;",
      "!== 'committed') return true;",
    ],
    ['H110 a follower overlooks a later change of its key', ' && version <= earlier.version', ''],
  ),
  ...of('maps/calls/call-links', [
    'H110 a follower is sent without the call that it follows',
    'index === undefined) return undefined;',
    'index === undefined) continue;',
  ]),
  ...of('maps/calls/change-writer'),
  ...of(
    'maps/transactions/shared-view',
    [
      'H110 a transaction without changes ends on a pending change',
      'if (!this.#hasSeenPending) return attempt;',
      'if (!this.#mustWait) return attempt;',
    ],
    [
      'H110 the if option overlooks a pending change',
      'this.#hasSeenPending = this.#mustWait = true;\n    return this.#read(',
      'this.#hasSeenPending = true;\n    return this.#read(',
    ],
  ),
  ...of(
    'maps/transactions/shared-attempt',
    ['H110 a refused read fails its neighbours', 'calls.length === 1 || !isOfContent(error)', 'true'],
    ['H110 a follower is refused for what a pending change has caused', '!(follows && isOfContent(error))', 'true'],
  ),
  ...of('maps/transactions/transaction-call', [
    'H110 an abort denies the effect of a transaction in flight',
    '!this.isWriting && ',
    '',
  ]),
  ...mutantsOf(
    'packages/core/src/node/apply/session-filter.ts',
    [
      [
        'H110 changes are sent again if their outcome is lost',
        'throw droppedOutcome(round);',
        "throw Object.assign(droppedOutcome(round), { code: 'PAXAKOS_INVALID' });",
      ],
    ],
    ['coordination', 'lost-outcomes'],
  ),
];
