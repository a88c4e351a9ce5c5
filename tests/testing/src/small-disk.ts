import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { dataFolder, type TestEnd } from './data-folder.ts';

const tmpfs = (size: string): string[] => ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs'];

export function canMount(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-'));
  const isMounted = spawnSync('mount', [...tmpfs('1m'), folder]).status === 0;
  if (isMounted) execFileSync('umount', ['-l', folder]);
  rmdirSync(folder);
  return isMounted;
}

/** Mounts a small file system until the test ends, and returns its folder. */
export function smallDisk(t: TestEnd, size = '1m'): string {
  const folder = dataFolder(t);
  execFileSync('mount', [...tmpfs(size), folder]);
  t.teardown(() => void execFileSync('umount', ['-l', folder]));
  return folder;
}

export function resizeDisk(folder: string, size: string): void {
  execFileSync('mount', ['-o', `remount,size=${size}`, folder]);
}
