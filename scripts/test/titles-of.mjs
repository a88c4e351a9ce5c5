import { parse, walk } from '../tidy/source.mjs';

const isTest = ({ type, callee }) =>
  type === 'CallExpression' &&
  (callee.name === 'test' ||
    callee.callee?.name === 'skipUnless' ||
    (callee.object?.name === 'test' && callee.property?.name === 'serial'));

/**
 * Returns the titles in a file as `{ line, title, isInCi }`. In a test file, they are the titles of the tests. In other files, they are the
 * first string of each array, because a conformance case or a mutant is an array that begins with its title.
 */
export function titlesOf(path, text) {
  const isSuite = /\.test\.(ts|mjs)$/.test(path);
  const titles = [];
  // CI runs neither the mutants, nor a file that is named for verify, nor the body of `if (isVerifying)`.
  let outsideCiUntil = /^scripts\/mutants\/|\.verify\.test\./.test(path) ? text.length : 0;
  const add = (node) => {
    const isText = node?.type === 'Literal' && typeof node.value === 'string';
    if (!isText && node?.type !== 'TemplateLiteral') return;
    const title = isText ? node.value : text.slice(node.start + 1, node.end - 1);
    titles.push({ line: text.slice(0, node.start).split('\n').length, title, isInCi: node.start >= outsideCiUntil });
  };
  walk(parse(path, text), (node) => {
    if (node.type === 'IfStatement' && node.test.name === 'isVerifying')
      outsideCiUntil = Math.max(outsideCiUntil, node.consequent.end);
    if (isSuite && isTest(node)) add(node.arguments[0]);
    if (!isSuite && node.type === 'ArrayExpression' && node.elements.length > 1) add(node.elements[0]);
  });
  return titles;
}
