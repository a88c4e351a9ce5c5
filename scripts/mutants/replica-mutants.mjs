// Bugs in the sharing of a member among the processes of a machine.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, ...changes) =>
  mutantsOf(`packages/paxakos/src/replica/${file}.ts`, changes, ['paxakos', 'faults/replica']);

export const replicaMutants = [
  ...of('folder/meeting-place', [
    'H100 other users reach the socket of a copied directory',
    'files.chmod(folder, 0o700)',
    'files.lstat(folder)',
  ]),
  ...of(
    'hosting/host-member',
    ['H100 a process without a bus hosts the member of a machine', 'id !== node.id', "id === ''"],
    ['H100 an older process fails although a newer one can host', 'isOlder || ', ''],
    ['H66 a takeover fails while the broker is down', "isPaxakosError(error, 'PAXAKOS_TRANSPORT') ||", ''],
  ),
  ...of('hosting/candidacy', [
    'H99 a stopping replica asks for the start of the other machines',
    "details.code === 'noMajority'",
    'false',
  ]),
  ...mutantsOf(
    'packages/paxakos/src/replica/hosting/host-member.ts',
    [['H100 a reserve fails at its first takeover', 'hasWaited || context.connected.aborted', 'hasWaited']],
    ['paxakos', 'faults/replica-heirs'],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/lock/life-socket.ts',
    [
      ['H26 the copy of a life socket proves a death', 'const parts = [file, ...place];', 'const parts = [...place];'],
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
    'packages/paxakos/src/replica/folder/heir-line.ts',
    [['H100 paused heirs keep all others from taking over', ' && misses <= missesMax)', ')']],
    ['paxakos', 'faults/replica-heirs'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/thread/member-thread.ts',
    [['H100 a reserve founds a cluster in an emptied directory', 'if (connected.aborted) onConnected();', '']],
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
