import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';
import { urlOf } from './addresses.ts';
import type { Repository } from './repository.ts';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

const tags =
  'a|b|blockquote|br|code|dd|details|div|dl|dt|em|h[1-6]|hr|i|img|kbd|li|ol|p|picture|pre|source|span|strong|sub|summary|sup|table|tbody|td|th|thead|tr|ul';
/** Matches the bracket of anything else, such as `<T>` or `<script>`. */
const strayBracket = new RegExp(`<(?!!--|/?(?:${tags})[\\s/>])`, 'g');

/** A table with a longer cell is made of sentences, which have no room side by side on a phone. Shorter cells are figures to compare. */
const shortCellMax = 32;

/** Gives each cell of a table of sentences the heading of its column, so that the style sheet can stack the cells of a row. */
function labelCells(tokens: readonly Token[]): void {
  const textOf = (cell: Token | undefined): string => cell?.children?.map(({ content }) => content).join('') ?? '';
  let headings: string[] = [];
  let cells: { readonly token: Token; readonly length: number }[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'table_open') [headings, cells] = [[], []];
    if (token.type === 'th_open') headings.push(textOf(tokens[at + 1]));
    if (token.type === 'td_open') cells.push({ token, length: textOf(tokens[at + 1]).length });
    if (token.type === 'table_close' && cells.some(({ length }) => length > shortCellMax))
      for (const [index, cell] of cells.entries())
        cell.token.attrSet('data-label', headings[index % headings.length] ?? '');
  }
}

/** Makes the Markdown of the repository look on the site as it does on GitHub. */
export function renderLikeGitHub(markdown: MarkdownRenderer, repository: Repository, base: string): void {
  const { escapeHtml } = markdown.utils;
  const { rules } = markdown.renderer;
  const withBase = (url = ''): string => url.replace(/^\/(?!\/)/, base);

  function translateLinks(tokens: readonly Token[], page: string): void {
    const translate = (link: string | null): string | undefined => urlOf(repository, page, link ?? '');
    for (const [at, token] of tokens.entries()) {
      if (token.type === 'inline') translateLinks(token.children ?? [], page);
      if (token.type === 'image') token.attrSet('src', withBase(translate(token.attrGet('src'))));
      if (token.type.startsWith('html_'))
        token.content = token.content.replace(/\b(href|src|srcset)="([^"]*)"/g, (_, name, link) => {
          const url = translate(link);
          return url === undefined ? '' : `${name}="${withBase(url)}"`;
        });
      if (token.type !== 'link_open') continue;
      const url = translate(token.attrGet('href'));
      const close = tokens.slice(at).find(({ type }) => type === 'link_close') as Token;
      // VitePress adds the base to a link.
      if (url !== undefined) token.attrSet('href', url);
      else for (const end of [token, close]) Object.assign(end, { type: 'text', content: '' });
    }
  }

  markdown.core.ruler.push('links', ({ env, tokens }) => translateLinks(tokens, env.relativePath ?? ''));
  markdown.core.ruler.push('cells', ({ tokens }) => labelCells(tokens));
  const renderHtml = (tokens: Token[], at: number): string => tokens[at]?.content.replace(strayBracket, '&lt;') ?? '';
  [rules.html_block, rules.html_inline] = [renderHtml, renderHtml];
  rules.image = (tokens, at) => {
    const image = tokens[at] as Token;
    return `<img src="${escapeHtml(image.attrGet('src') ?? '')}" alt="${escapeHtml(image.content)}">`;
  };

  const { fence } = rules;
  rules.fence = (tokens, at, options, env, renderer) => {
    const { content, info } = tokens[at] as Token;
    // The search renders each page a second time, and needs no colours.
    if (env.isForSearch) return `<pre>${escapeHtml(content)}</pre>\n`;
    if (info.trim() !== 'mermaid') return fence?.(tokens, at, options, env, renderer) ?? '';
    return `<div class="diagram" data-source="${escapeHtml(content)}"><pre>${escapeHtml(content)}</pre></div>\n`;
  };

  // Vue would compile the page as a template, and fail on `{{` or on a tag that is not closed. To Vue, this page is only a string.
  const render = markdown.render.bind(markdown);
  markdown.render = (text, env?: MarkdownEnv & { readonly isForSearch?: true }) => {
    const html = render(text, env);
    return env?.isForSearch ? html : `<div v-html="${escapeHtml(JSON.stringify(html))}"></div>`;
  };
}
