// Bugs in the rules that list each live process of a group once, with its last value, and no other process.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, changes, tests = 'presence') =>
  mutantsOf(`packages/coordination/src/${file}.ts`, changes, ['coordination', tests]);

const ofOutages = (file, changes) =>
  mutantsOf(`packages/decorations/leaser/src/${file}.ts`, changes, ['paxakos', 'campaigns/outages']);

export const presenceMutants = [
  ...ofOutages('clearing/session-timer', [
    ['H26 a clearing is appended during an outage', ' && graceMs === undefined', ''],
    ['H26 a clearing does not wait for the renewals after an outage', 'renewalMsMax = 1_000', 'renewalMsMax = 0'],
  ]),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/session-keeper.ts',
    [
      ['H26 a process removes its entry before it has joined again', 'if (caller?.keepsExpiredClaim)', 'if (false)'],
      [
        'H90 the expired entry of a process stays after it has left',
        'if (this.#kept.delete(request.claim))',
        'if (false)',
      ],
      [
        'H26 the release of an expired lock removes an entry before it is back',
        'this.#kept.size + this.#unfinished.size > 0',
        'this.#unfinished.size > 0',
      ],
    ],
    ['coordination', 'presence'],
  ),
  ...of('presence/kept-entry', [
    ['H26 an entry of presence does not return after an outage', ' || !this.#lock.isHeld) await', ') await'],
    ['H26 an entry of presence returns with its first value', '    this.#published = value;\n', ''],
    ['H26 an entry of presence gives up after a refused return', 'this.#pauses.pause(refusedMs)', 'this.leave()'],
    ['H90 an entry of presence stays after it has left', '    await this.#lock.release();\n', ''],
    ['H90 an updated entry of presence keeps its former claim', '    await former.release();\n', ''],
    ['H90 a leave of presence ignores an update on its way', 'this.#hasLeft && !this.#lock.isHeld', 'this.#hasLeft'],
  ]),
  ...of('presence/presence', [['H90 a stop does not wait for presence', '() => api.leaveAll()', 'async () => {}']]),
  ...of('presence/roster', [
    [
      'H26 a late claim of presence hides a later value',
      'other.revision - one.revision || one.token - other.token',
      'other.token - one.token',
    ],
    ['H26 a complete report of presence removes no entry', 'removed ?? this.#missingIn(claims)', 'removed ?? []'],
    ['H26 a watch of presence has another order than a list', '.id < id) at', '.id > id) at'],
  ]),
  ...of('presence/group-feeds', [
    ['H26 a watch of presence misses the changes in a snapshot', '          feed.id = randomId(host.random);\n', ''],
    ['H26 a slow watch of presence misses forgotten changes', 'from >= 0 && ', 'since.startsWith(feed.id) && '],
  ]),
  ...of('presence/next-report', [
    ['H85 a watch of presence fails on an older member', 'if (!lacksService(error))', 'if (error)'],
  ]),
  ...mutantsOf(
    'packages/coordination/src/state/entries/reserved-names.ts',
    [
      [
        'P13 a client blocks a group of presence with a limit',
        ' || limit !== Number.MAX_SAFE_INTEGER',
        ' || limit < 0',
      ],
      ['P13 a client blocks a group of presence with a second lock', 'names.length > 1 || ', ''],
    ],
    ['coordination', 'presence'],
  ),
  ...of('presence/presence-claim', [
    ['P13 a client replaces the presence of another process', 'id: entryIdOf(node, key)', "id: entryIdOf('a', key)"],
  ]),
  ...of('locks/lock-guard', [
    ['P13 a client revokes the presence of another process', 'groupOf(name) !== undefined', 'name === undefined'],
  ]),
  ...of(
    'presence/serve-presence',
    [['P13 a client watches presence although authorize refuses it', 'await caller.demand([{', 'void caller, ([{']],
    'access',
  ),
];
