import { isPaxakosError, type StorageError } from '../../contracts/index.ts';

/** Returns true if a storage has refused a call only for a shortage that may end, and still works. */
export function isTransient(error: unknown): boolean {
  return isPaxakosError(error) && (error as StorageError).isTransient === true;
}
