import { type AnyLogEntry, type AppendOptions, isPaxakosError } from '@paxakos/core/contracts';
import { type InternalHost, withEffect } from '@paxakos/core/internal';
import { pause, randomId } from '@paxakos/core/plugin-kit';
import { CheckQueue } from '@paxakos/requests';
import { allowedFormat } from '../maps/member/batch-format.ts';
import { CombinedState } from '../state/combined/combined-state.ts';
import { currentState } from '../state/combined/coordinated.ts';
import { encodeBatch } from '../state/entries/map-batch.ts';
import { mapsVersion } from '../state/entries/map-entry.ts';

const pollMs = 10;

/**
 * Gives the handlers of the application the latest rules of `plan`, such as its limit of data. These rules depend on the format of the maps, and no
 * member knows in advance what a handler will plan. So an empty batch moves the maps to the highest allowed format before an entry of the application.
 */
export function raiseFormatForHandlers(host: InternalHost): void {
  const queue = new CheckQueue({ clock: host.clock, signal: host.signal });
  const library = new CombinedState(undefined);
  let format: number | undefined;
  let raising: Promise<void> | undefined;
  const isBehind = (): boolean => {
    if (format === mapsVersion) return false;
    format = currentState(host)?.maps.format;
    return format !== undefined && format < (host.awaitsFormats() ? mapsVersion : allowedFormat(host));
  };
  const raiseFor = (options: AppendOptions): Promise<void> | undefined => {
    if (!isBehind()) return undefined;
    raising ??= raise(host, options).finally(() => {
      raising = undefined;
    });
    // All callers may have been aborted.
    raising.catch(() => {});
    return raising;
  };
  host.aroundAppend(
    (next) => (entry, options) => queue.run({ options, value: raiseFor(options), pass: () => next(entry, options) }),
    { mayWait: true, skips: (type) => library.coordinates(type) || (queue.isIdle && !isBehind()) },
  );
}

/**
 * Rejects with the effect `'none'` if no majority answers. The waiting calls must fail then: otherwise, they would wait for a majority a second
 * time, and could commit under the former rules. After any other failure, the former rules stay until the next call.
 */
async function raise(host: InternalHost, { retry }: AppendOptions): Promise<void> {
  while (host.awaitsFormats() && !host.signal.aborted) await pause(host.clock, pollMs, host.signal);
  try {
    // A new member may learn the formats of its peers only during the first append.
    for (let format: number = currentState(host)?.maps.format ?? 0; format < allowedFormat(host);) {
      format = allowedFormat(host);
      const entry = { id: randomId(host.random), type: 'map/batch', bytes: encodeBatch([], 0, format) };
      const commit = await host.node.append(entry as AnyLogEntry, retry && { retry });
      await commit.applied();
    }
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_NO_QUORUM') || isPaxakosError(error, 'PAXAKOS_UNFOUNDED'))
      throw withEffect(error, 'none');
  }
}
