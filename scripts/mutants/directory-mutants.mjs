// Bugs in the version of a directory, and in the warnings of a copy or a wrong folder.
import { mutantsOf } from './mutants-of.mjs';

const src = 'packages/storage-fs/src';
const conversion = ['storage-fs', 'faults/directory-version'];

export const directoryMutants = [
  ...mutantsOf(
    `${src}/directory/conversion.ts`,
    [
      [
        'H115 the snapshot is renamed before the fence stands',
        'if (version === latestVersion) await fence.set(version);',
        '',
      ],
      [
        'H115 the fence falls before the snapshot is renamed',
        'if (version === latestVersion) await fence',
        'await fence',
      ],
    ],
    conversion,
  ),
  ...mutantsOf(
    `${src}/stable-storage.ts`,
    [['H115 the fence is deleted with the first segment', 'segment.number === 1 ?', 'segment.number === 0 ?']],
    conversion,
  ),
  ...mutantsOf(`${src}/log/fence.ts`, [['H115 the fence is not synced', 'await file.sync();', '']], conversion),
  ...mutantsOf(
    `${src}/log/recover-log.ts`,
    [
      ['H115 a start does not mend the fence', 'await fence.set(version);', ''],
      ['H115 a start deletes the fence', 'segment > 1 &&', 'segment > 0 &&'],
      ['H115 a fence without a snapshot founds an empty cluster', '!(isEmpty && hasBackup)', '!isEmpty'],
    ],
    conversion,
  ),
  ...mutantsOf(
    `${src}/snapshots/snapshot-store.ts`,
    [
      ['H115 an older release sees an older snapshot', 'version === 1 ? all.reverse() : all', 'all'],
      ['H115 a deleted snapshot returns after an upgrade', 'all.length > 0 || ', ''],
      ['H115 a new name is not synced', 'await this.#files.syncDirectory(directory);', ''],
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
