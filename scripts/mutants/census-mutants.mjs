// Bugs in what a member declares for the processes of its machine, and remembers of its peers.
import { mutantsOf } from './mutants-of.mjs';

const members = 'packages/core/src/node/members';
const replica = 'packages/paxakos/src/replica';
const formats = ['core', 'node/stored-formats'];
const pure = ['paxakos', 'census'];
const real = ['paxakos', 'faults/census'];

export const censusMutants = [
  ...mutantsOf(
    `${members}/member-formats.ts`,
    [
      ['H106 a restart forgets the formats of the peers', 'await this.#memory.load();', ''],
      ['H106 a member declares more than its standbys read', 'standby.reads(name)', 'standby.reads(name) + 999'],
      [
        'H106 a member that is down counts with its first answer',
        'this.#memory.keep(',
        'if (!this.#memory.versionsOf(sender.id)) this.#memory.keep(',
      ],
    ],
    formats,
  ),
  ...mutantsOf(
    `${members}/format-memory.ts`,
    [['H106 the memory holds before a member could speak', 'clock.now() + silenceMs', 'clock.now() - silenceMs']],
    formats,
  ),
  ...mutantsOf(
    'packages/core/src/internal/format-exchange.ts',
    [['H106 a lost revision is not repeated', 'this.doubt(id);', '']],
    formats,
  ),
  ...mutantsOf(
    'packages/coordination/src/application-state/peer-types.ts',
    [['H106 the peers do not learn of an older standby', 'this.#question(this.#host.node.members.all);', '']],
    ['paxakos', 'new-entry-types'],
  ),
  ...mutantsOf(
    `${replica}/census/abilities.ts`,
    [['H106 a process without a state holds types back', '!hasOwnState || entryTypes', 'entryTypes']],
    pure,
  ),
  ...mutantsOf(
    `${replica}/hosting/host-member.ts`,
    [
      ['H106 the member does not know its standbys', 'standbys: census,', ''],
      ['H106 no process learns that it is unfit', 'census.follow(node);', ''],
    ],
    real,
  ),
];
