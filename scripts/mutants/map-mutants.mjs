// Bugs that break a guarantee of maps. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const maps = 'packages/coordination/src/maps';
const state = 'packages/coordination/src/state';
const table = ['coordination', 'map-table', 'golden/golden'];
const changes = ['coordination', 'map-changes'];
const watches = ['coordination', 'campaigns/map-watches'];
const rule = ['coordination', 'expiry-rule'];
const expiry = ['coordination', 'map-expiry'];
const restore = ['coordination', 'restore'];

const ofChanges = [
  ...mutantsOf(
    `${maps}/member/local-map-store.ts`,
    [
      [
        'H51 a repeated change to a map has no ticket',
        'signal === undefined ? { session } : { session, signal }',
        '{}',
      ],
    ],
    ['coordination', 'exactly-once'],
  ),
  ...mutantsOf(
    `${state}/table/map-table.ts`,
    [
      [
        'P12 a change takes effect although its condition is not met',
        'version !== each.version',
        'version < each.version',
      ],
      [
        'P12 a deletion gets no version of its own',
        'const version = this.#version + 1;',
        'const version = this.#version + Number(value !== undefined);',
      ],
      ['P16 maps hold any number of keys', "if (!this.fitsQuotas(operations)) return { type: 'full' };", ''],
      [
        'P12 an expiry deletes a key that was set again',
        'if ((record?.lifetime?.since ?? record?.version) === version) this.#change({ map, key });',
        'this.#change({ map, key });',
      ],
      [
        'H89 a table freezes in the new format before it has applied a new entry',
        'if (this.#forgotten === undefined) return markImmutable(frozen);',
        'this.#upgrade();',
      ],
      [
        'H41 a table applies a batch of a later version',
        'if (version > mapsVersion || version === runsVersion - 1) known({ type, version }, mapsVersion);',
        '',
      ],
      [
        'H37 a watch skips a forgotten change whose key has changed again',
        'this.#forgotten.hasAfter(selection, after) ||',
        '',
      ],
      [
        'H37 a watch skips a forgotten change whose item was replaced later',
        'former.version <= this.#history.base',
        'false',
      ],
      ['H37 a watch relies on forgotten keys that are incomplete', ' && after >= this.#forgotten.floor', ''],
    ],
    table,
  ),
  ...mutantsOf(
    `${maps}/expiry/watched-maps.ts`,
    [
      ['H113 a long deletion outruns the watches of other members', ' || ofPeers.maps.has(map)', ''],
      [
        'H113 a long deletion outruns the watches of a sole member',
        'this.#feed.isWatched(map)',
        'this.#feed.isWatched(map.repeat(2))',
      ],
    ],
    ['coordination', 'map-ranges'],
  ),
  ...mutantsOf(
    `${maps}/calls/map-format.ts`,
    [
      [
        'P12 the result of a read shares its bytes with the state',
        'decodeWith(this.#codec, bytes)',
        'this.#codec.decode(bytes)',
      ],
    ],
    ['coordination', 'maps-options'],
  ),
  ...mutantsOf(
    `${maps}/calls/change-writer.ts`,
    [
      [
        'P11 a later batch can overtake an earlier one',
        'await this.#send(this.#take());',
        '{ const calls = this.#take(); for (const call of calls) this.#calls.delete(call); void this.#send(calls); }',
      ],
      [
        'P11 a change overtakes one whose schema is still running',
        'if (call.transaction === undefined) break;',
        'if (call.transaction === undefined) continue;',
      ],
      ['H12 the calls of a batch get the outcome of the first one', 'outcomes[at] ??', 'outcomes[0] ??'],
      ['H12 one refused call fails its whole batch', 'contentCodes.includes(code) && calls.length > 1', 'false'],
      [
        'H51 an aborted change that was sent claims to have no effect',
        "for (const call of calls) call.effect = 'unknown';",
        '',
      ],
    ],
    changes,
  ),
  ...mutantsOf(
    `${maps}/calls/change-writer.ts`,
    [['P14 any number of changes are in progress at once', 'changes > entryChangesMax || ', '']],
    ['coordination', 'exactly-once'],
  ),
  ...mutantsOf(
    `${maps}/transactions/map-transaction.ts`,
    [
      ['P12 a transaction ignores ttlMs', "checkedExpiry('set', options)", "checkedExpiry('set', {})"],
      [
        'P12 a transaction checks its if option only before the commit',
        'this.#demand({ map, key, version: current ?? 0 });',
        '',
      ],
    ],
    changes,
  ),
];

const ofWatches = [
  ...mutantsOf(
    `${maps}/watches/map-watch.ts`,
    [
      [
        'P12 a reader that is too slow gets a gap',
        'this.fail(new MapCompactedError(this.#selection.map, version - 1));',
        '',
      ],
    ],
    ['coordination', 'watch'],
  ),
  ...mutantsOf(
    `${maps}/watches/change-feed.ts`,
    [['H37 a watch misses the changes in a snapshot', "['install', 'outdated']", "['outdated']"]],
    ['coordination', 'watch'],
  ),
  ...mutantsOf(
    `${maps}/watches/change-feed.ts`,
    [
      [
        'H37 a snapshot skips selected changes without an error',
        'if (refusal !== undefined) subscription.receiver.fail(refusal);',
        '',
      ],
    ],
    watches,
  ),
  ...mutantsOf(
    `${state}/table/map-table.ts`,
    [
      [
        'P12 changes to other keys end a watch that was cut off',
        'if (after >= base) return false;',
        'return after < base;',
      ],
    ],
    watches,
  ),
  ...mutantsOf(
    `${maps}/member/local-map-store.ts`,
    [
      [
        'P12 a watch accepts a version that the cluster has not reached',
        'if (after > table.version) {',
        'if (false) {',
      ],
      [
        'H19 a cache begins with the old values of a member that lags',
        "let isLatest = start === 'latest';",
        'let isLatest = false;',
      ],
      ['H19 a member that lags refuses a version that it has yet to reach', 'if (isLatest) throw', 'throw'],
    ],
    watches,
  ),
  ...mutantsOf(
    `${state}/entries/key-selection.ts`,
    [['H60 a sweep removes the keys of open watches', 'if (size === 0) all.delete(each);', 'all.delete(each);']],
    ['coordination', 'key-selection'],
  ),
];

const dates = ['coordination', 'expiry-dates'];

const ofExpiry = [
  ...mutantsOf(
    `${maps}/expiry/expiry-barrier.ts`,
    [
      ['H24 the first read after a downtime sees an expired key', 'lifetimes.screen = overdue;', ''],
      ['H25 a read waits for the keys that expire during its wait', 'graceMs + sparedMs', 'graceMs'],
      ['H24 the first change after a downtime sees an expired key', 'if (isBehind) return', 'if (false) return'],
      ['H24 a key gets its deadline from the slowest clock', 'this.#time.now()?.ceiling', 'this.#time.now()?.reached'],
    ],
    dates,
  ),
  ...mutantsOf(
    `${maps}/expiry/key-expirer.ts`,
    [
      ['H24 the fastest clock expires a key', 'time.now()?.reached', 'time.now()?.ceiling'],
      ['H24 a member that lacks the time shows an expired key', '?? Number.POSITIVE_INFINITY) :', '?? undefined) :'],
    ],
    dates,
  ),
  ...mutantsOf(
    `${maps}/expiry/overdue-keys.ts`,
    [
      ['H24 an old poll of the clocks expires a new key', 'lifetime.since <= moment.provenUpTo', 'true'],
      ['H24 a key is shown long after its deadline', 'graceMs = 300', 'graceMs = 900'],
    ],
    rule,
  ),
  ...mutantsOf(
    `${maps}/expiry/touched-keys.ts`,
    [
      ['H24 an increment continues an overdue key', "if (step?.kind === 'increment') table.lifetimeOf(step);", ''],
      ['H24 a key keeps a deadline that has passed', 'if (each.keepTtl) table', 'if (false) table'],
      ['H24 a condition sees an overdue key', 'undefined) table.lifetimeOf(each);', 'undefined) continue;'],
      ['H24 a condition on a range sees an overdue key', 'else table.isRangeAsRead(each);', ''],
      ['H24 expired keys keep a map full', 'if (excess !== undefined) return operations[excess - 1];', ''],
    ],
    rule,
  ),
  ...mutantsOf(
    `${maps}/cache/read-cache.ts`,
    [['H24 a cached key outlives a suspension', ' && this.#wallNow() < item.wallUntil', '']],
    ['paxakos', 'read-cache'],
  ),
  ...mutantsOf(
    `${maps}/remote/remote-map-store.ts`,
    [['H19 the watch of a client begins with old values', '        isLinearizable: true,\n', '']],
    dates,
  ),
  ...mutantsOf(
    `${maps}/calls/delete-prefix.ts`,
    [
      [
        'P12 the deletion of a prefix chases a flood of new keys',
        'before, reverse: true }',
        'before, reverse: false }',
      ],
    ],
    ['coordination', 'map-ranges'],
  ),
  ...mutantsOf(
    'packages/stores/src/clock-offset.ts',
    [['H24 a store trusts its own clock', 'if (time === undefined) return;', 'if (time !== null) return;']],
    ['stores', 'wrong-clocks'],
  ),
  ...mutantsOf(
    `${maps}/expiry/key-expirer.ts`,
    [
      [
        'H24 a key expires early',
        'const here = this.#time.monotonicNow();',
        'const here = this.#time.monotonicNow() + 500;',
      ],
    ],
    ['coordination', 'campaigns/expiry'],
  ),
  ...mutantsOf(
    `${maps}/expiry/key-expirer.ts`,
    [['H25 a restart resets the time to live', 'const inLog = elapsedMs + ', 'const inLog = 0 * ']],
    expiry,
  ),
  ...mutantsOf(
    `${state}/items/key-lifetimes.ts`,
    [
      ['H24 a key gets the time before its change', 'this.#setDeadlines(to, ', 'this.#setDeadlines(from, '],
      ['H12 two ticks for one period both count', 'undefined || from !== this.elapsedMs || ', 'undefined || '],
    ],
    table,
  ),
];

const ofLargeMaps = [
  ...mutantsOf(
    `${state}/table/map-table.ts`,
    [
      ['H89 the pages of format 4 depend on when a member has restored a snapshot', 'items.repack();', 'void items;'],
      [
        'H89 a range deletion of 0.10 removes a key that a later call has set',
        'if (upTo === 0 || page.recordAt(position).version <= upTo) ',
        '',
      ],
      ['H89 an entry of format 1 keeps a deadline, unlike on older members', 'isBatch && operation', 'operation'],
      ['H89 a snapshot loses the limits of the maps', 'new MapQuotas(frozen.limits', 'new MapQuotas(undefined'],
    ],
    ['coordination', 'campaigns/map-pages'],
  ),
  ...mutantsOf(
    `${state}/items/key-page.ts`,
    [['P12 a tick changes a frozen table', 'if (this.#isShared) this.splice(this.count, 0);', '']],
    ['coordination', 'campaigns/map-pages'],
  ),
  ...mutantsOf(
    `${state}/table/map-quotas.ts`,
    [['P16 the application crowds out schedules', 'if (this.limits === undefined) return', 'if (true) return']],
    ['coordination', 'campaigns/map-pages'],
  ),
];

const ofRestores = [
  ...mutantsOf(
    `${state}/combined/restore-gate.ts`,
    [
      [
        'H26 a lock does not wait for the raise after a restore',
        "gate.isOpen || entry.type === 'lease/extend'",
        'true',
      ],
      ['H26 a second restore repeats the tokens of the first one', 'Math.floor(clock.wallNow?.() ?? 0) * 1_000', '0'],
    ],
    restore,
  ),
  ...mutantsOf(
    `${maps}/member/local-map-store.ts`,
    [
      [
        'H9 a change does not wait for the raise after a restore',
        'if (!this.gate.isOpen) await this.gate.opened(signal);',
        '',
      ],
    ],
    restore,
  ),
  ...mutantsOf(
    'packages/coordination/src/shared/guard-entries.ts',
    [
      [
        'H9 a client does not wait for the raise after a restore',
        "entry.type !== 'lease/extend' && !gate.isOpen",
        'false',
      ],
    ],
    ['coordination', 'restore'],
  ),
  ...mutantsOf(
    `${state}/table/map-table.ts`,
    [['H9 a watch continues after a version of the lost cluster', 'gap[0] < after && after < gap[1]', 'false']],
    restore,
  ),
  ...mutantsOf(
    `${state}/combined/combined-state.ts`,
    [['H12 each member raises the tokens again', ' || cluster === this.raisedIn', '']],
    table,
  ),
];

const ofBacklogs = [
  ...mutantsOf(
    `${maps}/watches/watch-backlogs.ts`,
    [
      ['H113 a backlog hides that it has dropped a change', 'backlog.since = oldest.version;', ''],
      [
        'H37 a backlog survives a snapshot that skips its change',
        'fail: () => this.#remove(key, backlog),',
        'fail() {},',
      ],
      ['H113 a full member drops the small backlogs too', '() => each.bytes > bytesMax', '() => true'],
      ['P14 backlogs do not count the memory of small changes', 'changeOverheadBytes = 320', 'changeOverheadBytes = 0'],
      ['P14 a backlog stays for ever', 'if (now < at + keepMs) return;', 'return;'],
    ],
    watches,
  ),
  ...mutantsOf(
    `${maps}/member/serve-maps.ts`,
    [['H113 a backlog begins only with the first poll', 'if (isWatch) watches.backlogs.keep(table, selection);', '']],
    watches,
  ),
  ...mutantsOf(
    `${maps}/watches/waiting-watches.ts`,
    [['H113 an answer does not prolong a backlog', 'if (answer?.changes) this.backlogs.keep(table, selection);', '']],
    watches,
  ),
];

export const mapMutants = [...ofChanges, ...ofWatches, ...ofBacklogs, ...ofExpiry, ...ofLargeMaps, ...ofRestores];
