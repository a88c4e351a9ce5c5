import { commentsOf } from './comments-of.mjs';
import { importCycles } from './import-cycles.mjs';
import { sharedNames } from './shared-names.mjs';
import { undefinedNumbers } from './undefined-numbers.mjs';
import { excludedPhrases, headlessComments, headlessTitles } from './wording.mjs';

/** Returns each measure as `{ name, problems, found, bound }`. `found` must not exceed `bound`. */
export function measures(files) {
  const inEach = (check) => [...files].flatMap(([path, text]) => check(path, text));
  const count = (name, bound, problems) => ({ name, problems, found: problems.length, bound });
  const headless = inEach(headlessComments);
  const percent = (100 * headless.length) / Math.max(1, inEach(commentsOf).length);
  return [
    { name: '% of comments without a subject', problems: headless, found: percent, bound: 3 },
    count('test titles without a subject', 0, inEach(headlessTitles)),
    count('excluded phrases', 0, inEach(excludedPhrases)),
    count('undefined rules and hazards', 0, undefinedNumbers(files)),
    count('sources in import cycles', 0, importCycles(files)),
    count('sources that share a file name', 0, sharedNames(files)),
  ];
}

/** Returns the measures as the lines of a table. */
export function tableOf(rows) {
  const width = Math.max(...rows.map(({ name }) => name.length));
  const line = (name, ...cells) => name.padEnd(width) + cells.map((cell) => `${cell}`.padStart(8)).join('');
  return [
    line('', 'found', 'bound'),
    ...rows.map(({ name, found, bound }) =>
      line(name, Number.isInteger(found) ? found : found.toFixed(2), bound, found > bound ? '  too many' : ''),
    ),
  ].map((text) => text.trimEnd());
}
