// Bugs with snapshots: one has another state than that of its round, or none is stored, so that each start takes longer.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const simulation = ['simulator', 'campaigns/short-lives'];
const sharedObjects = ['core', 'node/shared-objects'];
const codecs = ['core', 'campaigns/own-codecs', 'campaigns/encoded-maps'];

export const snapshotMutants = [
  ...mutantsOf(
    `${core}/formats/frozen-state.ts`,
    [
      [
        'H102 a large state is encoded from the objects that it still changes',
        'this.#copy = { value: copy.value }',
        'this.#copy = { value }',
      ],
    ],
    simulation,
  ),
  ...mutantsOf(
    `${core}/formats/frozen-state.ts`,
    [
      [
        "H102 a codec of one's own encodes a large state from the objects that it still changes",
        'new MapCheck(copy.value, checkParts)',
        'new MapCheck(value, checkParts)',
      ],
    ],
    sharedObjects,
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
  ...mutantsOf(
    `${core}/formats/frozen-state.ts`,
    [
      ['H82 a failed trial does not refuse its snapshot', 'if (this.maps.passes()) return;', 'this.maps.found = [];'],
      ['H82 entries are applied while a trial decodes', ' && !this.maps.isDecoding', ''],
    ],
    codecs,
  ),
  ...mutantsOf(
    `${core}/node/snapshots/live-snapshot.ts`,
    [
      [
        'H82 the maps in the copy of a state are not checked',
        'this.needsTrial = !maps.passes()',
        'this.needsTrial = false',
      ],
      ['H82 a suspect snapshot replaces the log', 'if (this.needsTrial) throw', 'if (this.round < 0) throw'],
      [
        'H82 an asynchronous thaw hides a loss',
        '    await this.#state.trial;\n',
        '    if (this.#state.trial) this.#state.maps.found = [];\n',
      ],
    ],
    codecs,
  ),
  ...mutantsOf(
    `${core}/values/check-maps-encoded.ts`,
    [
      ['H82 a getter vouches for a map that the codec skips', ' || isWhole(this.#readByState.get(map))', ''],
      ['H82 a verdict holds for another map', '?? -1)', '?? Infinity)'],
      ['H82 one key vouches for a whole map', 'keys?.size === size', '(keys?.size ?? 0) > 0'],
      ['H82 a verdict holds for a map that grows alone', '(bytes > former ? 2 : 1)', '(bytes >= former ? 2 : 1)'],
      ['H82 a small state relies on a verdict', 'bytes > 4_096 && ', ''],
      ['H82 a cancelled trial thaws an old state', '    if (!this.isDecoding) return;\n', ''],
    ],
    codecs,
  ),
  ...mutantsOf(
    `${core}/node/apply/applier.ts`,
    [['H82 a verdict holds for another version of the state', 'version !== this.#checkedVersion', 'version === -1']],
    codecs,
  ),
  ...mutantsOf(
    `${core}/values/find-maps.ts`,
    [
      ['H82 the search for maps follows getters endlessly', '+ 50_000', '+ 5_000_000'],
      ['H82 a row hides its map', "(Symbol.iterator in value || 'toJSON' in value)", "'toJSON' in value"],
    ],
    codecs,
  ),
  ...mutantsOf(
    'packages/core/src/node/snapshots/take-snapshot.ts',
    [
      [
        'H129 a backup lacks acknowledged writes',
        "consistency = 'linearizable', signal",
        "consistency = 'stale', signal",
      ],
      [
        'H129 a backup ends before a handler that has thrown, unasked',
        "if (consistency === 'stale') return await",
        "if (fault !== undefined || consistency === 'stale') return await",
      ],
    ],
    ['core', 'node/snapshots'],
  ),
  ...mutantsOf(
    'packages/core/src/values/encode-json.ts',
    [['H63 a snapshot loses an undefined property', 'isState && hasUndefined', 'isState && hasUndefined && false']],
    ['core', 'node/json-codec'],
  ),
  ...mutantsOf(
    'packages/coordination/src/application-state/mutation-trial.ts',
    [['H63 an undone query loses an undefined property', 'stateCodecOf(codec)', 'stateCodecOf({ ...codec })']],
    ['paxakos', 'optional-fields'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/edits/state-copies.ts',
    [['H63 a converted state loses an undefined property', 'stateCodecOf(codec)', 'stateCodecOf({ ...codec })', 'H63']],
    ['paxakos', 'faults/edits'],
  ),
  ...mutantsOf(
    'packages/decorations/logging/src/logged-error.ts',
    [
      ['H130 a logger gets the nested values of an error', '? copy : thrown', '? thrown : thrown'],
      ['H130 a logger gets a whole cause', 'loggedError(cause, depth + 1)', 'cause'],
    ],
    ['decorations/logging', 'loggers'],
  ),
];
