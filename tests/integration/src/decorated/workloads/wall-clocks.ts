import { schedules } from '@paxakos/schedules';

/**
 * The wall clock of each member in the present run. It is right, unless a workload replaces it, and sets `isReplaced`. A workload that waits for
 * retries sets `hasRetries`. If the clock of a sole voter was ahead, a retry waits until the corrected clock has caught up.
 */
export const wallClocks: { msOf: (id: string) => number; isReplaced: boolean; hasRetries: boolean } = {
  msOf: () => 0,
  isReplaced: false,
  hasRetries: false,
};

export const simulatedSchedules: ReturnType<typeof schedules> = {
  ...schedules(),
  // A run begins at 0, so a slow clock would show a date before 1970. No real clock does, and no job can have such a date.
  install: (host) => schedules({ wallClock: () => Math.max(0, wallClocks.msOf(host.node.id)) }).install(host),
};
