// Parses the file of `--rules`: JSON with comments and trailing commas. No error quotes the content, because a wrong path could name a secret.
import { type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser';
import { UsageError } from '../command-error.ts';

export const example = '[{ "deny": "revoke" }, { "allow": "*" }]';

/** The syntax tree of a rules file. */
export interface Parsed {
  readonly root: Node | undefined;
  lineOf(this: void, node: Node): number;
}

/** The remedies for characters that come from other formats or from word processors, and are invalid in JSON. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^['“”„‘’]/, 'use straight double quotes'],
  [/^#/, 'begin a comment with //'],
  [/^[^\S \t\r\n]|^\p{Cf}/u, 'replace the invisible character there by a space'],
];

/** Parses the `content` of a rules file, or throws a `UsageError` with the position of the mistake. `file` is the file's name in that error. */
export function parseRules(file: string, content: string): Parsed {
  // Replace a leading byte order mark and similar white space with spaces. Line breaks stay, so the line numbers remain correct.
  const text = content.trimEnd().replace(/^\s+/, (start) => start.replace(/[^\r\n]/g, ' '));
  const starts = [0, ...Array.from(text.matchAll(/\r\n?|\n/g), (end) => end.index + end[0].length)];
  const lineOf = ({ offset }: { readonly offset: number }): number => starts.findLastIndex((at) => at <= offset) + 1;
  const errors: ParseError[] = [];
  let root: Node | undefined;
  try {
    root = parseTree(text, errors, { allowTrailingComma: true });
  } catch (cause) {
    throw new UsageError(`${file} is nested too deeply: write a list such as ${example}`, { cause });
  }
  const [error] = errors;
  if (error === undefined) return { root, lineOf };
  const line = lineOf(error);
  const location = `line ${line}, column ${error.offset - (starts[line - 1] as number) + 1}`;
  const problem = printParseErrorCode(error.error).replace(/\B[A-Z]/g, ' $&');
  const [, remedy = `write a list such as ${example}`] =
    remedies.find(([start]) => start.test(text.slice(error.offset))) ?? [];
  throw new UsageError(`${file} is no valid JSON in ${location} (${problem.toLowerCase()}): ${remedy}`);
}
