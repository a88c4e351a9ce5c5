// Bugs in the version of a directory, and in the warnings of a copy or a wrong folder.
import { mutantsOf } from './mutants-of.mjs';

const src = 'packages/storage-fs/src';
const conversion = ['storage-fs', 'faults/directory-version'];

const copies = ['paxakos', 'faults/copies'];

export const directoryMutants = [
  ...mutantsOf(
    'packages/core/src/node/copied-storage.ts',
    [
      ['H116 a voter votes on a copy', 'if (isSole(core)) {', 'if (core) {'],
      ['H116 a copy ignores that its cluster has grown', '...options.members, ', ''],
    ],
    copies,
  ),
  ...mutantsOf(
    'packages/core/src/node/start-core.ts',
    [['H116 a copy returns to its old incarnation after a crash', 'core.marks.use(secret);', 'void secret;']],
    copies,
  ),
  ...mutantsOf(
    'packages/core/src/node/lost-writes.ts',
    [
      ['H116 the tokens of a sole copy repeat', 'if (this.isOnCopy)', 'if (!this.repairs)'],
      ['H116 a restart forgets a forced vote', 'if (this.#wasForced)', 'if (!this.repairs)'],
    ],
    copies,
  ),
  ...mutantsOf(
    'packages/core/src/node/lost-writes.ts',
    [['H116 a waiting call overtakes the jump', 'leadFirstMsMax = 5_000', 'leadFirstMsMax = 0']],
    ['coordination', 'restore'],
  ),
  ...mutantsOf(
    `${src}/lock/held-lock.ts`,
    [
      [
        'H116 a crash hides a copy',
        'if (this.#copySign !== undefined) await',
        'if (names.length < 0 && this.#copySign) await',
      ],
    ],
    copies,
  ),
  ...mutantsOf(
    `${src}/old-formats/version-1.ts`,
    [
      ['H115 a converted directory has no fence', 'makeStub(files, directory));', 'undefined);'],
      ['H115 the fence is not synced', 'await file.sync();', ''],
      ['H115 an older release sees an older snapshot', '.map(snapshotNameOf);', '.map(snapshotNameOf).reverse();'],
      ['H115 a new name is not synced', 'delete(name);\n    await files.syncDirectory(directory);', 'delete(name);'],
    ],
    conversion,
  ),
  ...mutantsOf(
    `${src}/stable-storage.ts`,
    [['H115 the fence is deleted with the first segment', 'segment.number === 1', 'segment.number === 0']],
    conversion,
  ),
  ...mutantsOf(
    `${src}/log/recover-log.ts`,
    [
      ['H115 a start does not mend the fence', 'number > 1 && first', 'number < 1 && first'],
      ['H115 a start deletes the fence', 'segment > 1 &&', 'segment > 0 &&'],
      ['H115 a fence without a snapshot founds an empty cluster', '!(isEmpty && hasBackup)', '!isEmpty'],
    ],
    conversion,
  ),
  ...mutantsOf(
    `${src}/lock/copied-claim.ts`,
    [
      ['H116 a copy goes unnoticed', 'return claim.path;', 'return undefined;'],
      ['H116 a replaced file goes unnoticed', 'if (key in inventory.files &&', "if (key === '' &&"],
      ['H116 the inventory of a former holder counts', 'inventory.holder !== (id ?? released)', '!(id ?? released)'],
    ],
    ['storage-fs', 'copies'],
  ),
  ...mutantsOf(
    `${src}/lock/inventory.ts`,
    [
      ['H116 the storage replaces a file of its inventory', 'isReplacing && ids.has(key)', 'isReplacing && !ids'],
      ['H116 a deleted inventory returns', '        await files.syncDirectory(directory);\n', ''],
    ],
    ['storage-fs', 'faults/inventory'],
  ),
  ...mutantsOf(
    'packages/schedules/src/record/tick-transitions.ts',
    [['H116 a tick runs again on a copy', ' || record.loss !== loss', ' || loss === cluster']],
    copies,
  ),
  ...mutantsOf(
    `${src}/lock/directory-lock.ts`,
    [['H116 a refusal advises to delete the only sign of a copy', ') === claim.path;', ') === directory;']],
    ['storage-fs', 'copies'],
  ),
  ...mutantsOf(
    `${src}/directory/program-package.ts`,
    [
      [
        'H116 a build folder counts as a package of a workspace',
        '.some((name) => generated.test(name))',
        ".some((name) => name === '?')",
      ],
    ],
    ['storage-fs', 'directory-setting'],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/directory/directory-setting.ts',
    [
      ['H116 cron founds a second cluster', '!hasData && !isTestRun()', '!hasData && isTestRun()'],
      [
        'H116 a cluster is founded in a build folder',
        'if (!(await holdsData(located.directory))) throw',
        'if (false) throw',
      ],
    ],
    ['storage-fs', 'directory-setting'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/separate-clusters.ts',
    [['H116 each pod founds its own cluster', '|| isTestRun() ||', '|| !isTestRun() ||']],
    ['cli', 'faults/refused-starts'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/member/service-parts.ts',
    [
      [
        'H106 a script hosts without authorize',
        'const isOpen = !own.parts.some(isAuthorize);',
        'const isOpen = false;',
      ],
      ['H106 a script hosts without the state', 'state: isReplica && !own.hasMember', 'state: false'],
      ['H106 a script hosts without the schemas of maps', '&& !own.hasSchemas', '&& false'],
    ],
    ['paxakos', 'faults/service-parts'],
  ),
];
