// Bugs in the rules that give a lock or a term to one holder at a time, and that keep a candidate in an election.
import { mutantsOf } from './mutants-of.mjs';

const leaser = 'packages/decorations/leaser/src';
const coordination = 'packages/coordination/src';
const ofLeaser = (file) => ['decorations/leaser', file];

const ofStops = (file, ...changes) =>
  mutantsOf(`${leaser}/session/${file}.ts`, changes, ['coordination', 'lock-stops']);

export const lockMutants = [
  ...ofStops('lease-handle', [
    'H26 a stop releases the lock of a holder that goes on',
    "stopGraceMs, 'expire'",
    "stopGraceMs, 'release'",
  ]),
  ...ofStops('session-keeper', [
    'H26 a stop ends the session of a holder that goes on',
    'if (this.#unfinished.size === 0) onFinished',
    'onFinished',
  ]),
  ...ofStops('lease-handle', [
    'H26 a withdrawal with graceMs 0 releases the lock of a holder that goes on',
    ' || this.#call.graceMs !== undefined',
    '',
  ]),
  ...mutantsOf(
    `${leaser}/leaser.ts`,
    [['H26 a restart frees the lock of a holder that has outlasted a stop', 'this.#unfinished.size > 0', 'false']],
    ['paxakos', 'faults/stopped-holders'],
  ),
  ...mutantsOf(
    `${leaser}/portable-leases.ts`,
    [
      ['H26 a portable lease is renewed without an entry', "await apply('lease/extend', session, signal);", ''],
      ['H26 a portable lease is renewed with another token', '?.token !== token', ' === undefined'],
      ["H26 a caller ends a node's own session", 'session?.endsWith(suffix)', 'session'],
    ],
    ofLeaser('portable-leases'),
  ),
  ...mutantsOf(
    `${leaser}/clearing/former-sessions.ts`,
    [
      [
        'H26 a restarted node frees the locks of any former holder of its storage',
        ' || !session.endsWith(this.#ended)',
        '',
      ],
      [
        'H26 a node on a copy of a storage frees the locks of the original',
        'this.#ended = suffixOf(ended);',
        "this.#ended = suffixOf(ended) ?? '';",
      ],
      ['H26 a restarted node frees the locks of another node', ' || holder !== this.#host.node.id', ''],
    ],
    ofLeaser('former-sessions'),
  ),
  ...mutantsOf(
    `${leaser}/leaser.ts`,
    [['H26 a restart frees a lock that outlives its process', "outlivesProcess ? '' : ", '']],
    ofLeaser('former-sessions'),
  ),
  ...mutantsOf(
    `${leaser}/session/session-keeper.ts`,
    [['H90 a full queue of appends keeps a released lock held', "code === 'PAXAKOS_OVERLOADED'", 'false']],
    ofLeaser('batching'),
  ),
  ...mutantsOf(
    `${leaser}/session/session-keeper.ts`,
    [
      [
        'H90 a restarted node is refused the lock of its former run',
        'this.#parts.isFreeing?.(name)',
        'name === undefined',
      ],
    ],
    ofLeaser('former-sessions'),
  ),
  ...mutantsOf(
    `${leaser}/table/lease-table.ts`,
    [
      ['H26 raised tokens of a lock can fall', 'Math.max(this.#last, min)', 'min'],
      [
        'H26 a batch releases the locks of another session',
        'released.filter((claim) => this.find(claim)?.session === session)',
        'released',
      ],
      [
        'H26 a batch learns the token of the lock of another session',
        "result.session === session ? (result.token ?? 0) : 'busy'",
        'result.token ?? 0',
      ],
      ['H26 a batch acts on the locks of another holder', 'known.holder === holder && ', ''],
      ['H26 a node ignores a batch of locks in a later format', 'if (version > batchVersion)', 'if (version > 255)'],
    ],
    ofLeaser('lease-{batch,table}'),
  ),
  ...mutantsOf(
    `${leaser}/table/lease-format.ts`,
    [
      [
        'H26 a node appends a batch of locks that a member cannot read',
        'this.#format.readByAll < batchVersion',
        'this.#format.readBy("a") < batchVersion',
      ],
    ],
    ofLeaser('batching'),
  ),
  ...mutantsOf(
    `${leaser}/session/release-queue.ts`,
    [
      [
        'H90 the release of a lock is dropped with a refused batch',
        '() => this.#release(group).then(group.settle)',
        'group.settle',
      ],
    ],
    ofLeaser('batching'),
  ),
  ...mutantsOf(
    `${leaser}/remote/session-mirror.ts`,
    [
      ['H26 a client overlooks that its locks were cleared and taken again', ' || previous !== this.#renewal', ''],
      [
        'H26 a client overlooks that one of its locks was removed',
        'if (size !== this.#ids.size - gone.length + made.length) return false;',
        '',
      ],
      ['H26 a client believes an outdated report of its locks', 'if (round < this.#round) return [];', ''],
    ],
    ofLeaser('session-feeds'),
  ),
  ...mutantsOf(
    `${leaser}/remote/session-feeds.ts`,
    [
      [
        'H26 a member reports changes of locks since the cursor of another feed',
        'id: randomId(this.#host.random),',
        "id: 'feed',",
      ],
      ['H26 a member reports changes of locks that it has partly forgotten', 'after >= feed.forgotten && ', ''],
    ],
    ofLeaser('session-feeds'),
  ),
  ...mutantsOf(
    `${leaser}/session/lease-handle.ts`,
    [['H26 a lock is handed over before its job has ended', 'clock.after(graceMs, ', 'clock.after(0 * graceMs, ']],
    ['coordination', 'lock-endings'],
  ),
  ...mutantsOf(
    `${leaser}/leaser.ts`,
    [
      [
        'H26 a stop hands a lock over after 5 s, whatever its grace',
        ', 2 * longGraceMsMax);',
        ', longGraceMsMax / 720);',
      ],
    ],
    ['coordination', 'lock-endings'],
  ),
  ...mutantsOf(
    `${coordination}/locks/lock-options.ts`,
    [["H26 shared: 'false' shares a lock", "typeof shared !== 'boolean'", 'shared === undefined']],
    ['coordination', 'lock-endings'],
  ),
  ...mutantsOf(
    `${coordination}/locks/reentered-lock.ts`,
    [
      [
        'H26 using takes a lost lock for a released one',
        " && (lock.signal.reason as LeaseLostError).reason === 'released'",
        '',
      ],
      [
        'H26 a reentrant call releases the enclosing lock',
        'await this.#own?.release(options);',
        'await this.#parts[0]?.release(options);',
      ],
      [
        'H26 a reentrant call outlasts the enclosing lock',
        'this.#parts.find(({ isHeld }) => !isHeld)',
        'this.#parts.find(() => false)',
      ],
    ],
    ['coordination', 'lock-{endings,nesting}'],
  ),
  ...mutantsOf(
    `${coordination}/locks/lease-locks.ts`,
    [
      ['H26 a reentrant call makes a shared lock exclusive', 'holder.limit <= limit', 'holder.limit > 0'],
      ['H26 a call reenters the lock of another node in its process', 'owner === this && ', ''],
    ],
    ['coordination', 'lock-nesting'],
  ),
  ...mutantsOf(
    `${coordination}/elections/elections.ts`,
    [
      [
        'H90 an outage ends the election if the job fails before its lock expires',
        'if (await this.#isConfirmed(term, error))',
        'if (term.isHeld)',
      ],
    ],
    ['coordination', 'campaigns/lock-outages'],
  ),
  ...mutantsOf(
    `${coordination}/locks/lock-guard.ts`,
    [
      [
        'H26 a member admits any batch of locks from a client',
        '  await demandClaims(caller, batch as LeaseBatch);',
        '',
      ],
      [
        'H26 a member admits a batch of locks that another member cannot read',
        'format.allowsBatches(currentState(host)?.leases) ? undefined : format.refusal()',
        'undefined',
      ],
    ],
    ['coordination', 'lock-batches'],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/session-keeper.ts',
    [['H119 a process that is behind keeps renewing', 'if (!this.#isValid) this.#stall.suspect();', '', 'stay behind']],
    ['../tests/integration', 'campaigns/majority'],
  ),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/session-stall.ts',
    [
      [
        'H119 a caller that gives up and asks again escapes the stall',
        'if (lag.isOn) this.#since = clock.now() - (lag.waitedMs ?? 0);',
        '',
      ],
    ],
    ['paxakos', 'campaigns/laggards'],
  ),
];
