// Turns the compiled modules of a package into the scripts of a tarball: a few ES modules, and a CommonJS copy for Jest.
import { join, posix } from 'node:path';
import { rolldown } from 'rolldown';
import { minifySync } from 'rolldown/utils';

const minify = {
  compress: { target: 'es2025', keepNames: { function: true, class: true } },
  mangle: { keepNames: true },
};

/** Returns an ES module without its white space and local names. Functions and classes keep their names, for stack traces. */
export const minified = (path, text) => minifySync(path, text, { ...minify, module: true }).code;

/** Resolves to a map from the path of each generated script to its text. */
export async function generate(options, output) {
  const build = await rolldown({
    ...options,
    platform: 'node',
    tsconfig: false,
    experimental: { attachDebugInfo: 'none' },
    logLevel: 'silent',
  });
  try {
    // The name of an error is the name of its class.
    const chunks = (await build.generate({ keepNames: true, comments: false, ...output })).output;
    return new Map(chunks.map(({ fileName, code }) => [fileName, withBundlerHints(code)]));
  } finally {
    await build.close();
  }
}

/** Returns the options for the entry points `files`, which are paths within `folder`. Imports of other packages stay. */
const ownModules = (folder, files) => ({
  cwd: folder,
  input: Object.fromEntries(files.map((file) => [file.replace(/\.js$/, ''), join(folder, file)])),
  external: (specifier, _importer, isResolved) => !isResolved && /^[\w@]/.test(specifier) && !/^\w:/.test(specifier),
});

const replacing = (texts) =>
  Object.entries(texts).map(([path, text]) => ({
    load: { filter: { id: new RegExp(`/${path}$`) }, handler: () => text },
  }));

/**
 * The packages whose entry points share a single script, because Node.js spends about a millisecond on each script, on each thread. A start
 * needs nearly all their code. Do not list a package that loads a part lazily, or of which only some entry points import Node.js modules.
 */
const loadedWhole = new Set(
  ['core', 'errors', 'leaser', 'link', 'logging', 'requests', 'schemas', 'storage-fs'].map(
    (name) => `@paxakos/${name}`,
  ),
);

/** Merges the modules of a package, because each file takes up a whole block of the disk. `replaced` has other texts for some paths. */
export const mergedModules = ({ folder, manifest }, files, replaced = {}) =>
  generate(
    { ...ownModules(folder, files), plugins: replacing(replaced) },
    {
      format: 'esm',
      chunkFileNames: posix.join('dist', 'shared-[name].js'),
      minifyInternalExports: false,
      ...(loadedWhole.has(manifest.name) && { codeSplitting: { groups: [{ name: 'code', test: /./ }] } }),
    },
  );

/** Converts each module into a `.cjs` file beside it. Jest has no `import()` by default, so that becomes `require` too. */
export const commonJsCopies = (folder, files) =>
  generate(ownModules(folder, files), {
    format: 'cjs',
    preserveModules: true,
    preserveModulesRoot: folder,
    entryFileNames: '[name].cjs',
    virtualDirname: 'dist/virtual',
    dynamicImportInCjs: false,
    esModule: true,
    exports: 'named',
    minify,
  });

/** webpack makes the import of a computed name fail, unless it has a hint. The compiler wraps each such name in this helper. */
function withBundlerHints(code) {
  return code.replaceAll(
    /\bimport\((?=__rewriteRelativeImportExtension)/g,
    '$&/* webpackIgnore: true */ /* @vite-ignore */ ',
  );
}
