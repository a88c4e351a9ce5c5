// Rules about the links between documents.
import { posix } from 'node:path';
import { withoutCode, withoutFences } from './markdown.mjs';

const isMarkdown = (path) => path.endsWith('.md');
const lineOf = (text, offset) => text.slice(0, offset).split('\n').length;

/** Returns the anchor that GitHub creates for a heading. `P5 A "mandate" needs …` becomes `p5-a-mandate-needs-`. */
export const slugOf = (heading) =>
  heading
    .replace(/\]\([^)]*\)/g, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .trim()
    .replaceAll(' ', '-');

/** Returns the anchors in a Markdown text, from its headings and from `<a id="…">`. */
function anchorsOf(text) {
  const anchors = new Set([...text.matchAll(/<a id="([^"]+)">/g)].map(([, id]) => id));
  const times = new Map();
  for (const [, heading] of withoutFences(text).matchAll(/^#{1,6} +(.+)$/gm)) {
    const slug = slugOf(heading);
    const count = times.get(slug) ?? 0;
    times.set(slug, count + 1);
    anchors.add(count === 0 ? slug : `${slug}-${count}`);
  }
  return anchors;
}

function* brokenLinks(files, path, text) {
  for (const { 1: inline, 2: reference, index } of withoutCode(text).matchAll(/\]\(([^)\s]+)|^\[[^\]]+\]: +(\S+)/gm)) {
    const link = inline ?? reference;
    if (/^([a-z][a-z+.-]*:|\/\/)/i.test(link)) continue;
    const [file, anchor] = link.split('#');
    const target = file === '' ? path : posix.join(posix.dirname(path), file).replace(/\/$/, '');
    const exists = files.has(target) || [...files.keys()].some((each) => each.startsWith(`${target}/`));
    if (!exists) yield `${path}:${lineOf(text, index)}: ${target} does not exist`;
    else if (anchor !== undefined && !anchorsOf(files.get(target) ?? '').has(anchor))
      yield `${path}:${lineOf(text, index)}: ${target} has no anchor #${anchor}`;
  }
}

/** Returns a problem for each reference such as `[`a.ts`]` for which the document does not define an address. */
function* undefinedReferences(path, text) {
  const plain = withoutFences(text);
  for (const { 0: reference, index } of plain.matchAll(/\[`[^`\]]+`\](?![(:[])/g))
    if (!plain.includes(`\n${reference}: `)) yield `${path}:${lineOf(text, index)}: ${reference} has no address`;
}

const markdownRule = ({ check, ...rule }) => ({
  ...rule,
  check: (files) => [...files].flatMap(([path, text]) => (isMarkdown(path) ? [...check(files, path, text)] : [])),
});

/** Returns a problem for each page that a message or a comment names in vain, by its path or as `the guide "Title"`. */
function missingPages(files) {
  const titles = [...files]
    .filter(([path]) => path.startsWith('docs/guides/'))
    .map(([, text]) => text.split('\n', 1)[0].toLowerCase());
  const hasTitle = (name) => titles.some((title) => title.includes(name.toLowerCase()));
  const resolves = (link, home) => {
    const [path, anchor] = link.split('#');
    // A package can have a folder `docs` of its own.
    const page = files.get(path) ?? files.get(`${home}/${path}`);
    return page !== undefined && (anchor === undefined || anchorsOf(page).has(anchor));
  };
  return [...files].flatMap(([path, text]) => {
    const [, home] = /^(packages\/.+?)\/(src|bin|monitoring)\//.exec(path) ?? [];
    if (home === undefined) return [];
    const links = text.match(/\bdocs\/[\w/-]+\.md(#[\w-]+)?/g) ?? [];
    const names = text.match(/(?<=the guide ")[^"]+/g) ?? [];
    const missing = [...links.filter((link) => !resolves(link, home)), ...names.filter((name) => !hasTitle(name))];
    return missing.map((each) => `${path}: the manual has no ${each}`);
  });
}

const guide = ['docs/guides/a.md', '# Recover from lost disks\n\n## A step'];
const glossary = 'docs/glossary.md';
const term = [glossary, '- <a id="round"></a>**round**: a place in the log.'];
const unknown = '#slot';

export const linkRules = [
  markdownRule({
    title: 'each relative link in a Markdown file resolves, including its #anchor',
    check: brokenLinks,
    bad: [
      ['README.md', 'See [b](docs/b.md).'],
      ['README.md', '[b]: docs/b.md'],
      ['docs/a.md', '# One\n\n```sh\n# Two\n```\n\nSee [two](#two).'],
      [term, ['README.md', `A [slot](docs/glossary.md${unknown}).`]],
    ],
    good: [
      [
        term,
        [
          'docs/a.md',
          '# `One` and two\n\n[a](#one-and-two) [b](../docs) [c](glossary.md#round) [d](https://a.example/b.md)',
        ],
      ],
      ['docs/a.md', '## A\n## A\n\n[second](#a-1) `[b](b.md)`'],
    ],
  }),
  markdownRule({
    title: 'each reference link to a source file, such as [`a.ts`], has an address in the same document',
    check: (_files, path, text) => undefinedReferences(path, text),
    bad: [['README.md', 'See [`a.ts`].']],
    good: [
      [
        ['README.md', 'See [`a.ts`].\n\n[`a.ts`]: a.ts'],
        ['a.ts', ''],
      ],
    ],
  }),
  {
    title: 'each link to the glossary, including links in code, has an existing anchor',
    check(files) {
      const anchors = anchorsOf(files.get(glossary) ?? '');
      const links = (text) => [...text.matchAll(/glossary\.md#([\w-]+)/g)].map(([, anchor]) => anchor);
      return [...files].flatMap(([path, text]) =>
        links(text).flatMap((anchor) => (anchors.has(anchor) ? [] : [`${path}: the glossary has no #${anchor}`])),
      );
    },
    bad: [[term, ['packages/a/src/a.ts', `// See docs/glossary.md${unknown}.`]]],
    good: [[term, ['packages/a/src/a.ts', '// See docs/glossary.md#round.']]],
  },
  {
    title: 'each page, anchor and title of a guide that the source of a package names exists',
    check: missingPages,
    bad: ['docs/absent.md', 'docs/guides/a.md#absent', 'the guide "Absent"'].map((text) => [
      guide,
      ['packages/a/src/a.ts', `// See ${text}.`],
    ]),
    good: [[guide, ['packages/a/src/a.ts', '// See docs/guides/a.md#a-step, or the guide "Recover".']]],
  },
];
