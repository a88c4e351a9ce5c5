// Bugs that give a vote to a member without the state, or that hide why a node needs a snapshot.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const missing = ['core', 'node/missing-decorations'];

export const newcomerMutants = [
  ...mutantsOf(
    `${core}/protocol/identity/rejoining.ts`,
    [
      ['P10 a new member asks for its vote before it has joined', 'mustWait ? undefined : fact?.since', 'fact?.since'],
      ['P10 the leader gives a vote to a new member that is stranded', 'lacked < this.#fetcher.retained', 'lacked < 0'],
      [
        'P10 a new member asks for its vote before it has caught up',
        'return window.applied >= this.#catchUpTo;',
        'return window.applied >= 0;',
      ],
    ],
    missing,
  ),
  ...mutantsOf(
    `${core}/node/operate/health-check.ts`,
    [
      [
        'P10 a stranded node is healthy',
        'if (stranded !== undefined) return stranded;\n    if (isMember',
        'if (isMember',
      ],
    ],
    missing,
  ),
  ...mutantsOf(
    `${core}/formats/frozen-state.ts`,
    [
      [
        'H82 a snapshot without the content of its maps replaces the log',
        'if (whole && factory) checkMapsEncoded(',
        'if (whole?.length === -1 && factory) checkMapsEncoded(',
      ],
    ],
    ['core', 'node/state-map'],
  ),
];
