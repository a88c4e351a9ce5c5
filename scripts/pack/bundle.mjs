// Writes the files of a tarball into a folder. The packages must be built.
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../bootstrap.mjs';
import { carriedVersionsOf, replacedModulesOf } from './carried.mjs';
import {
  bundleManifest,
  contentsOf,
  holdersBefore,
  isReplaceable,
  needsPreset,
  registryManifest,
} from './contents.mjs';
import { declarationsOf } from './declarations.mjs';
import { inlinedFiles, inlinedIn, inlinedPathOf } from './inlined.mjs';
import { commonJsLinkOf, linkFiles, linkNameOf } from './links.mjs';
import { commonJsCopies, mergedModules, minified } from './scripts-of.mjs';
import { allNames, importedNamesOf, replaceSpecifiers, specifiersOf, usesImportMeta } from './specifiers.mjs';

const shortNameOf = ({ name }) => name.replace('@paxakos/', '');

function write(path, content, mode) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode });
}

/** Returns the paths below `inner`, relative to `folder`. */
const pathsIn = (folder, inner) =>
  readdirSync(join(folder, inner), { recursive: true }).map((path) => join(inner, path).split(sep).join('/'));

/** Remembers the result for each package, because several tarballs carry it. */
function oncePerPackage(compute) {
  const results = new WeakMap();
  return (each) => (results.has(each) ? results : results.set(each, compute(each))).get(each);
}

/** Returns the files from which the tarball of a package is made, as paths within the package. */
export const filesOf = oncePerPackage(({ folder, manifest }) => {
  const isFile = (path) => statSync(join(folder, path)).isFile();
  return manifest.files.flatMap((path) => (isFile(path) ? [path] : pathsIn(folder, path))).filter(isFile);
});

/** Returns `{ specifier, file }` for each entry point of a package that is a script. */
const entryPointsOf = ({ manifest }) =>
  Object.entries(manifest.exports)
    .filter(([, target]) => target.default?.endsWith('.js'))
    .map(([path, target]) => ({ specifier: manifest.name + path.slice(1), file: posix.normalize(target.default) }));

/** `paxakos/bundled/*` exports only files that are called `index.js`. Returns the folder of that file for an entry point. */
const indexFolderOf = (file) => file.replace(/(\/index)?\.js$/, '');

const sharedFolderOf = ({ manifest }, file) => `bundled/${shortNameOf(manifest)}/${indexFolderOf(file)}`;

function relativeSpecifier(importer, file) {
  const path = relative(dirname(importer), file).split(sep).join('/');
  return path.startsWith('../') ? path : `./${path}`;
}

/** Writes a script and its declarations, which export everything from another module. */
function writeReExport(path, specifier) {
  for (const each of [path, path.replace(/\.js$/, '.d.ts')]) write(each, `export * from '${specifier}';\n`);
}

const isModule = (file) => file.startsWith('dist/') && file.endsWith('.js');

/** A package that uses `import.meta` finds files by their paths, so its modules must stay as they are. */
const isMovable = (each) =>
  filesOf(each)
    .filter(isModule)
    .every((file) => !usesImportMeta(file, readFileSync(join(each.folder, file), 'utf8')));

/** Returns the modules that the entry points and the programs of a package import first. */
const rootModulesOf = (each) => [
  ...entryPointsOf(each).map(({ file }) => file),
  ...Object.values(each.manifest.bin ?? {}).flatMap((program) =>
    specifiersOf(program, readFileSync(join(each.folder, program), 'utf8'))
      .map(({ value }) => posix.join(posix.dirname(program), value))
      .filter(isModule),
  ),
];

const declaredBy = oncePerPackage(declarationsOf);
const mergedOf = oncePerPackage((each) => mergedModules(each, rootModulesOf(each)));

/** Replaces the modules in a copy of a package by those that its tarball has. */
export async function mergeInto(each, home) {
  if (!isMovable(each)) return;
  for (const file of filesOf(each).filter(isModule)) rmSync(join(home, file));
  for (const [file, text] of await mergedOf(each)) write(join(home, file), text);
}

/** Writes a file. `locate(specifier, path)` returns the specifier that the file at `path` must use. */
function writeLocated(path, content, locate, mode) {
  const mayImport = /\.([cm]?js|d\.[cm]?ts)$/.test(path) && content.includes('paxakos');
  write(
    path,
    mayImport ? replaceSpecifiers(path, String(content), (specifier) => locate(specifier, path)) : content,
    mode,
  );
}

/** Copies the files of a package to `home`. */
async function copyPackage(each, home, locate, replaced) {
  const merge = () => (replaced ? mergedModules(each, rootModulesOf(each), replaced) : mergedOf(each));
  const merged = isMovable(each) ? await merge() : undefined;
  const copy = (file, content, mode) => writeLocated(join(home, file), content, locate, mode);
  for (const [file, text] of [...(merged ?? []), ...declaredBy(each)]) copy(file, text);
  for (const file of filesOf(each).filter((path) => !path.endsWith('.d.ts') && !(merged && isModule(path))))
    copy(file, readFileSync(join(each.folder, file)), statSync(join(each.folder, file)).mode);
}

/** Completes the copy of a package that lies inside another one. */
function writeInnerFiles(each, home) {
  const { version, type, sideEffects, imports } = each.manifest;
  // For any other package, the manifest of the tarball says the same, and a file takes a block of the disk.
  if (imports !== undefined || !isMovable(each))
    write(join(home, 'package.json'), `${JSON.stringify({ version, type, sideEffects, imports })}\n`);
  for (const { file } of entryPointsOf(each).filter((entryPoint) => !entryPoint.file.endsWith('/index.js'))) {
    const index = join(home, indexFolderOf(file), 'index.js');
    if (existsSync(index)) throw new Error(`${each.manifest.name}: rename ${file}, or the folder of the same name`);
    writeReExport(index, `../${posix.basename(file)}`);
  }
}

/**
 * Writes the link from the tarball `from` to an entry point of a shared package. The link lists only the names that are `imported`, so
 * that a new export of that package does not change this tarball.
 */
async function writeLink(from, { each, specifier, file }, { packages, imported }, target) {
  const needed = each.manifest.name;
  const isCarried = contentsOf(from, packages).carried.includes(each);
  const used = imported.filter((entry) => entry.specifier === linkNameOf(specifier)).map((entry) => entry.name);
  const needsAll = !isCarried && used.includes(allNames);
  const listed = needsAll ? Object.keys(await import(pathToFileURL(join(each.folder, file)).href)) : used;
  const names = [...new Set(listed)].sort((a, b) => (a < b ? -1 : 1));
  const holders = holdersBefore(from, needed, packages);
  const link = { name: linkNameOf(specifier), needed, holders, folder: sharedFolderOf(each, file), isCarried, names };
  for (const [path, text] of linkFiles(from, link)) write(join(target, path), text);
}

/** Returns `{ specifier, name }` for each name that the modules of a tarball import. */
const importsIn = (target) =>
  pathsIn(target, '.')
    .filter((path) => path.endsWith('.js'))
    .flatMap((path) => importedNamesOf(path, readFileSync(join(target, path), 'utf8')));

async function writeCommonJs(target) {
  const modules = pathsIn(target, 'dist').filter(isModule).sort();
  for (const [file, text] of await commonJsCopies(target, modules)) {
    const required = (_call, name) => `require("${relativeSpecifier(file, commonJsLinkOf(name))}")`;
    write(join(target, file), text.replace(/\brequire\(["`](_[\w.-]+)["`]\)/g, required));
  }
}

/** Lets CommonJS require the entry points of a package that cannot have a copy. Node.js can do so, but Jest cannot. */
function writeCommonJsForwards(own, target) {
  for (const { file } of entryPointsOf(own))
    write(join(target, file.replace(/js$/, 'cjs')), `module.exports = require('./${posix.basename(file)}');\n`);
}

/**
 * Writes the declarations for CommonJS. They forward to those of the ES module, because a class with private fields does not fit a copy
 * of its own declaration. Under `node16`, the compiler follows such an import but reports it, although Node.js can require the module.
 */
function writeCommonJsTypes(own, target) {
  // The directive suppresses that report (TS1479). A directive that expects an error would fail under `nodenext`, which reports none.
  const directive =
    '// @ts-ignore TS1479: module node16 reports this import of an ES module, which Node.js can require';
  const shared = pathsIn(target, 'dist').filter((path) => /^dist\/bundled\/.*\/index\.d\.ts$/.test(path));
  for (const file of [...entryPointsOf(own).map((each) => each.file), ...shared]) {
    const stem = file.replace(/\.(js|d\.ts)$/, '');
    write(join(target, `${stem}.d.cts`), `${directive}\nexport * from './${posix.basename(stem)}.js';\n`);
  }
}

/** Lets the main entry point export the `createNode` that warns of unused packages. */
function writeCreateNode(target, locate) {
  const text = readFileSync(join(root, 'scripts/pack/create-node.mjs'), 'utf8');
  writeLocated(join(target, 'dist/create-node.js'), text, locate);
  appendFileSync(join(target, 'dist/index.js'), "export { createNode } from './create-node.js';\n");
}

/** Writes the code of the tarball of a package into `target`. The manifest must be there already. */
export async function writeCode(own, packages, target) {
  const { name } = own.manifest;
  const { carried, shared } = contentsOf(name, packages);
  const homeOf = (each) =>
    each === own && !shared.includes(own) ? target : join(target, 'dist/bundled', shortNameOf(each.manifest));
  const entryPoints = [...carried, ...shared.filter(({ manifest }) => manifest.name !== 'paxakos')].flatMap((each) =>
    entryPointsOf(each).map((entryPoint) => ({ each, ...entryPoint })),
  );
  const linked = new Set();
  const inlined = inlinedIn(name, packages);
  function locate(specifier, importer) {
    const script = inlined.length > 0 ? inlinedPathOf(specifier) : undefined;
    if (script !== undefined && !importer.endsWith('.d.ts')) return relativeSpecifier(importer, join(target, script));
    const found = entryPoints.find((entryPoint) => entryPoint.specifier === specifier);
    if (found === undefined) return specifier;
    if (!shared.includes(found.each)) return relativeSpecifier(importer, join(homeOf(found.each), found.file));
    if (needsPreset(name, packages)) return `paxakos/${sharedFolderOf(found.each, found.file)}`;
    linked.add(found);
    return linkNameOf(specifier);
  }

  if (shared.includes(own))
    for (const { specifier, file } of entryPointsOf(own)) {
      const path = join(target, file);
      writeReExport(path, isReplaceable(name) ? relativeSpecifier(path, join(homeOf(own), file)) : locate(specifier));
    }
  for (const each of carried) {
    await copyPackage(each, homeOf(each), locate, replacedModulesOf(each, packages));
    if (homeOf(each) !== target) writeInnerFiles(each, homeOf(each));
  }
  if (name === 'paxakos' || name === '@paxakos/core') writeCreateNode(target, locate);
  if (name === 'paxakos') write(join(target, 'dist/carried.json'), `${JSON.stringify(carriedVersionsOf(packages))}\n`);

  const fixed = carried.find((each) => !isMovable(each));
  if (fixed !== undefined && name === 'paxakos')
    throw new Error(`${fixed.manifest.name} uses import.meta, so paxakos would work neither in Jest nor in a bundle`);
  const { libraries, programs } = await inlinedFiles(inlined);
  for (const [file, text] of libraries) writeLocated(join(target, file), text, locate);
  if (fixed === undefined) await writeCommonJs(target);
  else writeCommonJsForwards(own, target);
  writeCommonJsTypes(own, target);
  for (const [file, text] of programs) {
    const path = join(target, file);
    writeLocated(path, text, locate);
    // No application steps through the command line, so its copy saves room.
    if (isModule(file)) write(path, minified(path, readFileSync(path, 'utf8')));
  }
  const imported = linked.size === 0 ? [] : importsIn(target);
  for (const entryPoint of linked) await writeLink(name, entryPoint, { packages, imported }, target);
}

/** Writes all files of the tarball of a package into `target`. With the `released` versions, the tarball is for a registry. */
export async function writeBundle(own, packages, target, { released } = {}) {
  const manifest = released === undefined ? bundleManifest(own, packages) : registryManifest(own, packages, released);
  write(join(target, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  await writeCode(own, packages, target);
  cpSync(join(own.folder, 'README.md'), join(target, 'README.md'));
  cpSync(join(root, 'LICENSE'), join(target, 'LICENSE'));
}
