// Bugs in the sharing of a member among the processes of a machine.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, ...changes) =>
  mutantsOf(`packages/paxakos/src/replica/${file}.ts`, changes, ['paxakos', 'faults/replica']);

export const replicaMutants = [
  ...of('meeting-place', [
    'H100 other users reach the socket of a copied directory',
    'await chmod(folder, 0o700);',
    '',
  ]),
  ...of(
    'host-member',
    ['H100 a process without a bus hosts the member of a machine', 'id !== node.id', "id === ''"],
    ['H100 an older process fails although a newer one can host', 'isOlder || ', ''],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/file-calls.ts',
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
