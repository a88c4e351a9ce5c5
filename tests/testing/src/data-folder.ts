import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs a function at the end of a test. AVA's `t` implements this interface. */
export interface TestEnd {
  teardown(end: () => void | Promise<void>): void;
}

/** Creates a directory that is deleted after the test. */
export function dataFolder(t: TestEnd): string {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-demo-'));
  t.teardown(() => {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
    // If the last `stat` has met a socket, Node.js stops following links, and the imports of other tests load packages twice.
    statSync(tmpdir());
  });
  return folder;
}
