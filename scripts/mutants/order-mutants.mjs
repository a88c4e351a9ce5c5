// Bugs in the order of the appends of one process.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const costs = ['paxakos', 'campaigns/costs'];
const queue = ['paxakos', 'campaigns/append-queue'];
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
    `${core}/internal/send-queue.ts`,
    [
      [
        'H123 small entries overtake a large one on the way to an older member',
        ' && (largeBytes === 0 || largeBytes < this.#largeBytesMax)',
        ' && largeBytes >= 0',
      ],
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
    `${core}/internal/kept-place.ts`,
    [
      [
        'H123 a repeated append loses its place',
        'usesSendQueue(given) ? { ...given, [placeKey]: this } : given',
        'given',
      ],
      [
        'H123 a kept place gets a turn after its success',
        'if (hasSucceeded) this.#kept?.line.finish(this.#kept.place);',
        'if (hasSucceeded) void 0;',
      ],
      [
        'H113 a lock waits behind the entries of its process',
        "usesSendQueue(options) ? ({ ...options, [placeKey]: 'none' } as AppendOptions) : options",
        'options',
      ],
    ],
    order,
  ),
  ...mutantsOf(
    `${core}/protocol/calls/offers.ts`,
    [
      [
        'H123 a small entry overtakes an offer of its sequence',
        ' || this.#precedingOffer(request) !== undefined;',
        ';',
      ],
      [
        'H123 an offer overtakes an earlier one of its sequence',
        'if (this.#precedingOffer(offer.request) !== undefined) continue;',
        '',
      ],
      [
        'H123 the followers of an abandoned offer overtake an earlier one',
        'if (before === undefined) this.#onHeld',
        'if (before !== null) this.#onHeld',
      ],
    ],
    ['core', 'protocol/offers'],
  ),
  ...mutantsOf(
    `${core}/node/append/open-tickets.ts`,
    [
      [
        'H124 an entry behind a refused one gets a round',
        'follows === undefined ? 0 : number - follows',
        'follows === undefined ? 0 : -follows',
        'cost no rounds',
      ],
    ],
    queue,
  ),
  ...mutantsOf(
    `${core}/node/node-core.ts`,
    [['H85 an entry of a new version is proposed unchecked at the founding', 'this.appends.local.checkAgain();', '']],
    ['core', 'node/versions'],
  ),
  ...mutantsOf(
    'packages/requests/src/resequencer.ts',
    [
      ['H123 an append does not wait for a large predecessor', 'predecessor <= sequence.passed && ', ''],
      [
        'H123 an append overtakes a predecessor that waits too',
        'append.pass !== undefined && !sequence.held.has(predecessor)',
        'append.pass !== undefined',
      ],
    ],
    ['requests', 'resequencer'],
  ),
  ...mutantsOf(
    'packages/requests/src/check-queue.ts',
    [
      ['H123 an append overtakes a slow check', 'name !== undefined && this.#sequences.has(name)', 'name === ""'],
      ['H124 an aborted append stays in the queue of a schema', 'whenAborted(signal, abort), ', ''],
    ],
    ['requests', 'check-queue'],
  ),
  ...mutantsOf(
    'packages/link/src/member/client-attempt.ts',
    [
      [
        'H123 the appends of a client overtake a large one on the way to a leader that cannot restore the order',
        '!host.overlapsLargeEntries',
        'false',
      ],
    ],
    order,
  ),
  ...mutantsOf(
    'packages/link/src/connection/transmission.ts',
    [
      [
        'H53 a copy at another life of the member does not count',
        ' && Math.abs(stamp - counted.stamp) < sameCopyMs',
        '',
      ],
    ],
    ['client', 'attempts'],
  ),
  ...mutantsOf(
    'packages/requests/src/doubt.ts',
    [['H51 an expired ticket hides an earlier copy', 'if (!isInDoubt) return', 'if (!isInDoubt || error) return']],
    ['requests', 'doubt'],
  ),
  ...mutantsOf(
    'packages/requests/src/append-sessions.ts',
    [
      ['H51 an append in doubt gets a new ticket', 'append.sessionInDoubt === undefined && ', ''],
      ['P14 an append gets new sessions without end', ' && !append.hasExpired', ''],
    ],
    ['requests', 'ticket-queue'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/member/expired-waits.ts',
    [
      [
        'H124 each refused append of a canary holds its queue',
        'if (!this.#types.has(type) || !place.hasEntered)',
        'if (type !== undefined)',
      ],
    ],
    costs,
  ),
];
