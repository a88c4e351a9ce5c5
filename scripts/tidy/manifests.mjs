// Rules about the fields of `package.json` files: their dependencies, their entry points, and what npm shows on its pages and uses for its search.
import { posix } from 'node:path';
import { isManifest } from './repo.mjs';
import { fileRule, packageOf } from './rule.mjs';

/** The keywords with which every public package begins. Each package adds at least one more. */
const commonKeywords = ['paxakos', 'paxos', 'consensus'];

const publicManifests = (files) =>
  [...files]
    .filter(([path]) => isManifest(path))
    .map(([path, text]) => ({ path, manifest: JSON.parse(text) }))
    .filter(({ manifest }) => manifest.private !== true);

/**
 * Returns the fields `repository`, `homepage` and `bugs` for the package in `folder`. `repository` is the field of the root
 * `package.json`. If it is undefined, all three fields are undefined.
 */
export function addressesOf(repository, folder) {
  if (repository === undefined) return { repository: undefined, homepage: undefined, bugs: undefined };
  const page = repository.url.replace(/^git\+/, '').replace(/\.git$/, '');
  return {
    repository: { ...repository, directory: folder },
    homepage: `${page}/tree/main/${folder}#readme`,
    bugs: `${page}/issues`,
  };
}

function addressProblems(files) {
  const { repository } = JSON.parse(files.get('package.json') ?? '{}');
  return publicManifests(files).flatMap(({ path, manifest }) =>
    Object.entries(addressesOf(repository, posix.dirname(path)))
      .filter(([field, value]) => JSON.stringify(manifest[field]) !== JSON.stringify(value))
      .map(([field]) => `${path}: ${field} does not follow the root manifest: run \`npm run address\``),
  );
}

function* keywordProblems({ keywords = [] }) {
  if (commonKeywords.some((keyword, at) => keywords[at] !== keyword))
    yield `keywords do not begin with ${commonKeywords.join(', ')}`;
  if (keywords.length <= commonKeywords.length) yield 'no keyword is specific to the package';
  if (new Set(keywords).size < keywords.length) yield 'a keyword occurs twice';
  for (const keyword of keywords) if (!/^[a-z\d]+(-[a-z\d]+)*$/.test(keyword)) yield `${keyword} is not in kebab case`;
}

function undocumentedEntryPoints(files) {
  const isPage = (path) => /(README|^docs\/(guides|reference)\/.*)\.md$/.test(path);
  const pages = [...files].flatMap(([path, text]) => (isPage(path) ? [text] : []));
  const isShown = (specifier) => pages.some((text) => text.includes(specifier));
  return publicManifests(files).flatMap(({ path, manifest }) =>
    Object.keys(manifest.exports ?? {})
      .filter((entryPoint) => !/^\.\/(package\.json$|internal\b)/.test(entryPoint))
      .filter((entryPoint) => !isShown(manifest.name + entryPoint.slice(1)))
      .map((entryPoint) => `${path}: no page shows the entry point ${entryPoint}`),
  );
}

const manifestOf = (manifest) => ['packages/a/package.json', JSON.stringify(manifest)];
const repository = { type: 'git', url: 'git+https://git.example/a/b.git' };
const root = ['package.json', JSON.stringify({ repository })];

export const manifestRules = [
  fileRule({
    title: 'each package takes the versions of its dependencies from the catalog',
    where: (path) => path === `${packageOf(path)}/package.json`,
    *check(_path, text) {
      const { dependencies, devDependencies, optionalDependencies } = JSON.parse(text);
      for (const [name, range] of Object.entries({ ...dependencies, ...devDependencies, ...optionalDependencies }))
        if (!/^(catalog|workspace):/.test(range)) yield `: pins ${name} itself: move ${range} into pnpm-workspace.yaml`;
    },
    bad: [manifestOf({ devDependencies: { b: '1.0.0' } })],
    good: [manifestOf({ dependencies: { b: 'catalog:', c: 'workspace:^' }, peerDependencies: { d: '^1.0.0' } })],
  }),
  {
    title: 'each entry point is documented, or named internal',
    check: undocumentedEntryPoints,
    bad: [[manifestOf({ name: 'a', exports: { './b': {} } }), ['packages/a/README.md', '# a']]],
    good: [
      [manifestOf({ name: 'a', exports: { './b': {} } }), ['packages/a/README.md', 'Import `a/b`.']],
      [manifestOf({ name: 'a', exports: { './internal/b': {} } })],
    ],
  },
  {
    title: 'each public package.json has the repository address of the root package.json',
    check: addressProblems,
    bad: [
      [root, manifestOf({})],
      [root, manifestOf(addressesOf(repository, 'packages/b'))],
      [['package.json', '{}'], manifestOf({ homepage: 'https://git.example/a/b' })],
    ],
    good: [
      [root, manifestOf(addressesOf(repository, 'packages/a'))],
      [root, manifestOf({ private: true })],
      [['package.json', '{}'], manifestOf({})],
    ],
  },
  {
    title: 'the keywords of each public package begin with paxakos, paxos and consensus, followed by at least one more',
    check: (files) =>
      publicManifests(files).flatMap(({ path, manifest }) =>
        [...keywordProblems(manifest)].map((problem) => `${path}: ${problem}`),
      ),
    bad: [
      [manifestOf({})],
      [manifestOf({ keywords: commonKeywords })],
      [manifestOf({ keywords: ['lease', ...commonKeywords] })],
      [manifestOf({ keywords: [...commonKeywords, 'lease', 'lease'] })],
      [manifestOf({ keywords: [...commonKeywords, 'Fencing token'] })],
    ],
    good: [[manifestOf({ keywords: [...commonKeywords, 'lease'] })], [manifestOf({ private: true })]],
  },
];
