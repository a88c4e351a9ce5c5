// Bugs in the guard against edits of the application's state.
import { mutantsOf } from './mutants-of.mjs';

const inProcess = ['paxakos', 'faults/edits'];
const withProcesses = ['cli', 'faults/edits'];
const ofCopies = ['paxakos', 'trial-copies'];
const at = (file, tests, ...changes) => mutantsOf(`packages/${file}.ts`, changes, tests);
const of = (file, ...changes) => at(`paxakos/src/edits/${file}`, inProcess, ...changes);

export const editMutants = [
  ...of(
    'rehearsal',
    ['H108 another outcome passes', 'outcome !== step.outcome', 'false', 'changes no file'],
    ['H108 another state passes', 'former.every((leaf) => hasLeaf(now, leaf))', 'true', 'changes no file'],
    ['H108 a clock counts as an edit', 'trialsMax = 3', 'trialsMax = 1', 'a harmless edit'],
  ),
  ...of(
    'edit-guard',
    ['H108 an unchanged program is tried', ' && this.#journal.former.code !== code', '', 'without a mismatch'],
    ['H108 another setting passes', 'this.#mayTry = !this.#isEdited;', 'void 0;', 'another setting'],
    [
      'H108 another setting passes for the last entry',
      'sample === undefined || isRep',
      '!sample && !!sample && isRep',
      'another setting',
    ],
    ['H108 any consent counts', '!rounds.includes(String(round))', "rounds[0] === ''", 'a consent'],
    ['H108 an edit that loses a value passes', 'isProven = this.#isEdited ||', 'isProven =', 'from a conversion'],
    [
      'H108 the former state is not kept',
      'this.#thawChange && (await storage.openSnapshot())',
      'undefined',
      'has the former state',
    ],
    ['H108 a changed rule starts in a cluster', 'hasPeers ? this', 'false ? this', 'three machines'],
    ['H108 the outcomes of an ejected state count', 'journal.reset(round);', '', 'three machines'],
    [
      'H108 a correction must keep the states',
      "!isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY')",
      'false',
      'the correction',
    ],
    [
      'H108 a small state is not stored when the log is idle',
      'return this.#canThaw === true &&',
      'return false &&',
      'stored soon',
    ],
    ['H108 the entries of a trial stay in the state', 'after !== before &&', 'false &&', 'no trial doubles'],
    ['H108 a program keeps the copy of a trial', 'this.#rewound ?? state', 'state', 'keeps the state'],
  ),
  ...of('code-digest', ['H108 an imported helper does not count', 'files.add(each)', 'void each']),
  ...of('journal', ['H108 outcomes after a gap count', ' || found.head.after > head.after', '', 'installed snapshot']),
  ...of('journal-format', [
    'H108 a damaged line counts',
    '|| !line.startsWith(',
    '&& !line.startsWith(',
    'foreign record',
  ]),
  ...of('log-rehearsal', [
    'H108 the outcomes of another log count',
    'idDigestOf(id) !== idDigest',
    'false',
    'foreign record',
  ]),
  ...of('thaw-change', [
    'H108 a conversion counts as a loss',
    'isReplaced(leaves) ?',
    '!isReplaced ?',
    'from a conversion',
  ]),
  ...of('freeze-trial', [
    'H108 a forgetful freeze passes its trial',
    'repeated(sample, true)',
    'expected',
    'hidden field',
  ]),
  ...of('guard-edits', ['H108 an append resolves before its record', '.then(same).then(same)', '', 'is recorded']),
  ...at('cli/src/check/trial-member', withProcesses, [
    'H108 check passes a loss',
    'kind in remedies',
    "kind === 'rule'",
    'check: judges',
  ]),
  ...at('paxakos/src/member/authorize-state', ofCopies, [
    'H108 a trial copy reaches authorize',
    'guard.length >= 3',
    'true',
  ]),
  ...at('coordination/src/application-state/mutation-trial', ofCopies, [
    'H108 the change of a query stays',
    '&& !this.#mayCopy',
    '&& false',
  ]),
  ...at('coordination/src/application-state/own-query', ofCopies, [
    'H108 the answer of a copy is discarded',
    'this.#onForgotten();',
    '',
  ]),
];
