/**
 * Returns the mutants of one file. A change is `[title, text, replacement]`. The title begins with the number of the rule or hazard
 * that the bug violates. `text` must occur exactly once in the file. `tests` is the folder of a package and some of its test files. If
 * it is given, only these tests search for the bugs. For a slow file, a change can end with a hint: the tests with these words in their
 * titles run first.
 */
export function mutantsOf(file, changes, tests) {
  return changes.map(([title, text, replacement, hint]) => ({ file, title, text, replacement, hint, tests }));
}

/** Returns the source with the bug in it. Throws unless the text occurs exactly once. */
export function mutated({ title, file, text, replacement }, source) {
  const parts = source.split(text);
  if (parts.length !== 2) throw new Error(`${title}: the text occurs ${parts.length - 1} times in ${file}: ${text}`);
  return parts.join(replacement);
}
