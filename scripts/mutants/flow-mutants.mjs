// Bugs that let a heavy caller harm others, or that let a shared watch see the past. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, changes, tests = ['paxakos', 'campaigns/flow']) => mutantsOf(`packages/${file}.ts`, changes, tests);

const narrowLinks = ['paxakos', 'campaigns/narrow-links'];

export const flowMutants = [
  ...of(
    'core/src/internal/open-calls',
    [
      ['H132 open calls have no limit', 'this.open < this.#callsMax', 'this.open >= 0'],
      ['H132 a failed call stays counted', 'this.#leave();\n    throw error;', 'throw error;'],
    ],
    ['core', 'open-calls'],
  ),
  ...of('link/src/member/answer-windows', [
    ['H113 silent clients keep their room', 'const silenceMs = 1_500;', 'const silenceMs = 60_000;', 'hold up nobody'],
    [
      'H113 queries run although their answers cannot leave',
      '.services.has(service) === true',
      '.services.get(service) === -1',
      'fetches nothing do not run',
    ],
  ]),
  ...of(
    'link/src/connection/open-watches',
    [['H113 a shared answer is older than a write of its process', '|| round < minRound', '|| round < -minRound']],
    ['link', 'open-watches'],
  ),
  ...of('link/src/connection/open-watches', [
    [
      'H113 a shared first value is not linearizable',
      'isLinearizable || round < minRound',
      '!isLinearizable && round < minRound',
      'first value of a watch',
    ],
    [
      'H113 an old watch gives way to a newcomer',
      'request.number > newest.number',
      'request.number < 0',
      'youngest watches',
    ],
  ]),
  ...of('coordination/src/maps/remote/change-requests', [
    ['H113 a shared watch repeats a change', '=> version > after', '=> version > 0', 'repeats none'],
  ]),
  ...of('coordination/src/application-state/watch-sweeper', [
    [
      'H113 newcomers displace the watch of a query',
      'isBack ? 2 * groupsMax',
      'isBack ? groupsMax',
      'newcomers have filled',
    ],
  ]),
  ...of(
    'link/src/member/client-table',
    [
      ['H113 a full member has no room for a renewal', 'reserveFactor + 1', '1'],
      ['H113 a full member refuses established watches', '? 1 : reserveFactor', '? 1 : 1'],
    ],
    ['client', 'campaigns/strangers'],
  ),
  ...of(
    'core/src/node/append/append-order',
    [['H113 a renewal waits behind the ordered appends of its member', 'appendsMax: 8_000', 'appendsMax: 16_000']],
    ['paxakos', 'campaigns/crowds'],
  ),
  ...of(
    'decorations/delegation/src/bulk-gate',
    [
      [
        'H113 a small entry overtakes the backlog of its caller',
        'this.#waitingOf.has(session)',
        'this.#waitingOf.get(session) === null',
      ],
      ['H113 a renewal waits behind the backlog of its member', 'this.#weight < weightMax', 'this.#weight >= 0'],
      ['H113 a renewal waits behind a crowd of small entries', ' && !isBusy', ''],
      [
        'H113 a large entry of locks waits behind a crowd',
        'isOfLock(append) ||',
        '(isOfLock(append) && entry.bytes.length < bulkyBytesMin) ||',
      ],
      ['H113 busy sessions starve the others at the gate', 'this.#letPass(oldest);', ''],
      ['H52 a ticket expires at the gate', 'earlier !== undefined', 'earlier === null'],
    ],
    ['decorations/delegation', 'bulk-gate'],
  ),
  ...of(
    'core/src/communicator/blocks/block-fetcher',
    [
      [
        'H113 a block that its sender lacks holds up the others',
        'block.deniedBy = life;',
        'if (block.length > 0) return false;',
      ],
    ],
    ['core', 'communicator/block-order'],
  ),
  ...of(
    'core/src/communicator/blocks/block-fetcher',
    [
      [
        'H83 a twin of its sender ends the transfer of a block',
        'block.deniedBy !== block.sourceLife',
        '!block.deniedBy',
      ],
      [
        'H113 the blocks of a dead process hold up those of its successor',
        'if (block.source !== sender.id) continue;',
        'continue;',
      ],
    ],
    ['core', 'communicator/large-blocks'],
  ),
  ...of(
    'core/src/communicator/blocks/block-fetcher',
    [
      ['H83 on a narrow link, small blocks starve a huge one', 'requestCount % 2 === 0', 'requestCount < 0'],
      ['H83 on a narrow link, a waiting block is abandoned', 'if (other.source === peer)', 'if (other === block)'],
    ],
    ['core', 'communicator/block-order'],
  ),
  ...of(
    'link/src/connection/request-window',
    [['H83 on a narrow link, uploads queue until they expire', 'uploadBytes > 0', 'uploadBytes < 0']],
    narrowLinks,
  ),
  ...of(
    'link/src/connection/member-choice',
    [['H83 on a narrow link, a client leaves the member that fetches its entry', 'this.#silentTicks &&= 0;', '']],
    narrowLinks,
  ),
];
