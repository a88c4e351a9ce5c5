// Rules about `package.json` files, READMEs and changesets, and about text that no committed file may contain.
import { fileRule, isScript, isSource } from './rule.mjs';

/** Joins the parts of an example. The parts are separate in this file, because the rule would otherwise report its own example. */
const apart = (...parts) => parts.join('');

export const isManifest = (path) => /^packages\/(decorations\/)?[^/]+\/package\.json$/.test(path);
const isOwn = (name) => /^(@paxakos\/|paxakos$)/.test(name);

const sound = {
  name: 'a',
  version: '0.1.0',
  license: 'Apache-2.0',
  type: 'module',
  sideEffects: false,
  engines: { node: '>=26' },
  exports: { '.': { types: './dist/index.d.ts', default: './dist/index.js' }, './package.json': './package.json' },
  files: ['dist'],
  publishConfig: { access: 'public' },
  scripts: { build: '', test: '' },
};
const manifestWith = (change) => ['packages/a/package.json', JSON.stringify({ ...sound, ...change })];

function* manifestProblems(_path, text) {
  const manifest = JSON.parse(text);
  if (manifest.private === true) return;
  const { name, exports = {}, files = [], scripts = {} } = manifest;
  if (manifest.type !== 'module') yield ': type is not module';
  if (manifest.license !== 'Apache-2.0') yield ': license is not Apache-2.0';
  if (manifest.sideEffects !== false) yield ': sideEffects is not false';
  if (manifest.engines?.node !== '>=26') yield ': engines.node is not >=26';
  if (manifest.publishConfig?.access !== 'public') yield ': publishConfig.access is not public';
  if (!files.includes('dist')) yield ': files lacks dist';
  if (files.includes('src')) yield ': files contains src';
  if (scripts.build === undefined || scripts.test === undefined) yield ': has no build or test script';
  if (exports['./package.json'] !== './package.json') yield ': does not export ./package.json';
  for (const [entryPoint, target] of Object.entries(exports)) {
    if (entryPoint !== './package.json' && Object.keys(target)[0] !== 'types')
      yield `: exports ${entryPoint} without types first`;
    if (entryPoint.includes('*')) yield `: exports a pattern, ${entryPoint}`;
  }
  const isPlugin =
    name.startsWith('@paxakos/') &&
    !['@paxakos/core', '@paxakos/simulator', '@paxakos/cli', '@paxakos/stores'].includes(name);
  if (manifest.version.startsWith('0.0.')) yield ': the first version is 0.1.0';
  if (isPlugin && manifest.peerDependencies?.['@paxakos/core'] === undefined) yield ': core is not a peer dependency';
  // Below 1.0, a new minor version is outside the range `^0.1.0`. With that range, changesets would give each plugin a new major version.
  for (const [peer, range] of Object.entries(manifest.peerDependencies ?? {}))
    if (isOwn(peer) && !/^workspace:>=\d+\.\d+\.\d+ <\d+\.0\.0$/.test(range))
      yield `: the range of the peer ${peer} is not like workspace:>=0.1.0 <1.0.0`;
  if (isPlugin && manifest.dependencies?.['@paxakos/core'] !== undefined) yield ': core is a dependency, not a peer';
  const own = Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies, ...manifest.devDependencies });
  for (const [dependency, range] of own)
    if (isOwn(dependency) && !range.startsWith('workspace:'))
      yield `: the range of ${dependency} does not begin with workspace:`;
}

const coreManifest = (change) => [
  ['packages/core/package.json', JSON.stringify({ ...sound, name: '@paxakos/core', ...change })],
];

/** The front matter of a changeset may be empty, because a change need not concern any user. */
function* changesetProblems(text, names) {
  const [, frontMatter] = /^---\n(.*?)^---$/ms.exec(text) ?? [];
  if (frontMatter === undefined) return yield 'has no front matter';
  for (const line of frontMatter.split('\n').filter(Boolean)) {
    const [, name] = /^['"]?([^'":]+)['"]?: (?:patch|minor|major)$/.exec(line) ?? [];
    if (!names.has(name)) yield `"${line}" is not a package with patch, minor or major`;
  }
}

function strayChangesets(files) {
  const names = new Set([...files].flatMap(([path, text]) => (isManifest(path) ? [JSON.parse(text).name] : [])));
  return [...files]
    .filter(([path]) => /^\.changeset\/(?!README)[^/]+\.md$/.test(path))
    .flatMap(([path, text]) => [...changesetProblems(text, names)].map((problem) => `${path}: ${problem}`));
}

const machinePath = /(?:^|[\s'"`(=:])(?:\/(?:work|farm)\/[\w.]|\/(?:home|Users)\/[a-z][\w.-]*\/|\/tmp\/[a-z_]+_jobs)/;
// npm publishes only with some token, also to the registry that a test runs on loopback. That one is `none`.
const registryHost =
  /\bregistry\.[a-z0-9-]+\.[a-z]{2,}|\bnpm\.pkg\.[a-z]|_auth[T]oken(?!=none\b)|^\s*@?[\w:-]*registry\s*=/i;

function* linesMatching(text, pattern, says) {
  for (const [at, line] of text.split('\n').entries())
    if (pattern.test(line)) yield `:${at + 1}: ${says}: ${line.trim().slice(0, 80)}`;
}

const installsByName =
  /\b(?:(?:npm (?:install|i)|(?:pnpm|yarn|bun) add)(?: [^\s`#]+)* (?:paxakos(?![\w@-])|@paxakos\/)|npx @paxakos\/)/;

const unfinished = new RegExp(
  `(?://|/\\*|^\\s*\\*).*\\b(?:${apart('TO', 'DO')}|${apart('FIX', 'ME')}|${apart('X', 'XX')})\\b`,
);
const muted = /\b(?:test|it|describe)(?:\.\w+)*\.(?:skip|only|todo|failing)\b|\bt\.pass\([^)]/;

/** Returns the samples of a README as `{ kind, path, code }`. `kind` and `path` come from the comment before the code. */
function samplesOf(text) {
  const block = /(?:<!-- (sample|excerpt): (\S+) -->\n)?```ts\n([\s\S]*?)```/g;
  return [...text.matchAll(block)].map(([, kind, path, code]) => ({ kind, path, code }));
}

/** Returns the lines without their indentation, and with a line feed before the first one, so that an excerpt matches only whole lines. */
const flush = (code) => `\n${code.replace(/^ +/gm, '')}`;

function sampleProblems(files) {
  return [...files].flatMap(([readme, text]) => {
    if (!/(^|\/)README\.md$|^docs\/(guides\/.*|tutorial)\.md$/.test(readme)) return [];
    return samplesOf(text).flatMap(({ kind, path, code }) => {
      if (path === undefined) return [`${readme}: a sample has no comment with the path of its file`];
      if (!/^examples\/(src|test)\//.test(path)) return [`${readme}: ${path} is not one of the examples`];
      if (kind === 'excerpt')
        return flush(files.get(path) ?? '').includes(flush(code)) ? [] : [`${readme}: an excerpt is not in ${path}`];
      return files.get(path) === code ? [] : [`${readme}: the sample is not the same as ${path}`];
    });
  });
}

export const repoRules = [
  {
    title: 'each TypeScript sample in a README or guide is a file of the examples, or an excerpt of one',
    check: sampleProblems,
    bad: [
      [['README.md', '```ts\na();\n```\n']],
      [
        ['README.md', '<!-- sample: examples/src/a.ts -->\n```ts\na();\n```\n'],
        ['examples/src/a.ts', 'b();\n'],
      ],
      [
        ['packages/a/README.md', '<!-- sample: packages/a/src/a.ts -->\n```ts\na();\n```\n'],
        ['packages/a/src/a.ts', 'a();\n'],
      ],
      [
        ['README.md', '<!-- excerpt: examples/src/a.ts -->\n```ts\na();\n```\n'],
        ['examples/src/a.ts', 'await a();\n'],
      ],
    ],
    good: [
      [
        ['README.md', '<!-- excerpt: examples/src/a.ts -->\n```ts\na();\n```\n'],
        ['examples/src/a.ts', '{\n  a();\n}\n'],
      ],
      [
        ['README.md', '<!-- sample: examples/src/a.ts -->\n```ts\na();\n```\n'],
        ['examples/src/a.ts', 'a();\n'],
      ],
    ],
  },
  fileRule({
    title: 'each manifest of a public package is complete, and its exports list the types first',
    where: isManifest,
    check: manifestProblems,
    bad: [
      manifestWith({ type: undefined }),
      manifestWith({ license: 'MIT' }),
      manifestWith({ version: '0.0.0' }),
      manifestWith({ peerDependencies: { '@paxakos/core': 'workspace:^0' } }),
      manifestWith({ sideEffects: true }),
      manifestWith({ engines: {} }),
      manifestWith({ publishConfig: {} }),
      manifestWith({ files: ['dist', 'src'] }),
      manifestWith({ scripts: {} }),
      manifestWith({ exports: { '.': { default: './dist/index.js', types: './dist/index.d.ts' } } }),
      manifestWith({ exports: { ...sound.exports, './*': { types: './dist/*.d.ts' } } }),
      manifestWith({ name: '@paxakos/leaser' }),
      manifestWith({ name: '@paxakos/leaser', peerDependencies: { '@paxakos/core': 'workspace:^' } }),
      manifestWith({ dependencies: { '@paxakos/core': '^1.0.0' } }),
    ],
    good: [
      manifestWith({}),
      manifestWith({ name: '@paxakos/leaser', peerDependencies: { '@paxakos/core': 'workspace:>=0.1.0 <1.0.0' } }),
      manifestWith({ private: true, type: undefined }),
    ],
  }),
  fileRule({
    title: 'core has no runtime dependency, and no development dependency on another package of the project',
    where: (path) => path === 'packages/core/package.json',
    *check(_path, text) {
      const { dependencies, peerDependencies, optionalDependencies, devDependencies } = JSON.parse(text);
      for (const name of Object.keys({ ...dependencies, ...peerDependencies, ...optionalDependencies }))
        yield `: depends on ${name}`;
      for (const name of Object.keys(devDependencies ?? {}))
        if (name.startsWith('@paxakos/')) yield `: depends on ${name}`;
    },
    bad: [
      coreManifest({ dependencies: { a: '1' } }),
      coreManifest({ devDependencies: { '@paxakos/conformance': 'workspace:^' } }),
    ],
    good: [coreManifest({ devDependencies: { ava: '7.0.0' } })],
  }),
  {
    title: 'the root tsconfig.json builds each package',
    check: (files) => {
      const built = new Set(JSON.parse(files.get('tsconfig.json') ?? '{}').references?.map(({ path }) => path));
      const folders = [...files.keys()].filter(isManifest).map((path) => path.replace('/package.json', ''));
      return folders
        .filter((folder) => !built.has(folder))
        .map((folder) => `tsconfig.json: does not reference ${folder}`);
    },
    bad: [[manifestWith({}), ['tsconfig.json', '{"references":[]}']]],
    good: [[manifestWith({}), ['tsconfig.json', '{"references":[{"path":"packages/a"}]}']]],
  },
  {
    title: 'each package has a README',
    check: (files) =>
      [...files.keys()]
        .filter((path) => isManifest(path) && !files.has(path.replace('package.json', 'README.md')))
        .map((path) => `${path}: no README.md beside it`),
    bad: [[manifestWith({})]],
    good: [[manifestWith({}), ['packages/a/README.md', '']]],
  },
  {
    title: 'each changeset lists only packages that exist',
    check: strayChangesets,
    bad: [
      [manifestWith({}), ['.changeset/x.md', "---\n'b': minor\n---\n\nB."]],
      [manifestWith({}), ['.changeset/x.md', "---\n'a': tiny\n---\n\nA."]],
      [manifestWith({}), ['.changeset/x.md', 'B.']],
    ],
    good: [
      [manifestWith({}), ['.changeset/x.md', "---\n'a': minor\n---\n\nA."]],
      [manifestWith({}), ['.changeset/x.md', '---\n---\n']],
    ],
  },
  fileRule({
    title: 'code has no markers of unfinished work',
    where: isScript,
    check: (_path, text) => linesMatching(text, unfinished, 'unfinished'),
    bad: [['packages/a/src/a.ts', `// ${apart('TO', 'DO')}: later`]],
    good: [['packages/a/src/a.ts', '// Done.']],
  }),
  fileRule({
    title: 'no test is skipped without skipUnless, exclusive, or passed with an excuse',
    where: (path) => isScript(path),
    check: (_path, text) => linesMatching(text, muted, 'a skipped or exclusive test'),
    bad: [
      ['packages/a/test/a.test.ts', apart('test.', "skip('a')")],
      ['packages/a/test/a.test.ts', apart('t.', "pass('mount is not permitted')")],
      ['packages/a/test/a.test.ts', apart('test.serial.', "only('a')")],
    ],
    good: [['packages/a/test/a.test.ts', "test.serial('a')"]],
  }),
  fileRule({
    title:
      'no document or source tells users to install a package of the project by name, because it is not on npm yet',
    where: (path) => path.endsWith('.md') || isSource(path),
    check: (_path, text) => linesMatching(text, installsByName, 'name the tarball, as the main README does'),
    bad: [
      ['README.md', 'npm install paxakos'],
      ['README.md', 'pnpm add --save-dev ava @paxakos/simulator'],
      ['packages/a/src/a.ts', "'run npx @paxakos/cli demo'"],
    ],
    good: [
      ['README.md', 'npm install ./vendor/paxakos-cli-0.*.tgz # npx paxakos'],
      ['README.md', 'pnpm add --allow-build=paxakos@git+URL git+URL'],
    ],
  }),
  fileRule({
    title: 'no file contains a path of a specific machine',
    where: () => true,
    check: (_path, text) => linesMatching(text, machinePath, 'a path that exists only on one machine'),
    bad: [
      ['README.md', apart('cd /wo', 'rk/main')],
      ['a.json', apart('"/ho', 'me/someone/a"')],
    ],
    good: [['README.md', 'https://example.org/home/a/main']],
  }),
  fileRule({
    title: 'no file contains the host name of a package registry',
    where: () => true,
    check: (_path, text) => linesMatching(text, registryHost, 'a package registry'),
    bad: [
      ['pnpm-lock.yaml', apart('tarball: https://regis', 'try.example.org/a.tgz')],
      ['.npmrc', apart('regis', 'try=https://example.org')],
    ],
    good: [['README.md', 'A decoration registry is kept by the node.']],
  }),
  fileRule({
    title: 'pnpm-lock.yaml contains versions and checksums, never addresses',
    where: (path) => path === 'pnpm-lock.yaml',
    check: (_path, text) => linesMatching(text, /\btarball:|https?:\/\//, 'an address'),
    bad: [['pnpm-lock.yaml', `resolution: {integrity: a, ${apart('tarball', ':')} b}`]],
    good: [['pnpm-lock.yaml', 'https-proxy-agent@7.0.6:\n  resolution: {integrity: a}']],
  }),
];
