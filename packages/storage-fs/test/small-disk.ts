import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryDirectory } from './temporary-directory.ts';

const tmpfs = ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs'];

export function canMount(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-'));
  const isMounted = spawnSync('mount', [...tmpfs, folder]).status === 0;
  if (isMounted) execFileSync('umount', ['-l', folder]);
  rmdirSync(folder);
  return isMounted;
}

/** Mounts a file system of 1 MiB until the test ends. Resolves to its folder. */
export async function smallDisk(t: ExecutionContext): Promise<string> {
  const folder = await temporaryDirectory(t);
  execFileSync('mount', [...tmpfs, folder]);
  t.teardown(() => execFileSync('umount', ['-l', folder]));
  return folder;
}
