import { cpSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { mustRun } from '@paxakos/scripts/bootstrap.mjs';
import type { Plugin } from 'vitepress';
import { isImage, stagedPathOf } from './addresses.ts';
import { writeApiPages } from './api-pages.ts';
import type { Repository } from './repository.ts';

function copyPage({ root }: Repository, page: string, folder: string): void {
  cpSync(join(root, page), join(folder, stagedPathOf(page)));
}

/** Fills the folder that VitePress reads: with the pages, the pages of the API, the images, and the built playground. */
export async function stage(repository: Repository, folder: string): Promise<void> {
  const { files, pages, root } = repository;
  rmSync(folder, { recursive: true, force: true });
  for (const page of pages) copyPage(repository, page, folder);
  for (const file of files) if (isImage(file)) cpSync(join(root, file), join(folder, 'public', file));
  const bundle = ['node_modules/vite/bin/vite.js', 'build', '--logLevel=error', '--emptyOutDir', '--outDir'];
  process.env.PAXAKOS_MANUAL_URL = '../docs/';
  mustRun(process.execPath, [...bundle, join(folder, 'public/play')], join(root, 'playground'));
  await writeApiPages(repository, join(folder, 'api'));
}

/** Lets the development server show each edit of a page. */
export const restaging = (repository: Repository, folder: string): Plugin => ({
  name: 'restaging',
  configureServer({ watcher }) {
    watcher.add(repository.pages.map((page) => join(repository.root, page))).on('change', (path) => {
      const page = relative(repository.root, path);
      if (repository.pages.includes(page)) copyPage(repository, page, folder);
    });
  },
});
