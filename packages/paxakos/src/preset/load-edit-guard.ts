import { type AnyState, defineDecoration, type StateFactory } from '@paxakos/core';
import { spelledFlags } from '@paxakos/core/internal';
import { isFsStorage } from '@paxakos/storage-fs/internal';
import type { GuardedParts, GuardOptions } from '../edits/guard-edits.ts';

/**
 * Loads the edit guard, which detects at startup that the code of the state was edited. The guard is used only if the application has its own state,
 * and stores it in a directory. Invalid states and flags are left for `createNode` to refuse.
 */
export async function loadEditGuard(
  own: GuardedParts['own'],
  storage: GuardedParts['storage'],
  options: GuardOptions & { readonly flags: Readonly<Record<string, boolean>> },
): Promise<GuardedParts> {
  const name = 'editGuard';
  const unguarded: GuardedParts = {
    own,
    storage,
    decorations: [],
    observed: (whole) => whole,
    equipped: async (node) => node,
  };
  // If the flag turns the guard off, install an empty decoration, because each flag must name a known decoration.
  if (spelledFlags(Object(options.flags), [name])[name] === false)
    return { ...unguarded, decorations: [defineDecoration()({ name, install: () => ({}) }) as never] };
  if (typeof own?.create !== 'function' || typeof own.thaw !== 'function' || !isFsStorage(storage)) return unguarded;
  return (await import('../edits/guard-edits.ts')).guardEdits(own as StateFactory<AnyState>, storage, options);
}
