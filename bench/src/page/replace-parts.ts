import { readFileSync, writeFileSync } from 'node:fs';

/** Replaces the marked parts of a Markdown file. Throws if a mark is missing, and then changes nothing. */
export function replaceParts(path: string, parts: Readonly<Record<string, string>>): void {
  let page = readFileSync(path, 'utf8');
  for (const [name, text] of Object.entries(parts)) {
    const [begin, end] = [`<!-- bench: ${name} -->`, '<!-- bench: end -->'];
    const part = new RegExp(`${begin}.*?${end}`, 's');
    if (!part.test(page)) throw new Error(`${path} lacks the lines ${begin} and ${end}: add them`);
    page = page.replace(part, () => `${begin}\n\n${text}\n\n${end}`);
  }
  writeFileSync(path, page);
}
