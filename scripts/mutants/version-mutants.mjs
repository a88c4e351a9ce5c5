// Bugs that let a new version or a new field change an outcome. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const versions = ['paxakos', 'versions'];
const fields = ['paxakos', 'new-fields'];
const of = (file, tests, changes) =>
  mutantsOf(
    `packages/${file.replace('/', '/src/')}.ts`,
    changes.map(([title, ...rest]) => [`H109 ${title}`, ...rest]),
    tests,
  );

export const versionMutants = [
  ...of('coordination/application-state/versions/version-switch', versions, [
    ['a switch ignores an older standby', 'memberVersion', 'coordination'],
    [
      'a switch does not keep the log still',
      'await this.#route?.holding(() => this.#switch(state, from, to))',
      'await (this.#route && this.#switch(state, from, to))',
    ],
    ['the leader proposes a switch without a last trial', ' && this.#trial.run(state)', ''],
    ['a follower makes no last trial', 'if (minRound > 0)', 'if (minRound < 0)'],
    ['a switch ignores a late objection', '(state, answers).length > 0', '(state, answers).length < 0'],
    ['an entry of a removed schema passes the switch', '...from.checks.keys(), ', ''],
    [
      'no snapshot follows a switch',
      'await (await this.#host.openSnapshot(',
      'if (last.round < 0) await (await this.#host.openSnapshot(',
    ],
    ['previous can be deleted while a member is silent', 'report?.stored ?? 0', 'report?.stored ?? newest'],
    ['the first call does not wait for the switch', '#isSettled = false', '#isSettled = true'],
  ]),
  ...of(
    'coordination/application-state/versions/version-switch',
    ['paxakos', 'switch-round'],
    [['a switch may get a later round than its trial', 'to: node.round + 1 }', 'to: node.round + 99 }']],
  ),
  ...of('coordination/application-state/versions/version-status', versions, [
    ['a switch ignores a member that is down', "return 'does not answer'", 'return undefined'],
    ['the members migrate differently', 'if (migratesDifferently(report, own))', 'if (migratesDifferently(own, own))'],
    ['a switch ignores a failed trial of a follower', 'return report.hasFailed', 'return own.hasFailed'],
  ]),
  ...of('coordination/application-state/versions/switch-route', versions, [
    ['an overtaken entry uses its ticket up', '!append.isInDoubt', 'append.isInDoubt'],
  ]),
  ...of('coordination/application-state/versions/version-records', versions, [
    ['a type of a former version is needed for ever', 'await usedTypes.delete(type)', 'void usedTypes'],
  ]),
  ...of('coordination/application-state/versions/newest-reads', versions, [
    ['a read gets the state of a former version', 'fn(newest(state),', 'fn(state ?? newest(state),'],
  ]),
  ...of('coordination/state/combined/versioned-state', versions, [
    ['a handler gets an entry of a former schema', 'if (this.skips(entry))', "if (entry.id === '')"],
    [
      'a switch uses the copy of an earlier state',
      'this.#isFresh = false;\n    this.#successors = undefined;',
      'this.#isFresh = false;',
    ],
    ['a later version thaws a state without its previous', 'version === wanted', 'version >= wanted'],
  ]),
  ...of(
    'coordination/state/combined/versioned-state',
    ['paxakos', 'faults/edited-migration'],
    [['an edited migrate replays its switch unnoticed', '(this.current)?.result', '(this.current)?.argument']],
  ),
  ...of('coordination/state/combined/migration', versions, [
    ['migrate gets the live state', 'codec.decode(former.slice())', 'state.freeze()'],
    ['a switch loses what thaw ignores', 'if (!isTrial) return next;', 'if (given.length > 0) return next;'],
  ]),
  ...of('coordination/state/combined/version-marks', versions, [
    ['a state opens although previous is deleted too early', 'version <= state.inForce', 'version < state.inForce'],
    ['a state is migrated to the version that it has', 'version >= next.version', 'version > next.version'],
  ]),
  ...of('core/node/snapshots/snapshots', versions, [
    ['a new member replays the entries of a former version', '? 2 : 0', '? 1 : 0'],
  ]),
  ...of('core/formats/snapshot', versions, [
    ['older code thaws a switched state', '=== true ? 2 : 1', '=== true ? 1 : 1'],
  ]),
  ...of('paxakos/member/with-member', versions, [
    ['authorize does not follow the switch', 'version === inForce', 'version <= (inForce ?? 0)'],
  ]),
  ...of('coordination/application-state/checked-appends', versions, [
    ['a skipped entry is acknowledged', 'if (!isSkipped(outcome))', 'if (!isSkipped([outcome]))'],
    ['the former schema drops a field of the next version', '?? byNewest()', '?? dropped'],
  ]),
  ...of('coordination/application-state/checked-appends', fields, [
    ['an old host drops a field of its client', 'description.version < inForce', 'description.version <= inForce'],
  ]),
  ...of('coordination/application-state/fields/dropped-fields', fields, [
    ['a nested field is dropped', 'depthMax = 32', 'depthMax = 0'],
  ]),
  ...of('coordination/application-state/fields/peer-fields', fields, [
    ['a new field reaches an old member', 'all.length === 1', 'all.length >= 1'],
    [
      'a new field passes while an old member is down',
      '{ dropped: remembered }',
      '{ dropped: remembered.slice(0, 0) }',
    ],
    ['a new field reaches a member after its rollback', '    this.#known = new Map();\n', ''],
  ]),
];
