import type { AnyLogEntry, AppendOptions, Commit } from '@paxakos/core/contracts';
import { isPaxakosError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { never, TimeLimit } from '@paxakos/core/plugin-kit';
import { isEntryRefusal } from '@paxakos/errors/internal';

/**
 * The result of a search for a majority. `'found'`: a majority answered. `'none'`: no majority answered in time. `'unclear'`: neither is
 * certain.
 */
export type MajoritySearchResult = 'found' | 'none' | 'unclear';

/** The number of requests that a non-leader sends in one search for a majority. There are several, so that a single lost message does not matter. */
const asks = 3;

const foundBy: ReadonlySet<string> = new Set(['PAXAKOS_LOST', 'PAXAKOS_CONVERGED']);
/**
 * Error codes indicating that no majority is answering. `PAXAKOS_OVERLOADED` is one of them, because a cut-off leader's appends pile up
 * until the queue is full.
 */
const missedBy: ReadonlySet<string> = new Set(['PAXAKOS_NO_QUORUM', 'PAXAKOS_ABORTED', 'PAXAKOS_OVERLOADED']);

/**
 * Tries to reach a majority for up to `limitMs()`, which may grow during the search. If the node leads, it appends `entry`, or a no-op. Otherwise, it
 * only asks the other nodes for their progress. The append is not retried and starts no election. Resolves immediately if the node stops.
 */
export function findMajority(
  host: InternalHost,
  limitMs: () => number,
  entry: (() => AnyLogEntry) | undefined,
): Promise<MajoritySearchResult> {
  const { clock, node, signal } = host;
  // A leader that is cut off no longer has the status `leading`, but still has its mandate, so check both.
  const wasLeading = node.status === 'leading' || host.mandate() !== undefined;
  const times = wasLeading ? 1 : asks;
  const ending = new AbortController();
  return new Promise((resolve) => {
    const cancels: (() => void)[] = [];
    const end = (searchResult: MajoritySearchResult): void => {
      for (const cancel of cancels) cancel();
      signal.removeEventListener('abort', onStop);
      ending.abort();
      resolve(searchResult);
    };
    const onStop = (): void => end('unclear');
    const ask = async (): Promise<void> => {
      const result = await appended(host, entry, { leadership: 'check', retry: never, signal: ending.signal });
      // If this node was leading, an error such as `LostError` does not show that a majority can be reached.
      const isClear = result === 'found' || result === 'committed';
      if (result === 'committed' || (isClear && !wasLeading)) end('found');
      else if (result === 'unclear' || isClear) end('unclear');
    };
    signal.addEventListener('abort', onStop, { once: true });
    const waitFrom = (waitedMs: number): void => {
      const ms = limitMs();
      if (ms <= waitedMs) end('none');
      else cancels.push(new TimeLimit(clock, ms - waitedMs, () => waitFrom(ms)).cancel);
    };
    waitFrom(0);
    for (let index = 1; index < times; index += 1)
      cancels.push(clock.after((limitMs() * index) / times, () => void ask()));
    void ask();
  });
}

/** Appends the application's entry or a no-op. Returns what the result shows about the connection to a majority. */
async function appended(
  { appendNoop, node, reportError }: InternalHost,
  entry: (() => AnyLogEntry) | undefined,
  options: AppendOptions,
): Promise<MajoritySearchResult | 'committed'> {
  const classified = (append: Promise<Commit<unknown>>): Promise<MajoritySearchResult | 'committed'> =>
    append.then(() => 'committed', resultOf);
  if (entry === undefined) return classified(appendNoop(options));
  try {
    await node.append(entry(), options);
    return 'committed';
  } catch (error) {
    if (isPaxakosError(error) && !isEntryRefusal(error)) return resultOf(error);
    // An invalid entry must not stop the heartbeats: a no-op replaces it.
    reportError('entry', error);
    return classified(appendNoop(options));
  }
}

function resultOf(error: unknown): MajoritySearchResult {
  const { code } = error as { readonly code: string };
  if (foundBy.has(code)) return 'found';
  return missedBy.has(code) ? 'none' : 'unclear';
}
