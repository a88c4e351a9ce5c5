// Bugs in the read cache of replicas.
import { mutantsOf } from './mutants-of.mjs';

const coordination = 'packages/coordination/src';
const feed = 'packages/paxakos/src/replica/cache/feed-client.ts';
const cache = `${coordination}/maps/cache/read-cache.ts`;
const tracker = `${coordination}/maps/cache/key-tracker.ts`;
const quick = ['paxakos', 'read-cache'];
const real = ['paxakos', 'faults/read-cache'];
const ofCommands = ['cli', 'faults/cached-reads'];
const events = "['install', 'eject', 'outdated', 'failure']";

export const cacheMutants = [
  ...mutantsOf(
    cache,
    [
      ['H125 a hit does not read the feed', 'this.#follow()?.catchUp() !== true', 'this.#follow() === undefined'],
      [
        'H125 an item counts invalidations only from its answer on',
        '        askedAt,\n',
        '        askedAt: this.#count,\n',
      ],
      ['H125 a stale read fills the cache for linearizable ones', ' || (isLinearizable && !item.isLinearizable)', ''],
      ['H125 an untracked answer is cached', "if (tracking === 'none') return answer;", ''],
      ['H125 items outlive an invalidation of all keys', 'item.askedAt < this.#clearedAt || ', ''],
      ['H125 items outlive their feed', '    this.#items = new CachedItems();\n    this.#clear();\n', ''],
      ['H125 a feed that is full of short invalidations goes unnoticed', '++backlog === backlogMax', '++backlog < 0'],
      ['H125 a feed that is full of long invalidations goes unnoticed', 'bytes.length >= backlogBytesMax || ', ''],
    ],
    quick,
  ),
  ...mutantsOf(
    cache,
    [
      [
        'H125 a blocked reader does not read the feed',
        'this.#follow()?.catchUp() !== true',
        'this.#follow() === undefined',
        'each kind of change',
      ],
      ['H125 getMany takes a miss for a hit', "found?.includes('miss')", 'false', 'a repeated read'],
    ],
    real,
  ),
  ...mutantsOf(
    tracker,
    [
      ['H125 a snapshot invalidates nothing', events, "['eject', 'outdated', 'failure']"],
      ['H125 the loss of the state invalidates nothing', events, "['install', 'outdated', 'failure']"],
      ['H125 a stop invalidates nothing', '      this.#invalidateAll();\n      this.#feeds', '      this.#feeds'],
      [
        'H125 a member tracks a feed that has lost an invalidation',
        'endMark]))) this.#remove(feedId);',
        'endMark])));',
      ],
      ['H125 a member with a bus tracks linearizable reads', ' || (isLinearizable && !this.isIsolated)', ''],
      ['H125 the append of a decoration resolves before its invalidation', 'this.#feeds.size > 0', 'false'],
    ],
    quick,
  ),
  ...mutantsOf(
    `${coordination}/state/combined/combined-state.ts`,
    [
      [
        'H125 an invalidation is sent after its entry is reported',
        'this.maps.observer?.onEntryEnd();',
        'queueMicrotask(() => this.maps.observer?.onEntryEnd());',
      ],
    ],
    quick,
  ),
  ...mutantsOf(
    `${coordination}/state/table/map-table.ts`,
    [
      [
        'H125 a deletion invalidates nothing',
        'this.observer?.onChange(operation);',
        'if (value !== undefined) this.observer?.onChange(operation);',
        'each kind of change',
      ],
    ],
    real,
  ),
  ...mutantsOf(
    `${coordination}/maps/member/serve-keys.ts`,
    [['H125 a member with authorize tracks keys', 'isRestricted ? undefined :', 'false ? undefined :']],
    real,
  ),
  ...mutantsOf(
    `${coordination}/maps/cache/cached-items.ts`,
    [
      ['H125 a hit takes the item of another map', '!this.#hasText(at, map) || ', ''],
      ['H125 a hit takes the item of another key', ' || !this.#hasText(at + map.length, key)', ''],
      ['H125 a hit takes the item of a longer key', ' || this.#field(item, keyLength) !== key.length', ''],
    ],
    ['coordination', 'cached-items'],
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/cache/feed-server.ts',
    [['H125 a member with a bus counts as isolated', '!this.#hasBus', 'true', 'has grown']],
    real,
  ),
  ...mutantsOf(
    feed,
    [
      [
        'H125 the feed of a dead host counts as open',
        'if (length === 0) return false;',
        'if (length === 0) return true;',
        'a kill',
      ],
      ['H125 a hit does not check the claim', 'this.#drain() && this.#hasClaim()', 'this.#drain()', 'a kill'],
      [
        'H125 any file with its name counts as the claim',
        'return ino === this.#claim?.ino',
        'return true || ino',
        'a kill',
      ],
    ],
    real,
  ),
  ...mutantsOf(feed, [['H125 a hit ignores a touched claim', ' && ctimeMs === this.#claim.ctimeMs', '']], ofCommands),
  ...mutantsOf(
    'packages/cli/src/stopped/stopped-member.ts',
    [['H125 a reading command does not touch the claim', 'await touchClaims(directory);', ';']],
    ofCommands,
  ),
];
