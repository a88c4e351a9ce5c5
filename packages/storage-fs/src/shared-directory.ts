// What the processes that share one member, and the command line, need to know about its directory. Applications use `startReplica`.
import { DirectorySetting } from './directory-setting.ts';
import { refuseEarlyFormat } from './early-format.ts';
import { nodeFileSystem } from './node-file-system.ts';
import type { Located } from './stable-storage.ts';

export { holderOf } from './directory-lock.ts';
export { placedBackup } from './placed-backup.ts';
export { withShortPath } from './with-short-path.ts';

/** Returns a function that finds the directory for the option `directory`. A relative path begins at the directory that is current now. */
export function directoryLocator(option: string): { readonly expected: string; locate(this: void): Promise<Located> } {
  const setting = new DirectorySetting(option);
  const locate = async (): Promise<Located> => {
    const located = await setting.locate();
    await refuseEarlyFormat(nodeFileSystem, located.directory);
    return located;
  };
  return { expected: setting.expected, locate };
}
