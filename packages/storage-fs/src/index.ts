export type { DirectoryWait } from './directory-wait.ts';
export { fsStorage } from './fs-storage.ts';
export type { FsStorageOptions } from './storage-options.ts';
