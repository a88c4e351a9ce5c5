// Logs the progress of a slow start. A large directory takes a minute to load, and an operator might restart a silent process as hung.
import { type Clock, type Storage, type StorageProgress, systemClock } from '@paxakos/core';
import type { LoggerOption } from '@paxakos/logging';
import { ProblemLog } from '@paxakos/logging/internal';

/** The time before the first progress message, and between two messages, in milliseconds. */
const reportMs = 5_000;
/** A step of the start that handles fewer than this many bytes is not reported. If it is slow, the cause lies elsewhere, such as a busy machine. */
const bytesMin = 2 ** 20;

const activities: Readonly<Record<StorageProgress['step'], string>> = {
  checkLog: 'checks its log',
  readSnapshot: 'reads its snapshot',
  readLog: 'replays its log',
  saveSnapshot: 'stores a snapshot',
};

const megabytes = (bytes: number): string => Math.round(bytes / 1e6).toLocaleString('en');

/** Runs `start`, and logs the progress of the storage if that takes long. */
export async function withProgress<Node>(
  storage: Storage | false | undefined,
  {
    id,
    logger,
    clock = systemClock,
  }: { readonly id: string; readonly logger?: LoggerOption; readonly clock?: Clock | undefined },
  start: () => Promise<Node>,
): Promise<Node> {
  if (!storage || storage.onProgress === undefined) return start();
  const log = new ProblemLog(logger, clock, String(id));
  let beganAt: number | undefined;
  let reportedAt: number | undefined;
  const time = (): string => `${Math.round((clock.now() - (beganAt ?? 0)) / 1_000)} s`;
  storage.onProgress(({ step, bytes, bytesTotal }) => {
    beganAt ??= clock.now();
    if (clock.now() - (reportedAt ?? beganAt) < reportMs || (bytesTotal ?? bytes) < bytesMin) return;
    reportedAt = clock.now();
    const amount = `${megabytes(bytes)}${bytesTotal === undefined ? '' : ` of ${megabytes(bytesTotal)}`} MB`;
    log.always('warn', `this node is still starting after ${time()}: it ${activities[step]}, ${amount} so far`, {
      code: 'longStart',
    });
  });
  const node = await start().finally(() => storage.onProgress?.(undefined));
  if (reportedAt !== undefined) log.always('warn', `this node has started after ${time()}`, { code: 'longStartEnded' });
  return node;
}
