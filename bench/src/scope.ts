import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { type Build, workspace } from './build.ts';

const remove = (directory: string): void => rmSync(directory, { recursive: true, force: true, maxRetries: 5 });

/** The directories of all open scopes. They share one exit listener, because Node.js warns if there are many. */
const directories = new Set<string>();
process.once('exit', () => {
  for (const directory of directories) remove(directory);
});

/** Owns a temporary directory, and the processes that use it. Disposing of the scope ends them, and deletes the directory. */
export class Scope implements AsyncDisposable {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'paxakos-bench-'));
  /** The build that the processes of this scope run. */
  readonly build: Build;
  readonly #owned: AsyncDisposable[] = [];

  constructor(build: Build = workspace) {
    this.build = build;
    directories.add(this.directory);
  }

  own<Owned extends AsyncDisposable>(owned: Owned): Owned {
    this.#owned.push(owned);
    return owned;
  }

  /** Returns a new, empty directory. */
  newDirectory(): string {
    return mkdtempSync(join(this.directory, 'd'));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // All at once, so that no node has the time to complain about the loss of its peers.
    await Promise.all(
      this.#owned
        .splice(0)
        .reverse()
        .map((owned) => owned[Symbol.asyncDispose]()),
    );
    directories.delete(this.directory);
    remove(this.directory);
  }
}
