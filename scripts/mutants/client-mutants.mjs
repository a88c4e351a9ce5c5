// Bugs that break a guarantee of clients. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const connection = 'packages/link/src/connection';
const member = 'packages/link/src/member';
const failover = ['client', 'campaigns/failover'];
const outages = ['client', 'outages'];
const access = ['coordination', 'access'];
const strangers = ['client', 'campaigns/strangers'];

const ofCalls = [
  ...mutantsOf(
    `${connection}/request-sender.ts`,
    [
      [
        'P11 a client moves to the leader during an append',
        "if (request.body.type === 'append') return;",
        "if (request.body.type === 'append') break;",
      ],
    ],
    ['client', 'campaigns/leader-referral'],
  ),
  ...mutantsOf(
    `${member}/client-attempt.ts`,
    [['H54 the append of a client has no ticket', '{ session: ticket, signal', '{ signal']],
    failover,
  ),
  ...mutantsOf(
    `${connection}/member-choice.ts`,
    [
      [
        'P11 a client stays with a member that has failed',
        'isAcceptable && this.isSearching',
        'isAcceptable && this.current === undefined',
      ],
      [
        'P11 a client that watches stays with a member that is cut off',
        'message.isServing && message.applied >= this.#expected',
        'message.isServing',
      ],
    ],
    failover,
  ),
  ...mutantsOf(
    `${connection}/loss-check.ts`,
    [
      ['P14 a client ignores a digest that differs', 'this.#expected.digest !== digest', 'digest < 0'],
      ['P14 a client trusts digests for ever', 'this.#tallies + 1', 'this.#tallies'],
      ['P14 a tally names no withdrawn request', 'last, withdrawn }', 'last, withdrawn: [] }'],
    ],
    ['client', 'campaigns/tallies'],
  ),
  ...mutantsOf(
    'packages/link/src/wire/client-message.ts',
    [['P14 an id may leave a digest as it is', '>>> 13)) | 1)', '>>> 13)) | 0)']],
    ['client', 'campaigns/tallies'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/remote/remote-map-store.ts',
    [
      [
        'P12 the watch of a client repeats changes',
        'after = value.version;',
        'after = Math.max(after, value.version - 1);',
      ],
    ],
    ['coordination', 'client-maps'],
  ),
  ...mutantsOf(
    `${connection}/cluster-connection.ts`,
    [
      [
        'H19 a stale read of a client goes back after a move',
        'const minRound = this.#bus.choice.round;',
        'const minRound = 0;',
      ],
      ['H21 the linearizable read of a client is stale', "isLinearizable || mode === 'linearizable'", 'isLinearizable'],
    ],
    ['coordination', 'client-maps'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/remote/trial-run.ts',
    [
      [
        'P14 the transaction of a client reads any number of keys',
        "this.#keys > readKeysMax) this.#exceed('reads too many keys');",
        'this.#keys > 2 * readKeysMax) throw new Error();',
      ],
    ],
    ['coordination', 'client-maps'],
  ),
  ...mutantsOf(
    `${connection}/cluster-connection.ts`,
    [
      [
        'H51 a failure hides that an earlier copy may have taken effect',
        "isInDoubt && body.type === 'append'",
        'false',
      ],
    ],
    ['client', 'connect'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/watches/waiting-watches.ts',
    [['H37 the version of a quiet watch falls out of the history', '      waiting.end();', '']],
    ['coordination', 'campaigns/map-watches'],
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/remote/remote-map-store.ts',
    [['H19 a client refuses a version that its member has yet to reach', 'of [false, true]', 'of [false]']],
    ['coordination', 'campaigns/map-watches'],
  ),
  ...mutantsOf(
    `${member}/query-runner.ts`,
    [['H26 the grant of a lock does not wake its client', 'wakeAll(byKey.get(key) ?? [])', 'void key']],
    ['coordination', 'client-locks'],
  ),
];

const ofOutages = [
  ...mutantsOf(
    `${connection}/cluster-monitor.ts`,
    [
      ['P13 open calls go along to another cluster', '    this.onLoss(error);\n    if (!mayMove)', '    if (!mayMove)'],
      ['P13 a client leaves the cluster that its option names', 'this.#options.clusterId === undefined', 'true'],
    ],
    outages,
  ),
  ...mutantsOf(
    `${connection}/member-reports.ts`,
    [
      ['P13 a client follows a minority into another cluster', '.length >= majorityOf(members.length)', '.length > 0'],
      ['P13 a client moves to a cluster that shares the bus', '!this.#neighbours.has(cluster)', 'true'],
    ],
    outages,
  ),
  ...mutantsOf(
    'packages/coordination/src/locks/client-locks.ts',
    [['H26 a client keeps the locks of a replaced cluster', 'link.onLoss?.((error) => leaser.abandon(error));', '']],
    ['client', 'outages'],
  ),
  ...mutantsOf(
    `${member}/client-server.ts`,
    [
      [
        'P9 a member does not announce a change of members',
        "node.on('apply', () => this.#announcement.armSoon())",
        '() => {}',
      ],
      ['P14 a client that has stopped keeps its slot', 'this.#table.dismiss(sender);', ''],
      [
        'P15 a second client with one id is served at once',
        'this.#table.hasCapacityFor(sender) && !this.#registry.isHeld(id)',
        'this.#table.hasCapacityFor(sender)',
      ],
    ],
    outages,
  ),
  ...mutantsOf(
    `${member}/client-registry.ts`,
    [
      [
        'P15 a late message of a crashed client ends its successor',
        'former.hasNews && bursts.length >= proofsMin && now >= (bursts[0] as number) + proofMs',
        'true',
      ],
    ],
    outages,
  ),
  ...mutantsOf(
    `${member}/client-server.ts`,
    [['P11 a late append runs after its client has said goodbye', ' || this.#table.isGone(sender)', '']],
    strangers,
  ),
  ...mutantsOf(
    `${member}/client-table.ts`,
    [
      [
        'P14 a member serves any number of clients',
        'if (known === undefined && this.size >= clientsMax) return undefined;',
        '',
      ],
      ['P14 a member keeps requests of any size', ' && bytes < bytesMax * factor', ''],
    ],
    strangers,
  ),
];

const ofAccess = [
  ...mutantsOf(
    'packages/coordination/src/maps/member/map-guard.ts',
    [
      ['P14 a refused call of a batch takes effect', "decisions[at] === 'allowed' ? call : 'refused'", 'call'],
      ['P14 a client appends the entries of members', 'throw onlyMembers(entry);', 'return entry;'],
    ],
    ['coordination', 'access'],
  ),
  ...mutantsOf(
    'packages/coordination/src/locks/lock-guard.ts',
    [
      ['H26 a client takes a lock for another holder', 'if (holder !== caller.id) throw foreignClaim();', ''],
      ['H26 a client ends the session of another process', 'checkOwn(caller, [entry.session], []);', ''],
      ['H26 a client releases the claim of another process', 'checkOwn(caller, [], entry.claims);', ''],
      [
        'H26 a client uses an id that names no owner',
        'ownerOf(id) !== caller.id',
        '(ownerOf(id) ?? caller.id) !== caller.id',
      ],
    ],
    access,
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/serve-keys.ts',
    [['P14 a client reads a key that is refused', "decisions[at] === 'allowed' ? key : withheldKey", 'key']],
    access,
  ),
  ...mutantsOf(
    `${member}/client-policy.ts`,
    [
      [
        'P14 any truthy result allows a request',
        '(await authorize(request, explain, state)) === true',
        'Boolean(await authorize(request, explain, state))',
      ],
      ['P14 an error in authorize allows the request', '      return false;', '      return true;'],
      ['P14 every id counts as proven', 'isProven === true', 'true'],
    ],
    access,
  ),
  ...mutantsOf(
    'packages/coordination/src/state/entries/reserved-names.ts',
    [
      [
        'P14 a prefix in the map of schedules needs the right to one schedule only',
        "name: '', isPrefix: true",
        'name: schedule',
      ],
    ],
    ['coordination', 'access'],
  ),
  ...mutantsOf(
    'packages/decorations/delegation/src/delegatee.ts',
    [['P14 the leader appends for a removed node', 'return !isChange &&', 'return !isChange ||']],
    ['coordination', 'removed-member'],
  ),
  ...mutantsOf(
    `${member}/client-registry.ts`,
    [
      ['P11 two late messages of a former process end a client', 'bursts.length >= proofsMin && ', ''],
      ['P11 repeated messages of a former process end a client', 'former.hasNews && ', ''],
    ],
    ['link', 'client-registry'],
  ),
];

const attempts = ['client', 'attempts'];

const ofAttempts = [
  ...mutantsOf(
    `${member}/client-attempt.ts`,
    [
      ['H55 a member retries the append of a client', 'context.isStalled || isOutage ?', 'true ?'],
      ['H55 a stalled append gets a second copy', 'context.isStalled || isOutage ?', 'false ?'],
      ['H55 a member makes one attempt for an older client', '!isAttempt || context.isStalled', 'context.isStalled'],
      ['P14 the log holds an entry that was not allowed', 'content?.isIn(entry)', 'true'],
      ['H55 a client retries a final failure', 'if (!isRetryable) throw error;', 'isRetryable = true;'],
      ['H55 a client retries a final failure after a stall', 'delayMs === undefined && ', ''],
    ],
    attempts,
  ),
  ...mutantsOf(
    `${member}/entry-content.ts`,
    [
      ['P13 an infinite number counts as plain', 'Number.isFinite(value)', "typeof value === 'number'"],
      ['P13 any depth counts as plain', 'depth > depthMax || ', ''],
      ['P14 bytes that were changed in place count as unchanged', '? new Uint8Array(part) :', '? part :'],
      ['P14 a moved item counts as unchanged', 'parts.push(endMark);', ''],
    ],
    ['link', 'entry-content'],
  ),
  ...mutantsOf(
    `${connection}/request-sender.ts`,
    [
      ['H55 a client gives up while a version is not known yet', 'delayMs === undefined && !is', '!is'],
      [
        'H58 a withdrawn append is sent again',
        'return false;\n    transmission.endPause(this.#ticks);',
        'return false;',
      ],
    ],
    attempts,
  ),
  ...mutantsOf(
    `${member}/client-table.ts`,
    [
      ['H58 an append below the floor keeps running', '      request?.cancel.abort();\n    });', '    });'],
      ['H58 a member counts the answers that it has forgotten', ', this.#onForget)', ')'],
    ],
    attempts,
  ),
  ...mutantsOf(
    `${member}/client-attempt.ts`,
    [['H52 the append of a client overtakes an earlier one', '{ session: ticket, ordered },', '{ ordered: false },']],
    access,
  ),
  ...mutantsOf(
    'packages/decorations/delegation/src/delegated-attempt.ts',
    [['H55 each attempt of a client counts as its first', '(earlier ?? append).attempts', 'append.attempts']],
    attempts,
  ),
];

export const clientMutants = [...ofCalls, ...ofAttempts, ...ofOutages, ...ofAccess];
