// Bugs in the commands on the directory of a stopped service.
import { mutantsOf } from './mutants-of.mjs';

const cli = 'packages/cli/src';
const rules = ['cli', 'faults/stopped-rules'];

export const stoppedMutants = [
  ...mutantsOf(
    `${cli}/stopped/refusals.ts`,
    [
      [
        'H1 a command changes a stopped member of several',
        'if (!isSole) {',
        'if (!isSole && hasBackup) {',
        'is read as old data',
      ],
      [
        'H72 a command founds a cluster from a placed backup',
        'hasBackup || (isSole && isJustRestored)',
        'hasBackup && !isSole',
        'restored',
      ],
      [
        'H72 a command changes a restored cluster before its tokens rise',
        '(isSole && isJustRestored)',
        '(!isSole && isJustRestored)',
        'restored',
      ],
      [
        'H106 a command appends a map entry for a service without maps',
        "return 'maps' in declared;",
        'return true;',
        'without maps',
      ],
      [
        'H106 a command takes any snapshot for one with maps',
        'hasSnapshot && !content.hasOwn',
        'hasSnapshot',
        'without maps',
      ],
    ],
    rules,
  ),
  ...mutantsOf(
    `${cli}/stopped/held-storage.ts`,
    [
      [
        'H1 a stand-in votes on the disk before it is judged',
        'LogRecord[] | undefined = [];',
        'LogRecord[] | undefined;',
        'is read as old data',
      ],
      ['H49 a change of a command stays in its memory', '    this.#held = undefined;\n', '', 'without a loss'],
      [
        'H109 a command rewrites the stored state',
        'async saveSnapshot(): Promise<void> {}',
        'async saveSnapshot(snapshot: never): Promise<void> { if (this.#held === undefined) await this.#storage.saveSnapshot(snapshot); }',
        'without a loss',
      ],
    ],
    rules,
  ),
  ...mutantsOf(
    `${cli}/cluster/directory-access.ts`,
    [['H49 a change goes to a reader', "this.#stopped?.purpose !== 'change'", 'this.isOld', 'without a loss']],
    rules,
  ),
  ...mutantsOf(
    `${cli}/stopped/route-purposes.ts`,
    [
      ['H1 a command changes the members of a stopped service', '|members\\/.*', '', 'need a running'],
      [
        'H106 a backup of a stopped service gets a later format',
        "? 'read' :",
        "? 'trial' :",
        'keeps the stored format',
      ],
    ],
    rules,
  ),
  ...mutantsOf(
    'packages/paxakos/src/stand-in.ts',
    [
      ['H106 a command raises any format', 'formats[format] ?? 1', 'formats[format] ? 254 : 1', 'raises no format'],
      ['H109 a command migrates the state', '{ memberVersion: false }', '{ memberVersion: true }', 'own state'],
      ['H109 a backup drops an own state', 'freeze: () => frozen', 'freeze: () => frozen && 100', 'own state'],
      [
        'H116 a command founds a cluster',
        "{ starting: { as: 'join' } }",
        "{ starting: { as: 'founder' } }",
        'never becomes one',
      ],
    ],
    rules,
  ),
  ...mutantsOf(
    'packages/core/src/node/start-core.ts',
    [
      [
        'H106 a node declares formats beyond formatVersionMax',
        'Math.min(version, formatVersionMax)',
        'Math.min(version, formatVersionMax + 1)',
        'raises no format',
      ],
    ],
    rules,
  ),
];
