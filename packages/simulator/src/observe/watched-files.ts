import type { FileSystem, OpenFile } from '@paxakos/storage-fs/internal/file-system';

/** Wraps a file system. `onError` receives each error's code before the error reaches the caller. */
export function watchedFiles(files: FileSystem, onError: (code: string | undefined) => void): FileSystem {
  const report = (error: unknown): never => {
    onError((error as { code?: string } | undefined)?.code);
    throw error;
  };
  const watched = async (path: string, how: 'read' | 'write' | 'create'): Promise<OpenFile> => {
    const file = await files.open(path, how).catch(report);
    return {
      read: (target, position) => file.read(target, position).catch(report),
      write: (buffers, position) => file.write(buffers, position).catch(report),
      sync: () => file.sync().catch(report),
      length: () => file.length().catch(report),
      close: () => file.close().catch(report),
    };
  };
  return {
    makeDirectory: (path) => files.makeDirectory(path).catch(report),
    list: (path) => files.list(path).catch(report),
    open: watched,
    rename: (from, to) => files.rename(from, to).catch(report),
    remove: (path) => files.remove(path).catch(report),
    syncDirectory: (path) => files.syncDirectory(path).catch(report),
    lock: (directory, onLost) => files.lock(directory, onLost).catch(report),
    uniqueId: () => files.uniqueId(),
    atEndOfTurn: (callback) => files.atEndOfTurn(callback),
    ...(files.after !== undefined && { after: files.after.bind(files) }),
    ...(files.space !== undefined && { space: files.space.bind(files) }),
  };
}
