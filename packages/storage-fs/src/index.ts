export { fsStorage } from './fs-storage.ts';
export type { DirectoryWait } from './lock/directory-wait.ts';
export type { FsStorageOptions } from './storage-options.ts';
