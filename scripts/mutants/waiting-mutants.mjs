// Bugs that end a wait for a membership or for a member too early, or never.
import { mutantsOf } from './mutants-of.mjs';

const addition = ['paxakos', 'before-addition'];
const local = ['client', 'local-member'];

export const waitingMutants = [
  ...mutantsOf(
    'packages/core/src/node/node-status.ts',
    [
      ['P14 a removed learner waits to be added', 'this.#wasListed || ', ''],
      ['P14 a removed voter waits to be added after its restart', 'acceptor.promised !== undefined ||', ''],
    ],
    addition,
  ),
  ...mutantsOf(
    'packages/schedules/src/runs/work-loop.ts',
    [['P14 a worker ends on a node that waits to be added', 'this.#parts.host?.isRemoved !== false', 'true']],
    addition,
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/leaser.ts',
    [['P14 a lock is refused on a node that waits to be added', 'host.isRemoved === false', 'false']],
    addition,
  ),
  ...mutantsOf(
    'packages/link/src/connection/member-choice.ts',
    [
      [
        'H100 a replica starts early, on a node that is no member',
        'message.members.some(({ id }) => id === sender)',
        'message.members.length > 0',
      ],
    ],
    local,
  ),
  ...mutantsOf(
    'packages/link/src/connection/cluster-monitor.ts',
    [
      [
        'H100 a replica starts early, on a member without a state',
        'reports.isServing(choice.current.id, startedAt)',
        'reports.hasAnswered(choice.current.id, startedAt)',
      ],
    ],
    local,
  ),
];
