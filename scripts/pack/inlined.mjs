// Writes the tools of an operator into the tarball of `paxakos`, so that one install is enough. `paxakos` cannot depend on them: the command
// line depends on `paxakos`, and prom-client with its dependencies is as large as the whole tarball. So they become a few scripts with only
// the code that they use, which nothing loads until it is needed. So do the transports, whose drivers the application installs.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { drivers } from './contents.mjs';
import { generate } from './scripts-of.mjs';

/** The scripts lie two folders below the manifest, like the modules of the command line that look for it and for `bin`. */
const folder = 'dist/inlined';

/** The transports. Their `source` is generated: it exports the transport, and `useDriver`. */
export const adapters = Object.entries(drivers).map(([name, driver]) => ({
  name,
  ...driver,
  specifier: `${name}/carried`,
  source: 'dist/carried.js',
  script: name.replace('@paxakos/', ''),
}));

/** Returns `[path, text]` for the entry point of an adapter, and for the module that takes the place of its driver. */
const adapterModules = ({ source, names }) => [
  [source, "export { transportFromUrl } from './index.js';\nexport { useDriver } from './driver.js';"],
  [
    'dist/driver.js',
    `export let ${names};\nexport function useDriver(exportOf) { [${names}] = ${JSON.stringify(names)}.map(exportOf); }`,
  ],
];

/** Each group is built on its own. Only `libraries` gets a CommonJS copy, because `programs` uses `import.meta`. */
const groups = {
  libraries: [
    { name: '@paxakos/admin', specifier: '@paxakos/admin', source: 'dist/index.js', script: 'admin' },
    {
      name: '@paxakos/admin',
      specifier: '@paxakos/admin/internal/local',
      source: 'dist/local.js',
      script: 'admin-local',
    },
    { name: '@paxakos/metrics', specifier: '@paxakos/metrics', source: 'dist/index.js', script: 'metrics' },
    ...adapters,
  ],
  programs: [
    { name: '@paxakos/cli', source: 'dist/cli/run-cli.js', script: 'cli' },
    { name: '@paxakos/cli', source: 'dist/simulate/simulation-worker.js', script: 'simulation-worker' },
  ],
};

/** Returns the packages whose code the tarball of `name` inlines. */
export const inlinedIn = (name, packages) =>
  name === 'paxakos'
    ? packages.filter(({ manifest }) =>
        Object.values(groups)
          .flat()
          .some((each) => each.name === manifest.name),
      )
    : [];

/** Returns the path of the script that stands for an entry point in the tarball of `paxakos`, if there is one. */
export function inlinedPathOf(specifier) {
  const found = groups.libraries.find((each) => each.specifier === specifier);
  return found && `${folder}/${found.script}.js`;
}

/** The main module of prom-client also loads its default metrics and OpenTelemetry, which `metrics` does not use. */
const onlyRegistry = "export { default as Registry } from 'prom-client/lib/registry.js';";

/** Resolves to `{ scripts, foreign }`: a map from path to text, and the folders of the packages of other projects that these contain. */
async function build(group, inlined) {
  const homeOf = (name) => inlined.find(({ manifest }) => manifest.name === name).folder;
  const sourceOf = ({ name, source }) => join(homeOf(name), source);
  const foreign = new Set();
  const generated = new Map([
    [join(homeOf('@paxakos/metrics'), 'registry.js'), onlyRegistry],
    ...adapters.flatMap((each) => adapterModules(each).map(([path, text]) => [join(homeOf(each.name), path), text])),
  ]);
  const plugin = {
    resolveId(specifier, importer = '/') {
      const path = resolve(dirname(importer), specifier);
      if (generated.has(path)) return path;
      const driven = adapters.find(({ driver }) => driver === specifier);
      if (driven !== undefined) return join(homeOf(driven.name), 'dist/driver.js');
      if (specifier === 'prom-client') return join(homeOf('@paxakos/metrics'), 'registry.js');
      const own = group.find((each) => each.specifier === specifier);
      if (own !== undefined) return sourceOf(own);
      return /^(@paxakos\/|paxakos(\/|$))/.test(specifier) ? { id: specifier, external: true } : null;
    },
    load(path) {
      const [home] = /^.*node_modules[/\\](@[^/\\]+[/\\])?[^/\\]+/.exec(path) ?? [];
      if (home !== undefined) foreign.add(home);
      return generated.get(path) ?? null;
    },
  };
  const options = {
    input: Object.fromEntries(group.map((each) => [`${folder}/${each.script}`, sourceOf(each)])),
    plugins: [plugin],
    // The `main` of jsonc-parser hides its imports from bundlers.
    resolve: { mainFields: ['module', 'main'] },
  };
  const output = {
    format: 'esm',
    chunkFileNames: `${folder}/${group[0].script}-[name].js`,
    minifyInternalExports: false,
  };
  return { scripts: await generate(options, output), foreign };
}

function licenceOf(home) {
  const { name, version } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));
  const file = readdirSync(home).find((each) => /^licen[cs]e/i.test(each));
  return `${name} ${version}\n\n${readFileSync(join(home, file), 'utf8').trim()}\n`;
}

/** Resolves to `{ libraries, programs }`, two maps from the path of a file to its text. Imports of our packages are left as they are. */
export async function inlinedFiles(inlined) {
  if (inlined.length === 0) return { libraries: new Map(), programs: new Map() };
  const [libraries, programs] = await Promise.all([build(groups.libraries, inlined), build(groups.programs, inlined)]);
  const licences = [...libraries.foreign, ...programs.foreign].map(licenceOf).sort();
  programs.scripts.set(`${folder}/LICENSES.txt`, licences.join('\n\n'));
  return { libraries: libraries.scripts, programs: programs.scripts };
}
