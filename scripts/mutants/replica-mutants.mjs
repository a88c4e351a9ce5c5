// Bugs in the sharing of a member among the processes of a machine.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, ...changes) =>
  mutantsOf(`packages/paxakos/src/replica/${file}.ts`, changes, ['paxakos', 'faults/replica']);

const ofRules = (file, ...changes) =>
  mutantsOf(`packages/paxakos/src/replica/${file}.ts`, changes, ['paxakos', 'hosting/transcripts']);

const ofFault = (file, ...changes) => mutantsOf(`packages/${file}.ts`, changes, ['cli', 'faults/handler-throws']);

export const replicaMutants = [
  ...ofFault('paxakos/src/edits/edit-guard', [
    'H105 a backup after a throw begins with a changed object',
    'this.#hasThrown = true',
    'this.#hasThrown = false',
    'share an object',
  ]),
  ...ofFault('coordination/src/elections/elections', [
    'H105 an election ends after a throw',
    'PAXAKOS_DISORIENTED',
    'PAXAKOS_PASSIVE',
  ]),
  ...ofFault('core/src/node/snapshots/rebuild-state', [
    'H105 a rebuilt state lacks its snapshot',
    'base === undefined ? options',
    'base === undefined || round > 0 ? options',
    'each earlier entry once',
  ]),
  ...mutantsOf(
    'packages/paxakos/src/replica/hosting/failure-policy.ts',
    [
      ['H105 a faulty host keeps the correction out', '(host.startingSince ?? 0)', '(host.startingSince ?? never)'],
      ['H105 two faulty processes take turns', '(host.startingSince ?? 0)', '0'],
    ],
    ['paxakos', 'hosting/make-way'],
  ),
  ...of('folder/replicas-folder', [
    'H100 other users reach the socket of a copied directory',
    'files.chmod(folder, 0o700)',
    'files.lstat(folder)',
    'only its own user',
  ]),
  ...of('hosting/host-member', [
    'H100 a process without a bus hosts the member of a machine',
    'id !== node.id',
    "id === ''",
    'without a bus',
  ]),
  ...of('hosting/candidacy', [
    'H99 a stopping replica asks for the start of the other machines',
    "details.code === 'noMajority'",
    'false',
    'ask for their start',
  ]),
  ...ofRules(
    'hosting/failure-policy',
    [
      'H66 a takeover fails while the broker is down',
      "isOutage, load: 'retry', takeover: 'retry'",
      "isOutage, load: 'retry', takeover: 'fail'",
    ],
    [
      'H100 a takeover fails for a lack of descriptors',
      "isOfShortage, load: 'retry', takeover: 'retry'",
      "isOfShortage, load: 'retry', takeover: 'fail'",
    ],
    ['H100 a reserve that cannot load fails', "= { load: 'retry'", "= { load: 'fail'"],
    ['H100 an older process fails although a newer one can host', "'PAXAKOS_STORAGE_VERSION'", "'PAXAKOS_OUTDATED'"],
  ),
  ...ofRules(
    'hosting/takeover',
    ['H100 a refused port is tried for ever', '< refusalsMax', '< refusalsMax * never'],
    [
      'H100 a reserve fails at its first takeover',
      'this.#hasPredecessor = true;\n        return undefined;',
      'return undefined;',
    ],
  ),
  ...ofRules(
    'hosting/standby',
    ['H100 stuck heirs keep all others from taking over', "status !== 'stuck'", 'status.length > 0'],
    ['H100 paused heirs keep all others from taking over', '&& misses <= missesMax', '&& misses >= 0'],
    ['H100 loading heirs block the start of a reserve', '=== loadingPollsMax', '=== -loadingPollsMax'],
    ['H100 an unfit process waits for a host for ever', '>= msMax)', ">= msMax && this.stage !== 'running')"],
  ),
  ...ofRules('folder/heir-sockets', [
    'H100 a new module relies on the heirs of the old one',
    'options + moduleStamp',
    'options + moduleStamp.slice(0, 0)',
  ]),
  ...mutantsOf(
    'packages/storage-fs/src/lock/life-socket.ts',
    [
      [
        'H26 the copy of a life socket proves a death',
        'const parts = [file, ...machine];',
        'const parts = [...machine];',
      ],
      [
        'H26 the end of a worker thread proves a death',
        "isMainThread && process.platform === 'linux'",
        "process.platform === 'linux'",
      ],
      [
        'H26 a life socket that answers proves a death',
        "!== 'refuses') return 'running';",
        "=== 'missing') return 'running';",
      ],
      [
        'H26 a replica that stops leaves the proof of its death',
        'unlink(join(directory, name)).then(',
        'Promise.resolve().then(',
      ],
    ],
    ['storage-fs', 'life-socket'],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/remote/remote-leaser.ts',
    [
      [
        'H26 a death frees a lock that outlives its process',
        "options.outlivesProcess ? '' : this.#lifeNote",
        'this.#lifeNote',
      ],
    ],
    ['paxakos', 'faults/free-on-death'],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/portable-leases.ts',
    [
      [
        'H26 a death frees the locks of other processes',
        'session.endsWith(lifeNote(lifeMark))',
        "session.includes(lifeNote(''))",
      ],
    ],
    ['paxakos', 'faults/free-on-death'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/thread/member-thread.ts',
    [
      [
        'H100 a reserve founds a cluster in an emptied directory',
        'if (connected.aborted) onConnected();',
        '',
        'emptied directory',
      ],
    ],
    ['paxakos', 'faults/replica-heirs'],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/files/file-calls.ts',
    [
      [
        'H101 an idle thread closes the open files of a worker',
        '? withDescriptor : pooled',
        '? withDescriptor : withDescriptor',
      ],
    ],
    ['storage-fs', 'threads'],
  ),
];
