// Bugs in the log files of storage-fs: missing syncs, missing checks, and mistakes in repairing the end of a log.
import { mutantsOf } from './mutants-of.mjs';

const src = 'packages/storage-fs/src';

const shortage = ['storage-fs', 'faults/shortage'];

export const storageMutants = [
  ...mutantsOf(
    `${src}/directory/directory-setting.ts`,
    [['H126 a directory that could not be listed passes for one with data', 'if (isShortage(error)) throw error;', '']],
    ['storage-fs', 'faults/shortage-on-disk'],
  ),
  ...mutantsOf(
    `${src}/lock/held-lock.ts`,
    [['H126 a check that lacks memory passes for a lost directory', 'if (isShortage(error)) throw error;', '']],
    ['storage-fs', 'faults/shortage-on-disk'],
  ),
  ...mutantsOf(
    'packages/transport-zmq/src/read-events.ts',
    [['H126 failed accepts block the event loop', 'await delay(pauseMs);', ';']],
    ['transport-zmq', 'read-events'],
  ),
  ...mutantsOf(
    'packages/transport-zmq/src/peer-connection.ts',
    [
      [
        'H126 a connection runs out of descriptors halfway',
        'if (lack !== undefined) {',
        'if (false) {',
        'H126 connect',
      ],
    ],
    ['transport-zmq', 'faults/shortage'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/edits/journal.ts',
    [['H126 a shortage lets edited code start unchecked', 'if (isShortage(error)) throw error;', '', 'H126']],
    ['paxakos', 'faults/edits'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/folder/process-watch.ts',
    [
      ['H126 a shortage hides a standby from the census', 'throw result.reason;', ';', 'H126'],
      ['H126 a shortage hides the change of a card', 'this.#changed.add(socket);', '', 'H126'],
    ],
    ['paxakos', 'faults/census'],
  ),
  ...mutantsOf(
    `${src}/stable-storage.ts`,
    [
      ['H126 a shortage during a snapshot poisons the storage', ' && !isShortageOrFull(error);', ';'],
      ['H126 a shortage during a read passes for damage', 'if (!isShortageOrFull(cause)) return', 'if (cause) return'],
      ['H126 close waits for the end of a shortage', 'log.failures.endWaits();', ''],
    ],
    shortage,
  ),
  ...mutantsOf(
    `${src}/log/log-writer.ts`,
    [
      [
        'H126 the log does not wait for its next segment',
        'this.#waitFor(() => this.#preallocator.take(number + 1, neededBytes))',
        'this.#preallocator.take(number + 1, neededBytes)',
      ],
      [
        'H126 a failed write of the log is repeated',
        'await this.#writeFrame(records, kind);',
        'await this.#waitFor(() => this.#writeFrame(records, kind));',
      ],
      ['H126 a snapshot waits for the end of a shortage', 'this.#onShortage?.(cause);', ''],
    ],
    shortage,
  ),
  ...mutantsOf(
    `${src}/background-failures.ts`,
    [['H131 the log does not wait for disk space', "new Set([\n  'continue the log',", 'new Set([']],
    shortage,
  ),
  ...mutantsOf(
    `${src}/log/segment-preallocator.ts`,
    [['H131 a write makes a small segment grow', 'Math.min(neededBytes, this.#sizing.capacityBytes)', '0']],
    ['storage-fs', 'full-disk'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/disk-reserve.ts',
    [['H131 deletions wait for an entry that the reserve refuses', "'coordination/raise',", '', 'a copy']],
    ['paxakos', 'faults/full-disk'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/quota-watch.ts',
    [['H131 no snapshot frees the log of an idle member', '    freeDisk();\n', '', 'idle member']],
    ['paxakos', 'faults/full-disk'],
  ),
  ...mutantsOf(
    `${src}/storage-errors.ts`,
    [
      [
        'H46 a disk quota passes for a broken disk',
        "errno === -constants.errno.EDQUOT ? 'EDQUOT'",
        "errno === constants.errno.EDQUOT ? 'EDQUOT'",
      ],
    ],
    ['storage-fs', 'full-disk'],
  ),
  ...mutantsOf(
    `${src}/log/segment-preallocator.ts`,
    [['H126 a late retry replaces the current segment', 'this.#prepared > this.#taken && ', '']],
    shortage,
  ),
  ...mutantsOf(
    'packages/core/src/node/snapshots/snapshots.ts',
    [
      ['H126 a transient error of a snapshot stops the node', ' && !isTransient(error)) onFailure', ') onFailure'],
      ['H126 a refused snapshot is never repeated', 'if (this.#saving === saving) this.#retryLater(error);', ''],
      ['H126 a stop hides that the storage lacks the state', 'final && this.isStorageWhole', 'final'],
    ],
    ['core', 'node/shortage'],
  ),
  ...mutantsOf(
    'packages/core/src/node/runtime/driver.ts',
    [['H126 a transient error of a read passes for damage', 'if (isTransient(error)) return;', '']],
    ['core', 'node/shortage'],
  ),
  ...mutantsOf(
    'packages/decorations/catch-up/src/snapshot-provider.ts',
    [['H126 a shortage makes a snapshot pass for damaged', ' || isTransient(error)) return;', ') return;']],
    ['decorations/catch-up', 'snapshot-provider'],
  ),
  ...mutantsOf(
    `${src}/directory/directory-setting.ts`,
    [['H72 a node begins empty above the data of a node', 'if (below.length > 0) {', 'if (below.length < 0) {']],
    ['storage-fs', 'nested-nodes'],
  ),
  ...mutantsOf(`${src}/files/write-all.ts`, [['H3 records are not synced', '  await file.sync();\n', '']]),
  ...mutantsOf(`${src}/files/file-thread.ts`, [
    ['H3 a thread does not sync its write', 'if (syncs && value === length) fs.fdatasyncSync(args[0]);', ''],
    ['H8 a thread that ends closes the files of the log', 'trackUnmanagedFds: false', 'trackUnmanagedFds: true'],
  ]),
  ...mutantsOf(`${src}/files/file-calls.ts`, [
    ['H3 a write in the pool is not synced', 'if (syncs && written === length) await fdatasync(descriptor);', ''],
  ]),
  ...mutantsOf(`${src}/log/log-writer.ts`, [
    ['H43 a finished segment has no mark at its end', 'await this.#writeFrame([], frameKinds.seal);', ''],
    [
      'H45 the log accepts records after a failed sync',
      'if (this.#failure !== undefined) return Promise.reject(this.#failure);',
      '',
    ],
    [
      'H45 waiting writes succeed although a sync has failed',
      'for (const group of this.#groups.splice(0)) group.reject(this.#failure);',
      'for (const group of this.#groups.splice(0)) group.resolve();',
    ],
  ]),
  ...mutantsOf(`${src}/log/recover-log.ts`, [
    ['H48 the parent directories of a new log are not synced', '  await syncPath(files, directory);\n', ''],
    [
      'H44 an incomplete record at the end of the log is not erased',
      'await writeZeros(file, end.endOffset, tornEnd);',
      '',
    ],
    [
      'H45 recovery does not make the last records durable',
      'if (last !== undefined && last.segment === end) await writeAgain(file, last.frame);',
      '',
    ],
  ]),
  ...mutantsOf(`${src}/log/scan-log.ts`, [
    ['H43 a missing last segment goes unnoticed', 'if (end.isSealed) throw this.#missing(end.number + 1);', ''],
    ['H43 a log with a zeroed end is accepted', 'end.endSequence <= markedRecords', 'markedRecords < 0'],
    ['H44 a truncated segment is accepted', 'if (length < header.capacityBytes)', 'if (length < 0)'],
    [
      'H50 a segment of another log is accepted',
      'if (Buffer.compare(this.#logId, header.logId) !== 0)',
      'if (this.#logId.length !== header.logId.length)',
    ],
    [
      'H43 a segment that ends too early is accepted although the next one has records',
      'if (!isBlank) throw',
      'if (!isBlank && tornEnd < 0) throw',
    ],
    [
      'H43 a log is accepted although it ends before its snapshot',
      'if (this.#position <= end.endSequence) return;',
      'if (this.#position > 0) return;',
    ],
  ]),
  ...mutantsOf(`${src}/log/scan-segment.ts`, [
    [
      'H43 a log opens without records that the node needs',
      'if (!isLater || header.sequence > position)',
      'if (!isLater)',
    ],
    [
      'H43 records after a damaged one are ignored',
      'if (header === undefined || (at + offset === begin && isNext(header, segment))) continue;',
      'if (header === undefined || header.number > 0) continue;',
    ],
    [
      "H43 the checksum of a frame's body is not checked",
      'crc32(frame.subarray(frameHeaderBytes), seed) === header.bodyChecksum',
      'header.bodyChecksum >= 0',
    ],
    [
      'H50 frames are accepted in any order',
      'return header.number === segment.endFrame && header.sequence === segment.endSequence;',
      'return header.number >= 0;',
    ],
  ]),
  ...mutantsOf(`${src}/log/format.ts`, [
    ['H50 a frame of another segment is accepted', '  putInteger(viewOf(bytes), 16, number);\n', ''],
    [
      "H43 the checksum of a frame's header is not checked",
      'if (view.getUint32(4, true) !== crc32(header.subarray(8), seed)) return undefined;',
      '',
    ],
  ]),
  ...mutantsOf(`${src}/snapshots/snapshot-file.ts`, [
    ['H39 a snapshot gets its name before it is durable', '    await file.sync();\n', ''],
  ]),
  ...mutantsOf(`${src}/snapshots/snapshot-store.ts`, [
    ['H48 the name of a snapshot is not synced', '      await this.#files.syncDirectory(this.#directory);', ''],
  ]),
  ...mutantsOf(`${src}/log/make-segment.ts`, [
    ['H48 the name of a segment is not synced', '      await files.syncDirectory(directory);\n', ''],
    ['H48 a segment gets its name before it is durable', '      await file.sync();\n', ''],
  ]),
  ...mutantsOf(`${src}/stable-storage.ts`, [
    ['H37 a snapshot is saved before the records that it replaces are durable', '      await writer.flush();\n', ''],
    [
      'H37 a snapshot replaces a record that was written after it',
      'const position = log.writer.nextSequence;',
      'const position = log.writer.nextSequence + 1;',
    ],
  ]),
  ...mutantsOf(`${src}/log/read-records.ts`, [
    [
      'H42 the first record after a snapshot is skipped',
      '? header.sequence + index >= selection.position',
      '? header.sequence + index > selection.position',
    ],
  ]),
  ...mutantsOf(`${src}/log/retention.ts`, [
    [
      'H37 a segment with records after the snapshot is deleted',
      'segment.isSealed && segment.endSequence <= position',
      'segment.isSealed',
    ],
    ['H37 a snapshot drops the last segment as soon as it is sealed', 'segments.slice(0, -1)', 'segments'],
  ]),
  ...mutantsOf(`${src}/lock/directory-lock.ts`, [
    [
      'H49 a node uses a directory that another process has locked',
      "if (liveness !== 'gone') return { claim, liveness };",
      '',
    ],
    [
      'H49 a running holder is ignored if its claim was deleted',
      "(await probeSocket(directory)) === 'answers'",
      'false',
    ],
  ]),
  ...mutantsOf(`${src}/lock/liveness-of.ts`, [
    ['H97 a shared volume is treated as a local disk', 'if (holder.isLocal && self.isLocal)', 'if (self.isLocal)'],
  ]),
  ...mutantsOf(`${src}/lock/guarded-files.ts`, [
    [
      'H98 a file is created in the directory of another holder',
      'lock.check().then(() => files.open(path, how))',
      'files.open(path, how)',
    ],
  ]),
  ...mutantsOf(`${src}/lock/held-lock.ts`, [
    [
      'H98 a write relies on an old check of the directory',
      'now - this.#checkedAt < checkValidMs',
      'this.#checkedAt > checkValidMs',
    ],
  ]),
];
