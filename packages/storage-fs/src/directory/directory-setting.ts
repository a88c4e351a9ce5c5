import { homedir } from 'node:os';
import { isAbsolute, join, parse, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { InvalidError } from '@paxakos/core/contracts';
import { hasInvisible, showText } from '@paxakos/settings';
import { readdir, realpath, stat } from '../files/file-calls.ts';
import { isAbsence } from '../lock/claim-file.ts';
import type { Located } from '../stable-storage.ts';
import { codeOf, isShortage, unlessShortage } from '../storage-errors.ts';
import { buildFolderOf } from './build-folder.ts';
import { holdsBackup, isData, nodeAbove, nodesBelow } from './nested-nodes.ts';
import { programPackage, usesProgramAsTool } from './program-package.ts';
import { type PathReading, pathProblemOf, readPath, separator } from './read-path.ts';
import { isTestRun } from './test-run.ts';

/**
 * Resolves the option `directory` to the directory that the node must use.
 *
 * A node that opens the wrong directory starts empty, without its data and its votes. Earlier releases took the option literally, and created
 * directories such as `data\r` or `./~/data`. A node must still find its data there, both with the same option and after someone has corrected
 * the option. So `locate` looks for data at the literal path, then at the cleaned path, and then at other misspellings of that path. It only
 * reads, and rejects if the choice is ambiguous.
 */
export class DirectorySetting {
  readonly #text: string;
  readonly #base = process.cwd();
  readonly #reading: PathReading;

  constructor(text: string) {
    this.#text = text;
    this.#reading = readPath(text);
  }

  /** The directory that the text of the option names, without looking at the disk. */
  get expected(): string {
    return resolve(this.#base, 'path' in this.#reading ? this.#reading.path : this.#text);
  }

  /** Chooses the directory, and changes nothing. Rejects with an `InvalidError` if the choice is not certain. */
  async locate(): Promise<Located> {
    const located = await this.#choose();
    const build = await buildFolderOf(located.directory);
    if (build === undefined) return located;
    const problem = `that directory lies in ${showText(build)}, which the next build deletes`;
    const remedy = 'pass an absolute path outside the build';
    if (!(await holdsData(located.directory))) throw this.#refusal(problem, remedy);
    const { message } = this.#refusal(problem, `stop the node, move the directory, and ${remedy}`);
    return { ...located, trouble: { type: 'misspelled', reason: message } };
  }

  async #choose(): Promise<Located> {
    const literal = resolve(this.#base, this.#text);
    if ('problem' in this.#reading) return await this.#locateSuspicious(literal, this.#reading.problem);
    const { expected } = this;
    const hasData = await holdsData(expected);
    // Prefer the literal path even if the cleaned path also holds data. The node used the literal path when it last ran with this option, so its
    // latest votes are there.
    if (literal !== expected && (await this.#isLiteralAccessible()) && (await holdsData(literal)))
      return this.#instead(literal, hasData);
    if (hasData) return await this.#fromPackage(expected, true);
    const [only, ...more] = await misspellingsOf(expected, this.#base);
    if (only === undefined) return await this.#locateEmpty(expected);
    if (more.length === 0) return this.#instead(only, false);
    const found = [only, ...more].map((each) => showText(each)).join(' and ');
    throw this.#refusal(
      `that directory holds no data, but ${found} do`,
      `rename the right one to ${showText(expected)}`,
    );
  }

  /**
   * Resolves to false if the option, taken literally, is a relative path and the working directory is inaccessible, as can happen under `sudo -u`.
   * Taken literally, a `file:` URL or `~/data` is a relative path too.
   */
  async #isLiteralAccessible(): Promise<boolean> {
    return (
      isAbsolute(this.#text) ||
      (await stat(`${this.#base}/.`).then(
        () => true,
        (error: unknown) => codeOf(error) !== 'EACCES',
      ))
    );
  }

  async #locateSuspicious(literal: string, problem: string): Promise<Located> {
    const remedy = 'if the name is right, pass it as a file: URL';
    if (!(await holdsData(literal))) {
      if (!(await isBelowOddParent(this.#text, this.#base)))
        throw this.#refusal(problem, `correct the path; ${remedy}`);
      await this.#locateEmpty(literal);
    }
    const reason = `directory is ${showText(this.#text)}, and ${problem}. The node uses ${showText(literal)}: ${remedy}; otherwise stop the node, rename the directory, and correct the option`;
    return { directory: literal, trouble: { type: 'misspelled', reason } };
  }

  /**
   * Checks a directory that holds no data. Rejects if the path is probably wrong: a subdirectory holds a node's data, or the parent holds a restored
   * backup.
   */
  async #locateEmpty(directory: string): Promise<Located> {
    const below = await nodesBelow(directory);
    if (below.length > 0) {
      const found = below.slice(0, 5).map((each) => showText(each));
      throw this.#refusal(
        `that directory holds no data, and a node's data lies below it, in ${found.join(', ')}. A node here would begin empty`,
        'name the directory of this node, or move the files from there up. To restore a backup into exactly this directory, empty it and run ' +
          'paxakos restore FILE --data DIRECTORY. To begin empty, move the data out, or into a folder .old',
      );
    }
    const above = await nodeAbove(directory);
    if (above === undefined) return await this.#fromPackage(directory, false);
    const problem = `that directory holds no data, and lies in ${showText(above)}, which holds a node's data. A node here begins empty`;
    const remedy = `to use that data, name ${showText(above)}; for another node, choose a directory outside it`;
    // Refuse only if the parent holds a restored backup. For other data, just warn: a program may keep further nodes inside its first node's
    // directory, and start them in any order.
    if (await holdsBackup(above)) throw this.#refusal(problem, remedy);
    return { directory, trouble: { type: 'misspelled', reason: this.#refusal(problem, remedy).message } };
  }

  /**
   * Checks whether the option is a relative path that leads to other data if it starts at the program's package, and not at the working directory.
   * Rejects if a node would begin empty because of that, and otherwise warns.
   */
  async #fromPackage(directory: string, hasData: boolean): Promise<Located> {
    const path = 'path' in this.#reading ? this.#reading.path : directory;
    const home = isAbsolute(path) ? undefined : await programPackage();
    if (home === undefined) return { directory };
    const usual = resolve(home, path);
    if (!(await holdsOtherData(usual, directory))) return { directory };
    const effect = hasData ? 'These are separate clusters' : 'A node there begins empty';
    const problem = `it leads from the current directory to ${showText(directory)}, and not to the data in ${showText(usual)}. ${effect}`;
    const refusal = this.#refusal(problem, 'pass the absolute path of the directory that you mean');
    // A test starts the program in a temporary folder on purpose. A package of a workspace may run a tool that the workspace has installed.
    if (!hasData && !isTestRun() && !(await usesProgramAsTool(home, this.#base))) throw refusal;
    return { directory, trouble: { type: 'misspelled', reason: refusal.message } };
  }

  #instead(directory: string, hasOtherData: boolean): Located {
    const expected = showText(this.expected);
    const remedy = hasOtherData
      ? `${expected} holds other data, which the node ignores: stop the node, move ${expected} away, and give its name to the directory in use`
      : `stop the node, and rename that directory to ${expected}`;
    const reason = `directory is ${showText(this.#text)}, but the node uses ${showText(directory)}, which holds its data: ${remedy}`;
    return { directory, trouble: { type: 'misspelled', reason } };
  }

  #refusal(problem: string, remedy: string): InvalidError {
    return new InvalidError('directory', this.#text, remedy, `is ${showText(this.#text)}, but ${problem}`);
  }
}

/**
 * Resolves to true if a directory holds a node's data. An unreadable directory counts too, so that opening it reports the real error. A shortage
 * rejects instead: it may be over by then, and the node would begin empty in a directory that never existed (H126).
 */
async function holdsData(directory: string): Promise<boolean> {
  try {
    return (await readdir(directory)).some(isData);
  } catch (error) {
    if (isShortage(error)) throw error;
    return !isAbsence(error) && codeOf(error) !== 'ENAMETOOLONG';
  }
}

/**
 * Resolves to true if `other` holds data and is a different directory. Compares real paths, because two deployments may link to the same
 * directory.
 */
async function holdsOtherData(other: string, directory: string): Promise<boolean> {
  if (other === directory || !(await readdir(other).catch(() => [])).some(isData)) return false;
  const [one, own] = await Promise.all([other, directory].map((each) => realpath(each).catch(() => each)));
  return one !== own;
}

/**
 * Resolves to true if each name in `path` that looks like a typo (see `pathProblemOf`) belongs to a parent directory that already exists, such as a
 * user's home directory. The name is then probably intended.
 */
async function isBelowOddParent(path: string, base: string): Promise<boolean> {
  const names = path.split(separator);
  const oddEnd = names.findLastIndex((name) => pathProblemOf(name) !== undefined) + 1;
  if (oddEnd === 0 || names.slice(oddEnd).join('') === '') return false;
  return (await stat(resolve(base, names.slice(0, oddEnd).join('/'))).catch(unlessShortage(undefined))) !== undefined;
}

/** Returns the directories with data that an earlier release has created for other spellings of `directory`. */
async function misspellingsOf(directory: string, base: string): Promise<readonly string[]> {
  const namesOf = (path: string): readonly string[] => path.split(separator).filter((name) => name !== '');
  const { root } = parse(directory);
  const absolute = namesOf(directory.slice(root.length));
  const fromBase = namesOf(relative(base, directory));
  // The ways in which the option may have named the directory, as paths from `base`. Absolute forms are included, because a stray quote or space in
  // front of an absolute path makes that path relative.
  const spellings = [
    fromBase,
    ['.', ...fromBase],
    ['', ...absolute],
    ['~', ...namesOf(relative(homeOr(base), directory))],
    namesOf(pathToFileURL(directory).href),
  ];
  const found = await Promise.all([follow(root, absolute), ...spellings.map((names) => follow(base, names))]);
  return [...new Set(found.flat())].filter((each) => each !== directory).sort();
}

/**
 * Descends from `parent` along the path segments in `names`, and resolves to the directories with data that it reaches. A name on disk also matches
 * if it differs only by surrounding quotes or spaces, by a comment, or by invisible characters.
 */
async function follow(parent: string, names: readonly string[]): Promise<readonly string[]> {
  const [name = '', ...rest] = names;
  const listed = await readdir(parent).catch(unlessShortage<string[]>([]));
  const next = listed.filter((each) => each !== name && bareName(each) === name);
  if (name !== '') next.push(name);
  const found = await Promise.all(next.map((each) => follow(join(parent, each), rest)));
  return names.length === 0 && listed.some(isData) ? [parent, ...found.flat()] : found.flat();
}

function bareName(name: string): string {
  const visible = hasInvisible(name) ? name.replace(/./gsu, (each) => (hasInvisible(each) ? '' : each)) : name;
  return visible.replace(/ #(?!\d).*/s, '').replace(/^[ "'`]+|[ "'`]+$/g, '');
}

/** Returns the home directory, or `fallback` if there is none, as for some users in a container. */
function homeOr(fallback: string): string {
  try {
    return homedir();
  } catch {
    return fallback;
  }
}
