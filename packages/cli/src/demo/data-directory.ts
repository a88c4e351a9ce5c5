import { createHash, randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { unusableData } from './unusable-data.ts';

/** The default data directory, relative to the current directory. */
export const dataDefault = 'data/paxakos-demo';

/** The ids of the nodes. */
export const nodeIds: readonly string[] = ['n1', 'n2', 'n3'];

/** The maximum length of a socket path, in bytes. It is below the limits of macOS (103 bytes) and Linux (107 bytes). */
const socketPathBytesMax = 96;

/** The directory that contains all files of one demonstration. */
export class DataDirectory {
  readonly path: string;
  /** The folder for the sockets: a subfolder, or a temporary folder if the path of the subfolder is too long for a socket. */
  readonly #socketFolder: string;

  /** Creates the directory if it does not exist. Throws a `CommandError` if that fails. */
  constructor(path: string) {
    try {
      makeFolder(resolve(path));
      this.path = realpathSync(resolve(path));
      this.#socketFolder = this.#makeSocketFolder();
    } catch (error) {
      throw unusableData(path, error);
    }
  }

  #makeSocketFolder(): string {
    const near = join(this.path, 'sockets');
    const key = createHash('sha256').update(this.path).digest('hex').slice(0, 16);
    const isShort = Buffer.byteLength(join(near, 'demo.sock')) <= socketPathBytesMax;
    const folder = isShort ? near : join(tmpdir(), `paxakos-${key}`);
    makeFolder(folder, 0o700);
    return folder;
  }

  /** Returns the storage directory of a node. */
  storageOf(id: string): string {
    return join(this.path, id);
  }

  /**
   * The address of the default bus: Unix sockets in this directory. The log does not contain the paths of the sockets, so the
   * directory can be moved while no node is running.
   */
  get busDefault(): string {
    return `tcp+unix://${this.#socketFolder.split('/').map(encodeURIComponent).join('/')}`;
  }

  /**
   * The cluster name. It is random, so that no other cluster on the same bus has it. It is stored in the directory, and is the
   * same in each run.
   */
  get cluster(): string {
    const path = this.#clusterPath;
    const made = `${path}.${process.pid}`;
    if (!existsSync(path)) {
      writeFileSync(made, `paxakos-demo-${randomBytes(8).toString('hex')}\n`);
      try {
        // Unlike a direct write, linking creates the complete file atomically, and never overwrites a file that another process created.
        linkSync(made, path);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      } finally {
        rmSync(made);
      }
    }
    return readFileSync(path, 'utf8').trim();
  }

  /** The socket that locks the directory for one demonstration. */
  get lockPath(): string {
    return join(this.#socketFolder, 'demo.sock');
  }

  /** The journal of the acknowledged operations. */
  get journalPath(): string {
    return join(this.path, 'acknowledged.jsonl');
  }

  /** Resolves to the last HTTP address that the node has reported. */
  async urlOf(id: string): Promise<string | undefined> {
    const text = await readFile(this.#urlPath(id), 'utf8').catch(() => '');
    return text.trim() === '' ? undefined : text.trim();
  }

  async writeUrl(id: string, url: string): Promise<void> {
    const path = this.#urlPath(id);
    await writeFile(`${path}.new`, `${url}\n`);
    await rename(`${path}.new`, path);
  }

  /** Deletes all data. The caller must hold the lock. */
  async clear(): Promise<void> {
    const paths = [
      this.journalPath,
      this.#clusterPath,
      ...nodeIds.flatMap((id) => [this.storageOf(id), this.#urlPath(id)]),
    ];
    for (const path of paths) await rm(path, { recursive: true, force: true });
  }

  get #clusterPath(): string {
    return join(this.path, 'cluster');
  }

  #urlPath(id: string): string {
    return join(this.path, `${id}.url`);
  }
}

/** Creates a folder and its missing parents, one after another. Node.js's recursive `mkdir` hangs on paths in `/proc`. */
function makeFolder(path: string, mode = 0o777): void {
  const missing: string[] = [];
  for (let at = path; !existsSync(at); at = dirname(at)) missing.unshift(at);
  for (const each of missing) {
    try {
      mkdirSync(each, { mode });
    } catch (error) {
      // Another process has created the folder in the meantime.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
  if (statSync(path).isDirectory()) return;
  throw Object.assign(new Error(`ENOTDIR: ${path} is not a directory`), { code: 'ENOTDIR' });
}
