// Rules that keep the pages of errors and events complete.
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

export const referenceRules = [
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
