// Bugs in the version of a directory, and in the warnings of a copy or a wrong folder.
import { mutantsOf } from './mutants-of.mjs';

const src = 'packages/storage-fs/src';
const conversion = ['storage-fs', 'faults/directory-version'];

export const directoryMutants = [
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
    [['H116 a copy goes unnoticed', 'return true;', 'return false;']],
    ['storage-fs', 'copies'],
  ),
  ...mutantsOf(
    `${src}/directory/program-package.ts`,
    [['H116 a folder beside the package counts as its part', 'startsWith(join(folder, sep))', 'startsWith(folder)']],
    ['storage-fs', 'directory-setting'],
  ),
];
