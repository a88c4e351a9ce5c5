import { codeOf } from './store-map.ts';

/**
 * Awaits work that several calls share. The work runs with the signal of one of them, so it fails if that call times out. Each other call then
 * calls `join` again, which starts the work anew.
 */
export async function awaitShared<Result>(signal: AbortSignal, join: () => Result): Promise<Awaited<Result>> {
  for (;;) {
    try {
      return await join();
    } catch (error) {
      if (codeOf(error) !== 'PAXAKOS_ABORTED' || signal.aborted) throw error;
    }
  }
}
