// Fills the index of the search while the site is built.
import type { DefaultTheme, MarkdownEnv, MarkdownRenderer } from 'vitepress';
import { miniSearch } from './search.ts';
import { nameTermsOf, wordsOf } from './search-terms.ts';

/** A word counts this often in a heading, or in a task that links to the section. In the text, it counts once. */
const headingWeight = 5;
/** A word counts this often in the headings above the section. */
const parentWeight = 2;

/** Of the API, the search knows only the exported names. All its text would make the index too large to load. */
function renderForSearch(text: string, env: MarkdownEnv, markdown: Pick<MarkdownRenderer, 'render'>): string {
  const searched = env.relativePath.startsWith('api/') ? (text.match(/^#{1,3} .+$/gm) ?? []).join('\n\n') : text;
  return markdown.render(searched, { ...env, isForSearch: true });
}

const withoutTags = (html: string): string => html.replace(/<[^>]*>/g, '');

/** Returns the words of some HTML. A name such as `ttlMs` also counts as its parts. */
function tokensOf(html: string, weight = 1): string[] {
  const words = wordsOf(withoutTags(html).replace(/&\w+;/g, ' ')).flatMap((word) => {
    const parts = word.split(/(?<=[a-z])(?=[A-Z])/);
    return parts.length > 1 ? [word, ...parts] : word;
  });
  return Array.from({ length: weight }, () => words).flat();
}

/** A section defines the code in its heading, and the code in the first column of its tables. Each heading of the API is a name. */
function definitionsOf(heading: string, body: string, isApi: boolean): string[] {
  const cells = body.match(/<tr>\s*<td[^>]*>(<a [^>]*>)?<code>.*/g) ?? [];
  const codeOf = (html: string): string[] => html.match(/(?<=<code>)[\w.-]+(?=[(:<]| [A-Z\d])/g) ?? [];
  const inHeading = isApi ? wordsOf(heading).slice(0, 1) : codeOf(heading);
  return [...new Set([...inHeading, ...cells.flatMap(codeOf)].flatMap(nameTermsOf))];
}

/**
 * Gives each section one list of tokens, in which important words are repeated (BM25F). With a field for headings, a word that is common in
 * the manual would count as rare, because few headings have it.
 */
function* sectionsOf(path: string, html: string): Generator<{ anchor: string; titles: string[]; text: string }> {
  const taskLinks = [...(/<p>Tasks: .*?<\/p>/s.exec(html)?.[0] ?? '').matchAll(/<a href="#(.*?)">(.*?)<\/a>/g)];
  const sections = html.matchAll(/<h(\d) id="(.*?)".*?>(.*?)<a class="header-anchor".*?<\/h\1>(.*?)(?=<h\d id=|$)/gs);
  const headings: string[] = [];
  for (const [, level, anchor = '', heading = '', body = ''] of sections) {
    headings.length = Number(level) - 1;
    const tasks = taskLinks.filter(([, target]) => target === anchor).map(([, , task]) => task);
    const tokens = [
      ...definitionsOf(heading, body, path.includes('/pages/api/')),
      ...tokensOf(heading, headingWeight),
      ...tokensOf(tasks.join(' '), headingWeight),
      ...tokensOf(headings.join(' '), parentWeight),
      ...tokensOf(body),
    ];
    headings.push(withoutTags(heading).trim());
    yield { anchor, titles: headings.filter(Boolean), text: tokens.join(' ') };
  }
}

export const indexOptions: DefaultTheme.LocalSearchOptions = {
  _render: renderForSearch,
  miniSearch: {
    _splitIntoSections: sectionsOf,
    options: { ...miniSearch.options, tokenize: (text) => text.split(' ') },
  },
};
