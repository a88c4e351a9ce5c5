// Rearranges the pages that typedoc has written, which list every export by kind and in the order of the alphabet.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const [mainPage, restPage] = ['paxakos.md', 'paxakos-exports.md'];
const entrances = ['startReplica', 'startNode', 'connect'];

const introduction = `# paxakos

| entrance | the process | options |
| --- | --- | --- |
| [\`startReplica\`](#startreplica) | shares one member with the other processes that use its directory | [\`ReplicaOptions\`](#replicaoptions) |
| [\`startNode\`](#startnode) | is a member | [\`StartNodeOptions\`](#startnodeoptions) |
| [\`connect\`](#connect) | is a client of members that run elsewhere | [\`ClientOptions\`](#clientoptions) |

[The other exports](${restPage}) include [\`defineMember\`](#definemember), and the type [\`Replica\`](#replica).

## Entrances

`;

/** Replaces the section for each name that another page describes with one paragraph of links. `paxakos` has hundreds of such names. */
function withShortReferences(page: string): string {
  const [own = '', references] = page.split(/^## References\n/m);
  if (references === undefined) return page;
  const links = [...references.matchAll(/^(<a id=".+"><\/a>)\n\n### (.+)\n\n.*\]\((.+)\)$/gm)].map(
    ([, anchor, name, link]) => `${anchor}[${name}](${link})`,
  );
  return `${own}## Described elsewhere\n\n${links.join(' · ')}\n`;
}

/** The overload with the longest signature comes first for the compiler, but the one that lists the errors explains the function. */
function withMainOverloadFirst(section: string): string {
  const [heading = '', ...overloads] = section.replace(/\*\*\*\n+$/, '').split(/^(?=#### Call Signature)/m);
  const rankOf = (overload: string): number => (overload.includes('##### Throws') ? 0 : 1);
  return heading + overloads.toSorted((a, b) => rankOf(a) - rankOf(b)).join('');
}

/** Returns the page of `paxakos` with only its entrances, and a page with its other exports. */
function splitMainPage(page: string): readonly [string, string] {
  const sections = page.split(/^(?=## |<a id=".+"><\/a>\n\n### )/m);
  const chosen = entrances.map((name) => {
    const section = sections.find((text) => text.includes(`\n### ${name}()\n`));
    if (section === undefined) throw new Error(`typedoc has not described ${name}`);
    return section;
  });
  const rest = sections.filter((text) => !chosen.includes(text)).join('');
  return [
    introduction + chosen.map(withMainOverloadFirst).join(''),
    rest.replace('# paxakos', '# paxakos: the other exports'),
  ];
}

export function arrangeApiPages(folder: string): void {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
  const pages = new Map(paths.map((path) => [path, withShortReferences(readFileSync(join(folder, path), 'utf8'))]));
  const [main, rest] = splitMainPage(pages.get(mainPage) ?? '');
  const withPage = (text: string): string => text.replaceAll('](#', `](${mainPage}#`);
  pages.set(mainPage, withPage(main)).set(restPage, withPage(rest));
  for (const [path, text] of pages) {
    const linked = text.replace(/\bpaxakos\.md#([^)]+)/g, (link, anchor) =>
      main.includes(`<a id="${anchor}">`) ? link : `${restPage}#${anchor}`,
    );
    writeFileSync(join(folder, path), linked);
  }
}
