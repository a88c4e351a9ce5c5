import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { apiNameOf, pageUrlOf, playgroundUrl } from './addresses.ts';
import type { Repository } from './repository.ts';

type Item = DefaultTheme.SidebarItem;

const index = 'docs/README.md';

const titles: Readonly<Record<string, string>> = { 'README.md': 'Introduction', [index]: 'All guides' };

/** These pages form folded lists, whatever the index says. */
const lists = {
  decisions: /^docs\/decisions\/\d/,
  decorations: /^packages\/decorations\//,
  packages: /^packages\/(?!decorations\/)/,
};

function itemOf({ root }: Repository, page: string): Item {
  const [, title = page] = /^# +(.+)$/m.exec(readFileSync(join(root, page), 'utf8')) ?? [];
  // VitePress reads this text as HTML.
  const text = title.replaceAll('`', '').replace(/[&<]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return { text: titles[page] ?? text, link: pageUrlOf(page) };
}

/** Returns the pages to which each section of the index links, by its heading. A page belongs to the first such section. */
function partsOf({ pages, root }: Repository): Map<string, string[]> {
  const placed = new Set(pages.filter((page) => Object.values(lists).some((list) => list.test(page))));
  const [, ...sections] = readFileSync(join(root, index), 'utf8').split(/^## /m);
  return new Map(
    sections.map((section) => {
      const linked = [...section.matchAll(/\]\(([^)#\s]+)/g)]
        .map(([, link = '']) => posix.join('docs', link, link.endsWith('.md') ? '' : 'README.md'))
        .filter((page) => pages.includes(page) && !placed.has(page) && placed.add(page));
      return [section.slice(0, section.indexOf('\n')), linked];
    }),
  );
}

/** Derives the menu and the sidebar from the index of the manual, and from the pages that exist. */
export function navigationOf(repository: Repository): Pick<DefaultTheme.Config, 'nav' | 'sidebar'> {
  const { packages, pages } = repository;
  const parts = partsOf(repository);
  const itemsOf = (chosen: readonly string[]): Item[] => chosen.map((page) => itemOf(repository, page));
  const folded = (text: string, items: Item[]): Item => ({ text, items, collapsed: true });
  const listOf = (name: keyof typeof lists): Item[] => itemsOf(pages.filter((page) => lists[name].test(page)));
  const mainFirst = (items: Item[]): Item[] =>
    items.toSorted((a, b) => Number(b.text === 'paxakos') - Number(a.text === 'paxakos'));
  const api = packages
    .flatMap((each) => [...each.entryPoints.keys()].map(apiNameOf))
    .toSorted()
    .map((text) => ({ text, link: `/api/${text}.html` }));
  const further: Readonly<Record<string, Item[]>> = {
    Reference: [
      folded('Each package', mainFirst(listOf('packages'))),
      folded('Each decoration', listOf('decorations')),
      { ...folded('API', mainFirst(api)), link: '/api/' },
    ],
    Internals: [folded('Each decision', listOf('decisions'))],
  };
  const first = Object.keys(titles);
  const placed = [...first, ...[...parts.values()].flat()];
  const others = pages.filter(
    (page) => !placed.includes(page) && !Object.values(lists).some((list) => list.test(page)),
  );
  return {
    nav: [
      { text: 'Tutorial', link: pageUrlOf('docs/tutorial.md') },
      { text: 'Guides', link: pageUrlOf(index) },
      { text: 'Reference', link: pageUrlOf('docs/reference/replica.md') },
      { text: 'API', link: '/api/paxakos.html' },
      // With a target, the router leaves the link to the browser.
      { text: 'Playground', link: playgroundUrl, target: '_self' },
    ],
    sidebar: [
      { items: itemsOf(first) },
      ...[...parts].map(([text, linked], at) => ({
        text,
        items: [...itemsOf(linked), ...(further[text] ?? [])],
        collapsed: at > 1,
      })),
      folded('Project', itemsOf(others)),
    ],
  };
}
