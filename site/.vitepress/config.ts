import { join } from 'node:path';
import { slugOf } from '@paxakos/scripts/tidy/links.mjs';
import { defineConfig } from 'vitepress';
import { renderLikeGitHub } from '../src/github-markdown.ts';
import { navigationOf } from '../src/navigation.ts';
import { readRepository } from '../src/repository.ts';
import { indexOptions } from '../src/search-index.ts';
import { restaging, stage } from '../src/staging.ts';

const base = `${process.env.PAXAKOS_SITE_BASE ?? ''}/`.replace(/\/+$/, '/');
const logo = 'playground/src/page/logo.svg';
const repository = readRepository();
const srcDir = join(repository.root, 'site/build/pages');

await stage(repository, srcDir);

export default defineConfig({
  title: 'paxakos',
  description: 'Distributed locks, leader election and replicated state for Node.js, with Multi-Paxos',
  base,
  srcDir,
  outDir: 'dist',
  cacheDir: 'build/cache',
  // Otherwise, each page contains the list of all pages.
  metaChunk: true,
  // The test checks the links of the built pages, with their anchors.
  ignoreDeadLinks: true,
  head: [['link', { rel: 'icon', href: base + logo }]],
  // Beside an outline, the first program would be too wide.
  transformPageData({ frontmatter, relativePath }) {
    if (relativePath === 'index.md') frontmatter.aside = false;
  },
  markdown: {
    anchor: { slugify: slugOf },
    attrs: { disable: true },
    config: (markdown) => renderLikeGitHub(markdown, repository, base),
  },
  themeConfig: {
    ...navigationOf(repository),
    logo: `/${logo}`,
    outline: [2, 3],
    search: { provider: 'local', options: indexOptions },
    ...(repository.url && { socialLinks: [{ icon: 'github', link: repository.url }] }),
  },
  vite: {
    plugins: [restaging(repository, srcDir)],
    build: { chunkSizeWarningLimit: 2_000 },
    // The stemmer is CommonJS, which the development server must convert.
    optimizeDeps: { include: ['porter2'] },
  },
});
