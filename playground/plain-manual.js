// Without the site, the link "Manual" leads to plain pages, which this plugin makes from the Markdown files. The site would take a minute.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from '@paxakos/scripts/bootstrap.mjs';
import { repositoryPaths } from '@paxakos/scripts/tidy/files.mjs';
import { slugOf } from '@paxakos/scripts/tidy/links.mjs';
import markdownIt from 'markdown-it';

const folder = 'manual';
export const plainManualUrl = `${folder}/docs/README.html`;

const style = `
:root { color-scheme: light dark; }
body { max-width: 1000px; margin: 0 auto; padding: 8px 20px 40px; font: 16px/1.6 system-ui, sans-serif; }
code { font-size: 14px; }
img { max-width: 100%; }
pre { padding: 12px; border-radius: 8px; background: #8882; overflow-x: auto; }
table { display: block; border-collapse: collapse; overflow-x: auto; }
th, td { padding: 6px 12px; border: 1px solid #8885; text-align: left; }`;

const isPage = (path) => path.endsWith('.md') && !/^(\.|docs\/api\/|tests\/releases\/)|CHANGELOG/.test(path);
const isImage = (path) => /^docs\/.*\.(png|svg)$/.test(path);
const builtPathOf = (path) => path.replace(/\.md$/, '.html');

/** Returns the page as HTML. A link to anything but a page, such as a source file, becomes text. */
function htmlOf(page, paths) {
  const markdown = markdownIt({ html: true });
  const { rules } = markdown.renderer;
  rules.heading_open = (tokens, at) => `<${tokens[at].tag} id="${slugOf(tokens[at + 1].content)}">`;
  rules.link_open = (tokens, at) => {
    const link = tokens[at].attrGet('href');
    const [file, anchor = ''] = link.split(/(?=#)/);
    const isPageAt = (path) => paths.includes(posix.join(posix.dirname(page), path));
    const target = [file, `${file}/README.md`].find(isPageAt);
    const href = /^(https?:|#)/.test(link) ? link : target && builtPathOf(target) + anchor;
    return href === undefined ? '<a>' : `<a href="${markdown.utils.escapeHtml(href)}">`;
  };
  const head =
    '<meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">';
  const body = markdown.render(readFileSync(join(root, page), 'utf8'));
  return `<!doctype html><html lang="en">${head}<title>paxakos</title><style>${style}</style><body>${body}`;
}

const manualPaths = () => repositoryPaths(root).filter((path) => isPage(path) || isImage(path));
const contentOf = (path, paths) => (isPage(path) ? htmlOf(path, paths) : readFileSync(join(root, path)));
const types = { md: 'text/html', png: 'image/png', svg: 'image/svg+xml' };

export const plainManual = {
  name: 'plain-manual',
  configureServer({ middlewares }) {
    middlewares.use(`/${folder}`, (request, response, next) => {
      const paths = manualPaths();
      const path = paths.find((each) => `/${builtPathOf(each)}` === request.url);
      if (path === undefined) return next();
      response.writeHead(200, { 'content-type': types[posix.extname(path).slice(1)] }).end(contentOf(path, paths));
    });
  },
  generateBundle() {
    const paths = manualPaths();
    for (const path of paths)
      this.emitFile({ type: 'asset', fileName: `${folder}/${builtPathOf(path)}`, source: contentOf(path, paths) });
  },
};
