// Bugs with snapshots: one has another state than that of its round, or none is stored, so that each start takes longer.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const simulation = ['simulator', 'campaigns/short-lives'];
const sharedObjects = ['core', 'node/shared-objects'];

export const snapshotMutants = [
  ...mutantsOf(
    `${core}/formats/frozen-state.ts`,
    [
      [
        'H102 a large state is encoded from the objects that it still changes',
        'this.#value = copy.value;',
        'this.#value = value;',
      ],
    ],
    simulation,
  ),
  ...mutantsOf(
    `${core}/node/start-core.ts`,
    [['H103 the log of earlier lives does not count', 'core.driver.bytesWritten += replayedBytes;', '']],
    simulation,
  ),
  ...mutantsOf(
    `${core}/node/apply/applier.ts`,
    [
      [
        'H102 entries do not wait for the copy of a frozen state',
        'if (this.#frozen?.detach() === false) break;',
        'this.#frozen?.detach();',
      ],
    ],
    sharedObjects,
  ),
  ...mutantsOf(
    `${core}/values/state-map.ts`,
    [
      [
        'H102 a snapshot shares the bytes in a StateMap',
        'if (!makeReadOnly(value)) page.hasMutableValues = true;',
        'makeReadOnly(value);',
      ],
    ],
    sharedObjects,
  ),
  ...mutantsOf(
    `${core}/node/start-core.ts`,
    [['H103 a start does not make up for a missed snapshot', 'await core.snapshots.storeIfMissed();', '']],
    ['core', 'node/short-lives'],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/log/skip-covered.ts',
    [
      [
        'H43 a read leaves out skipped records that are damaged',
        'lostThrough === 0 && index.firstFrame === begin.frame && index.endFrame === end.frame',
        'true',
      ],
    ],
    ['storage-fs', 'skip-covered'],
  ),
];
