// Bugs by which a member depends on its thread, its user or its limits.
import { mutantsOf } from './mutants-of.mjs';

const thread = 'packages/paxakos/src/replica/thread';
const inheritance = ['paxakos', 'faults/thread-inheritance'];
const blockedLoop = ['core', 'node/blocked-loop'];

export const surroundingsMutants = [
  ...mutantsOf(
    'packages/core/src/plugin-kit/time-limit.ts',
    [
      ['H64 a time limit counts the time in which the event loop was blocked', 'this.#endsAt += omittedMs;', ''],
      ['H47 a time limit never ends while the event loop stays blocked', 'this.#blocks < blocksMax && ', ''],
    ],
    blockedLoop,
  ),
  ...mutantsOf(
    'packages/core/src/node/runtime/driver.ts',
    [
      [
        'H64 the protocol gives up before it has read the waiting answers',
        'if (waitMs === 0) wake();',
        'if (true) wake();',
      ],
    ],
    blockedLoop,
  ),
  ...mutantsOf(
    `${thread}/thread-program.ts`,
    [
      ['H107 the thread loads the module with later arguments and variables', 'enter(atLoad);', 'enter(now);'],
      ['H107 the thread runs a module that lacks a global', 'if (missed.some(isLacking))', 'if (false)'],
      [
        'H107 a reserve runs code that its process has never loaded',
        'if (changed)',
        'if (false)',
        'code that it has loaded',
      ],
    ],
    inheritance,
  ),
  ...mutantsOf(
    `${thread}/process-flags.ts`,
    [
      ['H107 the thread lacks the flags of --config-file', '/^--config-file(=|$)/', '/^--configfile(=|$)/'],
      [
        'H107 the thread lacks the flags of a file named after the script',
        '[...execArgv, ...argv]',
        '[...execArgv, ...argv.slice(9)]',
      ],
    ],
    ['paxakos', 'thread-flags'],
  ),
  ...mutantsOf(
    'packages/storage-fs/src/files/share-file.ts',
    [['H107 each folder of a group passes for a volume', '(await isInGroupVolume(dirname(path)))', 'true']],
    ['storage-fs', 'share-file'],
  ),
  ...mutantsOf(
    'packages/admin/src/routes/state-routes.ts',
    [['H107 the log needs no token', "'/api/log', access: 'token'", "'/api/log', access: 'local'"]],
    ['admin', 'faults/guard'],
  ),
];
