// Goal: every file follows the rules of the repository. Method: run each rule on all files. Also run it on small examples, to check that it
// finds the problems that it is made for.
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { citationRule } from '../tidy/citations.mjs';
import { repositoryFiles } from '../tidy/files.mjs';
import { importRules } from '../tidy/imports.mjs';
import { linkRules } from '../tidy/links.mjs';
import { manifestRules } from '../tidy/manifests.mjs';
import { referenceRules } from '../tidy/reference-pages.mjs';
import { repoRules } from '../tidy/repo.mjs';
import { shapeRules } from '../tidy/shape.mjs';

const files = repositoryFiles(root);
/** Converts an example, which is one file or a list of files, into a map. */
const filesOf = (example) => new Map(typeof example[0] === 'string' ? [example] : example);

const rules = [
  ...importRules,
  ...shapeRules,
  ...repoRules,
  ...manifestRules,
  ...linkRules,
  ...referenceRules,
  citationRule,
];

for (const rule of rules) {
  test(rule.title, (t) => {
    const problems = rule.check(files);
    t.is(problems.join('\n'), '');
  });

  test(`the rule detects its bad examples: ${rule.title}`, (t) => {
    t.true(rule.bad.length > 0);
    for (const example of rule.bad) t.not(rule.check(filesOf(example)).length, 0, JSON.stringify(example));
    for (const example of rule.good) t.deepEqual(rule.check(filesOf(example)), [], JSON.stringify(example));
  });
}
