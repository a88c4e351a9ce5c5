// Rules that keep the reference complete.
import { declarationsIn } from './declarations.mjs';
import { slugOf } from './links.mjs';
import { isSource } from './rule.mjs';

/** Creates the rule that `page` contains, in backticks, each name that `pattern` finds in the files that `where` selects. */
function listingRule({ title, page, where, pattern, example: [path, text, name] }) {
  return {
    title,
    check: (files) =>
      [...files]
        .filter(([each]) => where(each))
        .flatMap(([, source]) => [...source.matchAll(pattern)].map(([, found]) => found))
        .filter((found) => !files.get(page)?.includes(`\`${found}\``))
        .map((found) => `${page}: add a row for ${found}`),
    bad: [[path, text]],
    good: [
      [
        [path, text],
        [page, `| \`${name}\` |`],
      ],
    ],
  };
}

const eventFiles = ['packages/core/src/contracts/event.ts', 'packages/link/src/connection/client-events.ts'];

/** For each page, the APIs that it describes, as the prefix of their headings, their package and their type. `''` stands for a function. */
const apis = {
  replica: [
    ['replica', 'paxakos', 'Replica'],
    ['', 'paxakos', 'startReplica'],
    ['', 'paxakos', 'clusterFromEnvironment'],
  ],
  maps: [
    ['map', 'coordination', 'ClusterMap'],
    ['maps', 'coordination', 'MapLimitCalls'],
  ],
  transactions: [
    ['maps', 'coordination', 'MapTransactions'],
    ['tx', 'coordination', 'TransactionMap'],
    [undefined, 'coordination', 'JobPlanner'],
  ],
  jobs: [['schedules', 'schedules', 'JobCalls']],
  schedules: [['schedules', 'schedules', 'Schedules']],
  locks: [['locks', 'coordination', 'Locks']],
  elections: [['elections', 'coordination', 'Elections']],
  presence: [['presence', 'coordination', 'Presence']],
  state: [
    ['replica', 'coordination', 'QueryCalls'],
    ['', 'paxakos', 'defineMember'],
  ],
  stores: ['sessionStore', 'rateLimitStore', 'keyvStore'].map((name) => ['', 'stores', name]),
};
/** These properties of a replica have pages of their own. */
const ownPages = /^replica\.(maps|schedules|locks|elections|presence)$/;

/** Returns the sections of all pages of the reference. */
function sectionsIn(files) {
  return [...files]
    .filter(([path]) => path.startsWith('docs/reference/'))
    .flatMap(([, text]) => text.split(/^## /m).slice(1))
    .map((text) => ({ heading: text.slice(0, text.indexOf('\n')), text }));
}

function* problemsOfCall(sections, call, options) {
  const section = sections.find(({ heading }) => heading.includes(`\`${call}(`) || heading.includes(`\`${call}\``));
  if (section === undefined) return yield `add a heading for ${call}`;
  if (!section.text.includes('```js')) yield `add an example to ${call}`;
  // A call without a table may link to the one whose options it shares.
  const isLinked = ({ heading }) =>
    !section.text.includes('| option |') && section.text.includes(`(#${slugOf(heading)})`);
  const text = [section, ...sections.filter(isLinked)].map((each) => each.text).join('\n');
  const rows = text.match(/^\|[^|]+\|/gm)?.join() ?? '';
  for (const option of new Set(options))
    if (!(option === 'signal' && !text.includes('| option |') ? text : rows).includes(`\`${option}\``))
      yield `add a row for the option ${option} of ${call}`;
}

function callProblems(files) {
  const [sections, { membersOf, optionsOf, functionsOf }] = [sectionsIn(files), declarationsIn(files)];
  return Object.entries(apis).flatMap(([page, all]) =>
    all.flatMap(([prefix, owner, type]) => {
      const folder = `packages/${owner}`;
      const members =
        prefix === '' ? functionsOf(folder, type).map((each) => ({ ...each, name: type })) : membersOf(folder, type);
      if (members.length === 0 && files.has(`${folder}/package.json`)) return [`${folder} declares no ${type}`];
      return [...new Set(members.map(({ name }) => name))].flatMap((name) => {
        const call = prefix ? `${prefix}.${name}` : name;
        const options = members.filter((each) => each.name === name).flatMap(optionsOf);
        const problems = ownPages.test(call)
          ? []
          : problemsOfCall(
              sections,
              call,
              options.map((option) => option.name),
            );
        return [...problems].map((problem) => `docs/reference/${page}.md: ${problem}`);
      });
    }),
  );
}

const declared = [
  'packages/coordination/src/a.ts',
  `interface Base { signal?: AbortSignal; limit?: number; hidden?: true }
export interface Presence { list(group: string, options?: Omit<Base, 'hidden'>): void }`,
];
const described = (text) => [declared, ['docs/reference/presence.md', text]];
const section = '## `presence.list(group)`\n```js\n```\n| option |\n| `limit` |\n| `signal` |\n';

export const referenceRules = [
  {
    title: 'docs/reference has a heading and an example for each call of a replica, and a row for each option',
    check: callProblems,
    bad: ['presence.list', '```js', '`limit`', '`signal`'].map((part) => described(section.replace(part, ''))),
    good: [described(section)],
  },
  listingRule({
    title: 'docs/errors.md lists each error code',
    page: 'docs/errors.md',
    where: isSource,
    // A code is a member of a union, or a key of `ErrorsByCode` or `PaxakosPluginErrors`.
    pattern: /(?: \| '|'(?=\w+' \| )|^ +(?=\w+: \w+;$))(PAXAKOS_\w+)/gm,
    example: ['packages/a/src/a.ts', '  PAXAKOS_QUOTA: QuotaError;', 'PAXAKOS_QUOTA'],
  }),
  listingRule({
    title: 'docs/events.md lists each event of nodes and clients',
    page: 'docs/events.md',
    where: (path) => eventFiles.includes(path),
    pattern: /readonly type: '(\w+)'/g,
    example: [eventFiles[0], "  | { readonly type: 'init' }", 'init'],
  }),
];
