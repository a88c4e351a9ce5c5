// VitePress sends the functions of `miniSearch` to the browser as text. So each of them must contain all that it uses.
import type { DefaultTheme, MarkdownEnv, MarkdownRenderer } from 'vitepress';

/** Of the API, the search knows only the exported names. All its text would make the index too large to load. */
function renderForSearch(text: string, env: MarkdownEnv, markdown: Pick<MarkdownRenderer, 'render'>): string {
  const searched = env.relativePath.startsWith('api/') ? (text.match(/^#{1,3} .+$/gm) ?? []).join('\n\n.\n\n') : text;
  return markdown.render(searched, { ...env, isForSearch: true });
}

/** Returns the stem of a word, in the index and in a question. Returns `null` for a stop word. */
function processTerm(term: string): string | null {
  const stopWords =
    ' a about am an and any are as at be been between but by can could did do does for from had happen happens has have how i if in into is it its ' +
    'many me much my of on or our s should so t than that the their them then there these they this to us was we were what when where which ' +
    'who why will with would you your ';
  const word = term.toLowerCase();
  if (stopWords.includes(` ${word} `)) return null;
  // The stems need not be words: "retries", "retried" and "retry" become "retri"; "stopped" and "stops" become "stop".
  // The manual tells a node from its machine, and from a member. A question does not.
  return word
    .replace(/(?<=..[^su])s$/, '')
    .replace(/^(machine|member|server)$/, 'node')
    .replace(/(?<=...)(?<=[aeiouy].*)(ing|(?<!e)ed)$/, '')
    .replace(/(?<=...)e$/, '')
    .replace(/(?<=..)y$/, 'i')
    .replace(/(?<=..)([bgmnpt])\1$/, '$1');
}

/** A user's question has its answer in a guide more often than in the reference, and hardly ever in the internals. */
function boostDocument(id: string): number {
  if (/\/docs\/(guides\/(?!write-a-|publish-|create-node)|tutorial|how-it-works|production|troubleshooting)/.test(id))
    return 2;
  if (/\/docs\/(decisions\/|protocol|architecture|hazards|development|release-tests|format)/.test(id)) return 0.4;
  if (/\/(bench|playground|scripts|site|tests)\/[^/]*#|\/(CONTRIBUTING|DEVELOPERS|STYLE)\./.test(id)) return 0.4;
  return 1;
}

export const searchOptions: DefaultTheme.LocalSearchOptions = {
  _render: renderForSearch,
  miniSearch: {
    options: { processTerm },
    searchOptions: {
      boostDocument,
      // Only the last word can be unfinished, and only a long word can be told from others despite a typing error.
      prefix: (_, at, terms) => at === terms.length - 1,
      fuzzy: (term) => term.length > 5 && 0.2,
    },
  },
};
