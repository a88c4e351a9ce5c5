import { randomBytes } from 'node:crypto';
import { readdir, readFile, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { InvalidError } from '@paxakos/core/contracts';
import { giveToOwner, makeDirectory, syncDirectory } from '@paxakos/storage-fs/internal';

/** The file that describes the result in a finished folder. It cannot clash with a node's directory, whose name never begins with a dot. */
const receiptName = '.migration.json';

/** The folder for the new directories. It appears complete or not at all, because it is filled under another name. */
export class TargetFolder {
  readonly path: string;
  /** One of the old directories. If the migration runs under sudo, the owner of this directory becomes the owner of the new ones. */
  readonly #former: string | undefined;

  private constructor(path: string, former: string | undefined) {
    this.#former = former;
    this.path = path;
  }

  /** Rejects with an `InvalidError` if filling the folder would change an old directory. */
  static async at(to: string, from: readonly string[]): Promise<TargetFolder> {
    const path = await withoutLinks(resolve(to));
    for (const old of await Promise.all(from.map((each) => withoutLinks(resolve(each))))) {
      if (isWithin(path, old) || isWithin(old, path))
        throw new InvalidError(
          'to',
          to,
          `it overlaps with the old directory ${old}; rename the old one, or choose a new folder`,
        );
    }
    return new TargetFolder(path, from[0]);
  }

  /**
   * Lets `write` fill the folder, and resolves to true. `receipt` describes the result, and is stored in the folder. If an earlier run has stored the
   * same receipt, writes nothing, and resolves to false.
   */
  async fill(receipt: string, write: (folder: string) => Promise<void>): Promise<boolean> {
    const parent = dirname(this.path);
    await makeDirectory(parent);
    const isDone = await this.#isDone(receipt);
    if (!isDone) {
      await this.#removeDrafts();
      const draft = this.#newDraft();
      await makeDirectory(draft);
      await giveToOwner(draft, this.#former);
      try {
        await write(draft);
        await writeFile(join(draft, receiptName), receipt, { flag: 'wx', flush: true });
        await giveToOwner(join(draft, receiptName));
        await syncDirectory(draft);
        await rename(draft, this.path);
      } finally {
        await rm(draft, { recursive: true, force: true });
      }
    }
    await syncDirectory(parent);
    return !isDone;
  }

  async #isDone(receipt: string): Promise<boolean> {
    const stats = await stat(this.path).catch(() => undefined);
    if (stats === undefined) return false;
    if ((await readFile(join(this.path, receiptName), 'utf8').catch(() => '')) === receipt) return true;
    if (!stats.isDirectory() || (await readdir(this.path)).length > 0)
      throw new InvalidError('to', this.path, 'it contains other data; choose a new folder');
    if (stats.dev !== (await stat(dirname(this.path))).dev)
      throw new InvalidError('to', this.path, 'it is the root of a volume; choose a new folder in it');
    return false;
  }

  /** Deletes the temporary folders of killed runs. Each is renamed first, so that a run that is still active cannot publish a half-deleted folder. */
  async #removeDrafts(): Promise<void> {
    const prefix = `.${basename(this.path)}.migrating-`;
    for (const name of await readdir(dirname(this.path))) {
      if (!name.startsWith(prefix) || !/^[0-9a-f]{16}$/.test(name.slice(prefix.length))) continue;
      const doomed = this.#newDraft();
      await rename(join(dirname(this.path), name), doomed);
      await rm(doomed, { recursive: true, force: true });
    }
  }

  #newDraft(): string {
    return join(dirname(this.path), `.${basename(this.path)}.migrating-${randomBytes(8).toString('hex')}`);
  }
}

function isWithin(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** Resolves the symbolic links in that part of a path that exists. */
function withoutLinks(path: string): Promise<string> {
  return realpath(path).catch(async () =>
    dirname(path) === path ? path : join(await withoutLinks(dirname(path)), basename(path)),
  );
}
