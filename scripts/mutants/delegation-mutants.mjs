// Bugs that break a guarantee of delegation, in the order of its README. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

/** Returns the mutants of a source file that these test files must find. */
const of = (source, tests, ...changes) =>
  mutantsOf(`packages/decorations/delegation/src/${source}.ts`, changes, ['decorations/delegation', ...tests]);

const ofEffects = [
  ...of(
    'delegated-attempt',
    ['tickets'],
    [
      'H53 delegation reports no effect after a doubtful attempt in its session',
      "if (result.type === 'left') this.#append.doubt(result.error);",
      '',
    ],
  ),
  ...of(
    'delegatee',
    ['tickets'],
    ['H54 a delegatee appends an entry without its ticket', '        ticket,\n        rounds,', 'rounds,'],
  ),
  ...of(
    'delegatee-session',
    ['once'],
    [
      'H53 an append without an answer claims to have no effect',
      "new DecorationAppendError('unknown', new NoAnswerError",
      "new DecorationAppendError('none', new NoAnswerError",
    ],
  ),
  ...of(
    'delegatee-session',
    ['delegatee-session'],
    [
      'H54 an append without a ticket goes to the next leader although it may have taken effect',
      'request.item.ticket === undefined || ',
      '',
    ],
  ),
  ...mutantsOf(
    'packages/core/src/node/append/append-call.ts',
    [
      [
        'H51 a delegated append for particular rounds gets a ticket',
        'this.ticket === undefined && this.rounds === undefined && ',
        'this.ticket === undefined && ',
      ],
    ],
    ['decorations/delegation', 'tickets'],
  ),
  ...of(
    'delegatee-session',
    ['member-changes'],
    ['H53 a change of the members goes to a dead leader', 'this.#mustHear ||= request.item.isChange;', ''],
  ),
  ...of(
    'delegatee',
    ['delegatee'],
    ['P14 a removed node changes the members through the leader', '!isChange && openRounds()', 'openRounds()'],
    ['P14 a stranger appends through the leader', "throw new ExiledError('none');", '{}'],
    [
      'H52 a restarted delegatee carries out earlier requests',
      '    const session = this.#sessions.get(token);',
      'const session = this.#sessions.get(token) ?? { token, peer, table: new RequestTable(requestsMax, rememberMs), work: new Map() };',
    ],
  ),
];

const ofRoutes = [
  ...of(
    'delegation',
    ['routes'],
    ['H54 a delegatee sends an entry to a third node', 'router, delegator.local)', 'router, delegator)'],
  ),
  ...of(
    'delegated-attempt',
    ['append-router'],
    ['H55 an append follows any number of redirects', 'const redirectsMax = 4;', 'const redirectsMax = 400;'],
  ),
  ...of(
    'delegated-attempt',
    ['campaigns/liveness'],
    [
      'H55 an append goes back and forth between a deposed leader and a failed candidate',
      'leader === peer || this.#hasRefused(leader))',
      'leader === peer)',
    ],
  ),
  ...of(
    'delegator',
    ['routes'],
    ['H55 appends still go to a delegatee that does not answer', ' && this.#sessions.get(peer)?.isGone !== true', ''],
  ),
  ...of(
    'delegatee-session',
    ['delegatee-session'],
    ['H53 a request goes to a delegatee that has long been silent', 'now - this.#heardAt > idleMs', 'false'],
  ),
];

const ofBacklogs = [
  ...of(
    'attempt-window',
    ['campaigns/backlog'],
    [
      'H52 later appends overtake those that wait for their turn',
      'this.#byAge.add(append.order, append);',
      'this.#byAge.add(-append.order, append);',
    ],
    ['H55 an append waits for its turn beyond its retry policy', 'if (beganAt <= since) append.onStall();', ';'],
  ),
  ...of(
    'delegated-attempt',
    ['campaigns/backlog'],
    [
      'H55 an append for particular rounds waits for its turn',
      "rounds === undefined && leadership === 'acquire'",
      "leadership === 'acquire'",
    ],
    [
      'H55 an append that must not bid waits for its turn',
      "rounds === undefined && leadership === 'acquire'",
      'rounds === undefined',
    ],
    ['H58 any number of appends wait for their turn', 'throw new OverloadedError(queuedBytesMax);', ';'],
  ),
];

const ofLimits = [
  ...of(
    'delegatee-session',
    ['delegatee-session'],
    ['H58 any number of requests are in flight', 'if (this.#outbox.open.size >= openMax) break;', ''],
  ),
  ...of(
    'delegatee',
    ['campaigns/strangers'],
    [
      'H67 a delegatee remembers any number of requests',
      'const requestsMax = 16_384;',
      'const requestsMax = Number.POSITIVE_INFINITY;',
    ],
  ),
  ...of(
    'delegatee',
    ['delegatee'],
    ['H67 a delegatee keeps any number of sessions of a peer', 'ofPeer.length >= sessionsOfPeerMax', 'false'],
    [
      'H67 a delegatee keeps the sessions of any number of peers',
      'if (this.#sessions.size < sessionsMax) break;',
      'break;',
    ],
    ['P14 a peer uses the session of another one', ' || session.peer.id !== peer.id)', ')'],
  ),
  ...of(
    'decode-delegation-message',
    ['messages'],
    ['H67 a malformed message of delegation throws', 'return unlessMalformed(', 'return ((read) => read())('],
    ['H67 a message of delegation has any number of items', ' && items.length < itemsMax', ''],
  ),
  ...of(
    'delegator',
    ['lifetime'],
    [
      'H58 the requests of a stopped node stay open',
      "host.signal.addEventListener('abort', () => close(), { once: true });",
      '',
    ],
  ),
];

export const delegationMutants = [...ofEffects, ...ofRoutes, ...ofBacklogs, ...ofLimits];
