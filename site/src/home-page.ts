import { slugOf } from '@paxakos/scripts/tidy/links.mjs';

/**
 * Reorders the README for a visitor of the site: its first program follows its first sentence. The rest of the introduction follows the
 * code, and the pictures follow the section of that program.
 */
export function homePageOf(readme: string): string {
  const [introduction = '', ...sections] = readme.split(/^(?=## )/m);
  const program = sections.find((section) => section.includes('\n```ts\n')) ?? '';
  const [, heading, code, afterCode] = /^## (.+)\n([\s\S]*?\n```ts\n[\s\S]*?\n```\n)([\s\S]*)/.exec(program) ?? [];
  const [, lead, rest = ''] = /^([\s\S]*?\.)\s+(?=[A-Z!])([\s\S]*)/.exec(introduction) ?? [];
  if (heading === undefined || lead === undefined) return readme;
  const picture = /^!\[.*$/gm;
  const anchor = `<a id="${slugOf(heading)}"></a>`;
  const others = sections.filter((section) => section !== program);
  return [
    lead,
    anchor + code?.trimStart(),
    rest.replace(picture, ''),
    afterCode,
    ...(rest.match(picture) ?? []),
    ...others,
  ].join('\n\n');
}
