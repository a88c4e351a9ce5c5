// Ranks the sections of the site for a question.
import { isName, termOf, tokensOfQuestion } from './search-terms.ts';

/** A name is often explained on several pages. The first of these that defines it comes before all other results. */
const definingPages = [
  /\/docs\/(errors|events)\./,
  /\/docs\/reference\/(?!limits)/,
  /\/packages\/|\/docs\/guides\//,
  /\/api\//,
];

function boostOfDefinition(id: string): number {
  const rank = definingPages.findIndex((page) => page.test(id));
  return rank === -1 ? 1 : 4 ** (definingPages.length - rank + 1);
}

/** A user's question has its answer in a guide more often than in the reference, and hardly ever in the internals. */
function boostOfPage(id: string): number {
  if (
    /\/docs\/(guides\/(?!write-a-|publish-|create-node)|tutorial|how-it-works|production|troubleshooting|reference\/limits)/.test(
      id,
    )
  )
    return 1.4;
  if (/\/docs\/(decisions\/|protocol|architecture|hazards|development|release-tests|format)/.test(id)) return 0.4;
  if (/\/(bench|playground|scripts|site|tests)\/[^/]*#|\/(CONTRIBUTING|DEVELOPERS|STYLE)\./.test(id)) return 0.4;
  if (/\/(packages|api|examples)\//.test(id)) return 0.65;
  // The rest is the README, and SECURITY.md.
  return /\/docs\//.test(id) ? 1 : 1.4;
}

/** VitePress would send these functions to the browser as text, without their imports. So the theme imports them itself. */
export const miniSearch = {
  options: { fields: ['text'], processTerm: termOf },
  searchOptions: {
    tokenize: tokensOfQuestion,
    boostDocument: (id: string, term: string): number => (isName(term) ? boostOfDefinition(id) : boostOfPage(id)),
    // Repeated words must keep counting (k), and a long section is hardly a worse answer (b).
    bm25: { k: 2, b: 0.3, d: 0 },
    // Only the last word can be unfinished, and only a long word can be told from others despite a typing error.
    prefix: (_: string, at: number, terms: string[]): boolean => at === terms.length - 1,
    fuzzy: (term: string): number | false => !isName(term) && term.length > 5 && 1,
    // The scores of all words with one prefix add up, and `paxakos` begins dozens of rare codes.
    weights: { prefix: 0.005, fuzzy: 0.1 },
  },
};
