// Bugs in the order of the appends of one process.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const order = ['paxakos', 'campaigns/append-order'];

export const orderMutants = [
  ...mutantsOf(
    `${core}/node/apply/session-table.ts`,
    [
      ['H123 an entry need not wait for its predecessor', 'number - follows <= last && ', ''],
      ['H123 an aborted entry takes effect after a later one', ' && last < number;', ';'],
    ],
    ['core', 'node/ordered-tickets'],
  ),
  ...mutantsOf(
    `${core}/plugin-kit/append-line.ts`,
    [
      ['H123 small entries overtake a large one', ' && previous.bytes < largeBytesMin', ''],
      [
        'H123 no ticket names its predecessor',
        'if (previous === undefined) return { session',
        'if (previous === undefined || number > 0) return { session',
      ],
      [
        'H123 waiting appends do not hear of an outage',
        'for (const caller of callers) caller.onOutage?.(shared);',
        'void shared;',
      ],
    ],
    order,
  ),
  ...mutantsOf(
    `${core}/plugin-kit/append-line.ts`,
    [
      [
        'H123 the window does not shrink after a setback',
        'Math.min(Math.max(2 * this.#successes, 2), this.#room)',
        'this.#room',
      ],
    ],
    ['core', 'plugin-kit/append-line'],
  ),
  ...mutantsOf(
    `${core}/node/append/append-call.ts`,
    [
      [
        'H123 an older member gets a ticket with a predecessor',
        'if (!isRead) this.ticket = withoutPredecessor(this.ticket);',
        'void withoutPredecessor;',
      ],
    ],
    order,
  ),
  ...mutantsOf(
    `${core}/plugin-kit/kept-place.ts`,
    [
      ['H123 a repeated append loses its place', 'isInLine(given) ? { ...given, [placeKey]: this } : given', 'given'],
      [
        'H123 a kept place gets a turn after its success',
        'if (hasSucceeded) this.#kept?.line.finish(this.#kept.place);',
        'if (hasSucceeded) void 0;',
      ],
      [
        'H113 a lock waits behind the entries of its process',
        "isInLine(options) ? ({ ...options, [placeKey]: 'none' } as AppendOptions) : options",
        'options',
      ],
    ],
    order,
  ),
];
