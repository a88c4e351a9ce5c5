import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { apiNameOf, pageUrlOf, playgroundUrl } from './addresses.ts';
import type { Repository } from './repository.ts';

type Item = DefaultTheme.SidebarItem;

const index = 'docs/README.md';

const titles: Readonly<Record<string, string>> = { 'README.md': 'Introduction', [index]: 'All guides' };

/** A page belongs to the first group that matches its path. The last pattern matches all, so no page is left out. */
const groups = {
  start: /^(README|docs\/tutorial|examples\/README)\.md$/,
  guides: /^docs\/(guides\/|(README|troubleshooting)\.md$)/,
  decisions: /^docs\/decisions\//,
  reference: /^docs\/(compatibility|errors|events|packages)\.md$/,
  concepts: /^docs\//,
  decorations: /^packages\/decorations\//,
  packages: /^packages\//,
  project: /^/,
};

function itemOf({ root }: Repository, page: string): Item {
  const [, title = page] = /^# +(.+)$/m.exec(readFileSync(join(root, page), 'utf8')) ?? [];
  // VitePress reads this text as HTML.
  const text = title.replaceAll('`', '').replace(/[&<]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return { text: titles[page] ?? text, link: pageUrlOf(page) };
}

/** Returns the pages in the order in which the index of the manual links to them. The others follow by path. */
function inOrder({ pages, root }: Repository): string[] {
  const text = existsSync(join(root, index)) ? readFileSync(join(root, index), 'utf8') : '';
  const linked = [...text.matchAll(/\]\(([^)#\s]+)\)/g)].map(([, link = '']) => posix.join('docs', link));
  const isGuide = (page: string): boolean => page.startsWith('docs/guides/');
  const first = [
    'README.md',
    'docs/tutorial.md',
    index,
    'packages/paxakos/README.md',
    ...linked.filter(isGuide),
    ...linked,
  ];
  return [...new Set([...first.filter((page) => pages.includes(page) && !groups.decisions.test(page)), ...pages])];
}

/** Derives the menu and the sidebar from the pages that exist. */
export function navigationOf(repository: Repository): Pick<DefaultTheme.Config, 'nav' | 'sidebar'> {
  const pages = inOrder(repository);
  const itemsOf = (group: keyof typeof groups): Item[] =>
    pages
      .filter((page) => Object.values(groups).find((pattern) => pattern.test(page)) === groups[group])
      .map((page) => itemOf(repository, page));
  const folded = (text: string, items: Item[]): Item => ({ text, items, collapsed: true });
  const entryPoints = repository.packages.flatMap((each) => [...each.entryPoints.keys()]);
  const api = entryPoints
    .map(apiNameOf)
    .toSorted()
    .map((text) => ({ text, link: `/api/${text}.html` }));
  const parts = {
    Tutorial: itemsOf('start'),
    Guides: itemsOf('guides'),
    Concepts: [...itemsOf('concepts'), folded('Decisions', itemsOf('decisions'))],
    Reference: [
      ...itemsOf('reference'),
      folded('Each package', itemsOf('packages')),
      folded('Each decoration', itemsOf('decorations')),
      { ...folded('API', api), link: '/api/' },
    ],
  };
  const entranceOf = (items: readonly Item[]): string =>
    (items.find(({ link }) => link !== '/') ?? items[0])?.link ?? '/';
  return {
    nav: [
      ...Object.entries(parts).map(([text, items]) => ({ text, link: entranceOf(items) })),
      // With a target, the router leaves the link to the browser.
      { text: 'Playground', link: playgroundUrl, target: '_self' },
    ],
    sidebar: [
      ...Object.entries(parts).map(([text, items]) => ({ text, items, collapsed: text !== 'Tutorial' })),
      folded('Project', itemsOf('project')),
    ],
  };
}
