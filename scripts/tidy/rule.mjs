// A rule is `{ title, check, bad, good }`. `check(files)` receives a map from path to text, and returns one line for each problem. `bad`
// and `good` are lists of examples. The rule must find a problem in each example in `bad`, and none in `good`.

/** Creates a rule that checks each file separately. `where(path)` selects the files, and `check(path, text)` returns their problems. */
export function fileRule({ title, where, check, bad, good = [] }) {
  return {
    title,
    bad,
    good,
    check: (files) =>
      [...files].flatMap(([path, text]) =>
        where(path) ? [...check(path, text)].map((found) => `${path}${found}`) : [],
      ),
  };
}

export const isScript = (path) => /\.(ts|tsx|mts|js|mjs|cjs)$/.test(path);
export const isSource = (path) => /^packages\/(.+\/)?src\/.+\.ts$/.test(path);
export const isIndex = (path) => path.endsWith('/index.ts');

/** Returns the folder of the package that contains a file, such as `packages/core` or `bench`. */
export const packageOf = (path) =>
  /^(packages\/decorations\/[^/]+|packages\/[^/]+|tests\/(?!releases)[^/]+|bench|examples|playground|scripts|site)\//.exec(
    path,
  )?.[1];
