import type { AppendOptions } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { CheckQueue } from '@paxakos/requests';
import { LimitsUpgrade } from '../maps/member/limits-upgrade.ts';
import { CombinedState } from '../state/combined/combined-state.ts';

/**
 * Lets the handlers of the application plan jobs with large data. That limit depends on the format of the maps, and no member knows in advance
 * what a handler will plan. So the maps get the wide limits before the first entry of the application.
 */
export function allowLargeHandlerJobs(host: InternalHost): void {
  const upgrade = new LimitsUpgrade(host);
  const queue = new CheckQueue({ clock: host.clock, signal: host.signal });
  const library = new CombinedState(undefined);
  // An append with its own retry policy decides itself how long it waits for the founding.
  const upgradeFor = ({ retry }: AppendOptions): Promise<void> | undefined =>
    upgrade.isPossible() || (upgrade.isUndecided && retry === undefined) ? upgrade.run(retry) : undefined;
  const isSettled = (): boolean => queue.isIdle && !upgrade.isPossible() && !upgrade.isUndecided;
  host.aroundAppend(
    (next) => (entry, options) => queue.run({ options, value: upgradeFor(options), pass: () => next(entry, options) }),
    { mayWait: true, skips: (type) => library.coordinates(type) || isSettled() },
  );
}
